package io.replistore.server.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.admin.Problem;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.error.NoSpaceException;
import io.replistore.core.BackupFolder;
import io.replistore.core.LoopbackPorts;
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
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runbook's first command, with a password, while a cluster falls apart. */
@NeedsSockets
class CtlOutageTest {
  private static final GatewayConfig CONFIG =
      GatewayConfig.builder()
          .listen("127.0.0.1:0")
          .console()
          .auth(GatewayAuth.DEFAULT.withPasswordRounds(10))
          .build();

  private volatile String readyState = "FAILOVER";
  private String address;

  @Test
  void problems_namesEachIncident(@TempDir Path folder) throws IOException {
    StoreLimits limits = StoreLimits.builder().quotaBytes(1 << 20).build();
    try (TestCluster cluster = TestCluster.open(o -> o.config(c -> c.limits(limits)))) {
      TestMember asked = cluster.leader();
      List<TestMember> others = cluster.followers();
      try (EtcdGateway gateway = EtcdGateway.open(asked.store(), CONFIG);
          EtcdGateway stillReady = EtcdGateway.open(inReadyState(asked.store()), CONFIG)) {
        ask(gateway);
        enableAuthentication();

        BackupFolder broken = new BackupFolder(Files.createFile(folder.resolve("no-folder")));
        cluster.members().forEach(one -> one.store().maintenance().scheduleBackups(broken, o -> o));
        awaitOutput(0, "WARNING   NO_BACKUP", "on-call.md#backups-fail");

        fillQuota(asked.store()); // A full disk raises the same alarm.
        awaitOutput(0, "WARNING   NO_SPACE", "on-call.md#the-store-or-a-disk-is-full");

        others.get(0).kill();
        awaitOutput(0, "MEMBER_DOWN", "'" + others.get(0).name() + "' is unreachable");

        others.get(1).kill();
        awaitOutput(1, "cannot log in", "NO_QUORUM", "Start the voters that are down");

        ask(stillReady);
        awaitOutput(1, "cannot log in", "NO LEADER", "Start the voters that are down");
        readyState = "AWAITING_VOTERS";
        awaitOutput(1, "AWAITING_VOTERS", "unreachable", "Start the voters that are down");

        others.forEach(TestMember::loseDisk);
        others.forEach(TestMember::restart);
        ask(gateway);
        awaitOutput(1, "DATA_LOST", "forceNewCluster=", "on-call.md#data-is-lost-or-damaged");
        ReplicatedStore empty = others.get(0).store();
        try (EtcdGateway ofEmpty = EtcdGateway.open(empty, CONFIG)) {
          ask(ofEmpty);
          awaitOutput(1, "DATA_LOST", "has no data", "on-call.md#data-is-lost-or-damaged");
        }
        for (ReplicatedStore store : List.of(asked.store(), empty)) {
          await()
              .untilAsserted(() ->
                  assertThat(store.coordination().admin().problems())
                      .map(Problem::code)
                      .startsWith("DATA_LOST"));
        }
      }
      address = "127.0.0.1:" + LoopbackPorts.free();
      awaitOutput(1, "cannot connect to " + address, "--endpoints");
    }
  }

  @Test
  void command_toAMemberThatDoesNotRespond_namesTheTimeoutAndTheRemedy() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 16, InetAddress.getByName("127.0.0.1"))) {
      address = "127.0.0.1:" + silent.getLocalPort();
      String timeout = address + " has not responded within 1 s";

      assertThat(errorOf("put", "key", "value"))
          .contains(timeout, "may still take effect", "--command-timeout");
      assertThat(errorOf("problems", "--user=root:sesame"))
          .contains("cannot log in", timeout, "--command-timeout");
    }
  }

  private String errorOf(String... command) {
    List<String> line = new ArrayList<>(List.of(command));
    line.addAll(List.of("--command-timeout=1s", "--endpoints=" + address));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream output = new PrintStream(bytes, true, UTF_8);
    assertThat(Ctl.run(line, Map.of(), output, output)).isEqualTo(1);
    return bytes.toString(UTF_8);
  }

  private void ask(EtcdGateway gateway) {
    address = "127.0.0.1:" + gateway.addresses().get(0).getPort();
  }

  private static void fillQuota(ReplicatedStore store) {
    assertThatThrownBy(() ->
            IntStream.range(0, 20).forEach(i -> store.kv().put("/big/" + i, "x".repeat(100_000))))
        .isInstanceOf(NoSpaceException.class);
  }

  /** The first of these states lasts only seconds, and the other begins after 5 minutes. */
  private ReplicatedStore inReadyState(ReplicatedStore store) {
    Cluster cluster =
        with(
            Cluster.class,
            store.cluster(),
            "localHealth",
            () -> new LocalHealth(readyState, true, false, "no leader"));
    return with(ReplicatedStore.class, store, "cluster", () -> cluster);
  }

  private static <T> T with(Class<T> type, T target, String name, Supplier<Object> result) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          try {
            return method.getName().equals(name) ? result.get() : method.invoke(target, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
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
    List<String> line =
        List.of("problems", "--user=root:sesame", "--command-timeout=2s", "--endpoints=" + address);
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> {
          ByteArrayOutputStream out = new ByteArrayOutputStream();
          PrintStream print = new PrintStream(out, true, UTF_8);
          int actual = Ctl.run(line, Map.of(), print, print);
          assertThat(out.toString(UTF_8)).contains(texts);
          assertThat(actual).isEqualTo(code);
        });
  }
}
