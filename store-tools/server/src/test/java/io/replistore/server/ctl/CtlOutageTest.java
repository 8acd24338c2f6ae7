package io.replistore.server.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.BackupFolder;
import io.replistore.core.NeedsSockets;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayAuth;
import io.replistore.gateway.GatewayConfig;
import io.replistore.gateway.shaded.etcd.AuthGrpc;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthEnableRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserAddRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserGrantRoleRequest;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runbook's first command, with a password, while a cluster falls apart. */
@NeedsSockets
class CtlOutageTest {
  private String address;

  @Test
  void problems_namesEachIncident(@TempDir Path folder) throws IOException {
    GatewayConfig config =
        GatewayConfig.builder()
            .listen("127.0.0.1:0")
            .console()
            .auth(GatewayAuth.DEFAULT.withPasswordRounds(10))
            .build();
    try (TestCluster cluster = TestCluster.open()) {
      TestMember asked = cluster.leader();
      List<TestMember> others = cluster.followers();
      try (EtcdGateway gateway = EtcdGateway.open(asked.store(), config)) {
        address = "127.0.0.1:" + gateway.addresses().get(0).getPort();
        enableAuthentication();

        BackupFolder broken = new BackupFolder(Files.createFile(folder.resolve("no-folder")));
        cluster.members().forEach(one -> one.store().maintenance().scheduleBackups(broken, o -> o));
        awaitOutput(0, "WARNING   NO_BACKUP", "on-call.md#backups-fail");

        others.get(0).kill();
        awaitOutput(0, "MEMBER_DOWN", "'" + others.get(0).name() + "' is unreachable");

        others.get(1).kill();
        awaitOutput(1, "cannot log in", "NO_QUORUM", "Start the voters that are down");
      }
      awaitOutput(1, "cannot connect to " + address, "--endpoints");
    }
  }

  private void enableAuthentication() {
    try (Endpoint endpoint = Endpoint.open(address, new Arguments(List.of(), Map.of()))) {
      var auth = AuthGrpc.newBlockingStub(endpoint.channel());
      auth.userAdd(AuthUserAddRequest.newBuilder().setName("root").setPassword("sesame").build());
      auth.userGrantRole(
          AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
      auth.authEnable(AuthEnableRequest.getDefaultInstance());
    }
  }

  private void awaitOutput(int code, String... texts) {
    List<String> line = List.of("problems", "--user=root:sesame", "--endpoints=" + address);
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> {
              ByteArrayOutputStream out = new ByteArrayOutputStream();
              PrintStream print = new PrintStream(out, true, UTF_8);
              int actual = Ctl.run(line, Map.of(), print, print);
              assertThat(out.toString(UTF_8)).contains(texts);
              assertThat(actual).isEqualTo(code);
            });
  }
}
