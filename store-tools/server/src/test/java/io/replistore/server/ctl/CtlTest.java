package io.replistore.server.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayAuth;
import io.replistore.gateway.GatewayConfig;
import io.replistore.gateway.shaded.etcd.AuthGrpc;
import io.replistore.gateway.shaded.etcd.AuthGrpc.AuthBlockingStub;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthEnableRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserAddRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserGrantRoleRequest;
import io.replistore.gateway.shaded.grpc.ManagedChannel;
import io.replistore.gateway.shaded.grpc.netty.NettyChannelBuilder;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for a machine without etcdctl. */
@NeedsSockets
class CtlTest {
  private final ReplicatedStore store = InMemoryStore.create();
  private final EtcdGateway gateway =
      EtcdGateway.open(
          store,
          GatewayConfig.builder()
              .listen("127.0.0.1:0")
              .auth(GatewayAuth.DEFAULT.withPasswordRounds(10))
              .build());

  @AfterEach
  void close() {
    gateway.close();
    store.close();
  }

  private String run(int code, String... words) {
    return pipe(new byte[0], code, words);
  }

  private String pipe(byte[] input, int code, String... words) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream print = new PrintStream(out, true, UTF_8);
    // The first endpoint is unreachable, so the next one is tried.
    String endpoints = "127.0.0.1:1,127.0.0.1:" + gateway.addresses().get(0).getPort();
    List<String> all = Stream.concat(Stream.of(words), Stream.of("--command-timeout=60s")).toList();
    assertThat(
            Ctl.run(
                all,
                Map.of("ETCDCTL_ENDPOINTS", endpoints),
                new ByteArrayInputStream(input),
                print,
                print))
        .isEqualTo(code);
    return out.toString(UTF_8).replace("\r", "");
  }

  @Test
  void keys_putGetAndDelete() {
    assertThat(run(0, "put", "a/1", "one")).isEqualTo("OK\n");
    assertThat(run(0, "put", "a/2", "two")).isEqualTo("OK\n");
    assertThat(run(0, "get", "--prefix", "a/")).isEqualTo("a/1\none\na/2\ntwo\n");
    assertThat(run(0, "get", "a/1", "--print-value-only")).isEqualTo("one\n");
    assertThat(run(0, "get", "--prefix", "", "--limit=1", "--keys-only")).isEqualTo("a/1\n\n");
    assertThat(run(0, "del", "--prefix", "a/")).isEqualTo("2\n");
  }

  @Test
  void put_withoutAValue_readsStandardInput() {
    byte[] binary = {0, (byte) 0xff, ' ', '\n'};
    assertThat(pipe(binary, 0, "put", "a")).isEqualTo("OK\n");
    assertThat(run(1, "put", "a")).contains("the value is missing");
    assertThat(store.kv().get("a").find().orElseThrow().value()).isEqualTo(Bytes.of(binary));

    pipe(binary, 0, "put", "a", "");
    assertThat(store.kv().get("a").utf8()).isEmpty();
  }

  @Test
  void words_thatLookLikeSyntax_areData() {
    for (String word :
        List.of("-1", "-x", "-", "@pom.xml", "jobs", "put", "true", "\"a,b\"", "${user.home}")) {
      run(0, "--password", word, "put", word, word);
      assertThat(
              run(
                  0,
                  "--limit=9",
                  "get",
                  "--limit=2",
                  "--limit=1",
                  "--prefix=false",
                  "--print-value-only",
                  word))
          .isEqualTo(word + "\n");
    }
    assertThat(run(0, "--prefix", "del", "-")).isEqualTo("3\n");
  }

  @Test
  void flag_thatWouldBeIgnored_isRejected() {
    assertThat(run(1, "del", "a", "--prefx=1")).isEqualTo("Error: unknown flag --prefx\n");
    assertThat(run(1, "del", "a", "--namespace=t/")).contains("unknown flag --namespace");
    assertThat(run(1, "--namespace=t/", "del", "a")).contains("does not apply to del");
    assertThat(run(1, "locks", "--jsn")).contains("unknown flag --jsn");
    assertThat(run(1, "compact", "--rev=1")).contains("unknown flag --rev");
  }

  @Test
  void mistypedFlag_doesNotPrintThePassword() {
    for (String line :
        List.of(
            "change /f/ --seen 1 --put a=b -u root:sesame",
            "change /f/ --seen 1 --put a=b --usr=root:sesame",
            "change /f/ --seen 1 --put a=b --user root sesame",
            "change /f/ --seen 1 --put sesame",
            "change /f/ --put a=b --seen --user=root:sesame",
            "release -u root:sesame",
            "values /f/ -uroot:sesame",
            "-u=root:sesame get a",
            "compact -uroot:sesame")) {
      assertThat(run(1, line.split(" ", -1))).as(line).doesNotContain("sesame");
    }
    assertThat(run(1, "problems", "-u", "root:sesame")).contains("unknown flag -u;");
  }

  @Test
  void adminCommand_withoutTheConsole_namesTheOption() {
    assertThat(run(1, "jobs")).contains("does not serve /console/jobs", "--console");
    assertThat(run(0, "--help")).contains("get KEY", "dead-letters");
    assertThat(run(0, "change", "--help")).contains("--seen=N");
  }

  @Test
  void compact_withoutARevision_isSafeToRepeat() {
    run(0, "put", "a", "1");
    assertThat(run(0, "compact")).isEqualTo("compacted revision 2\n").isEqualTo(run(0, "compact"));
    assertThat(run(1, "compact", "9")).contains("future revision");
  }

  @Test
  void invalidCommand_reportsTheError() {
    assertThat(run(1, "gte", "a")).isEqualTo("Error: unknown command gte; see --help\n");
    assertThat(run(1, "get")).isEqualTo("Error: the key is missing\n");
    assertThat(run(1, "get", "a", "--rev=9"))
        .isEqualTo("Error: etcdserver: mvcc: required revision is a future revision\n");
  }

  @Test
  void members_listedAndBackedUp(@TempDir Path directory) throws Exception {
    assertThat(run(0, "member", "list")).contains("started, local, , http://127.0.0.1:");
    assertThat(run(1, "endpoint", "health")).contains("127.0.0.1:1 is unhealthy", " is healthy\n");
    Path file = directory.resolve("snapshot");
    run(0, "snapshot", "save", file.toString());
    assertThat(Files.size(file) % 512).isEqualTo(32);
  }

  @Test
  void snapshot_thatFails_keepsThePreviousFile(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("snapshot"), "before");
    store.close();
    assertThat(run(1, "snapshot", "save", file.toString())).contains("server stopped");
    assertThat(directory).isDirectoryNotContaining(part -> !part.equals(file));
    assertThat(file).hasContent("before");
  }

  @Test
  void user_withPassword_authenticatesTheCall() {
    assertThat(run(0, "put", "a", "1", "--user=root:r")).isEqualTo("OK\n");
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(gateway.addresses().get(0)).usePlaintext().build();
    AuthBlockingStub auth = AuthGrpc.newBlockingStub(channel);
    auth.userAdd(AuthUserAddRequest.newBuilder().setName("root").setPassword("r:1").build());
    auth.userGrantRole(
        AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
    auth.authEnable(AuthEnableRequest.getDefaultInstance());
    channel.shutdownNow();

    assertThat(run(1, "get", "a")).isEqualTo("Error: etcdserver: user name is empty\n");
    assertThat(run(0, "get", "a", "--user=root:r:1")).isEqualTo("a\n1\n");
    assertThat(run(0, "get", "a", "--user=root", "--password=r:1")).isEqualTo("a\n1\n");
    assertThat(run(1, "get", "a", "--user=root:x")).contains("invalid user ID or password");
    assertThat(run(1, "get", "a", "--user=root")).contains("--password");
  }
}
