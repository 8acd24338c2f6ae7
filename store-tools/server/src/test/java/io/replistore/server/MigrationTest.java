package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of docs/etcd/migrating.md with a real etcd, where one is installed. Only paths
 * and addresses are substituted, for a cluster of one member.
 */
@NeedsPrograms
@DisabledOnOs(OS.WINDOWS)
@Tag("third-party")
class MigrationTest {
  private static final Pattern SHELL_BLOCK = Pattern.compile("(?ms)^ *```sh\\n(.*?)^ *```$");
  private static final Path CLI = Path.of("../cli/target/replistore").toAbsolutePath();
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String PROGRAMS =
      """
      set -e
      replistore() { "$REPLISTORE" "$@"; }
      command -v etcdutl >/dev/null || etcdutl() { etcdctl "$@"; }
      ctl() { etcdctl --endpoints "$ENDPOINT" "$@"; }
      """;

  @TempDir Path root;
  private final Map<String, String> environment = new HashMap<>();
  private final List<String> tlsFlags = new ArrayList<>();
  private String scheme = "http";
  private String peer;
  private String client;
  private AutoCloseable server = () -> {};

  @BeforeEach
  void chooseAddresses() throws IOException {
    assumeTrue(ServerCluster.isInstalled("etcd"), "etcd is not installed");
    assumeTrue(ServerCluster.isInstalled("etcdctl"), "etcdctl is not installed");
    assumeTrue(Files.isExecutable(CLI), "the CLI is not packaged");
    List<Integer> ports = LoopbackPorts.free(2);
    peer = "127.0.0.1:" + ports.get(0);
    client = "127.0.0.1:" + ports.get(1);
  }

  @AfterEach
  void stopServer() throws Exception {
    server.close();
    server = () -> {};
  }

  private record Result(int status, String output) {}

  private Result shell(String script) throws Exception {
    Path output = root.resolve("shell.txt");
    ProcessBuilder builder = new ProcessBuilder("bash", "-c", PROGRAMS + script);
    builder.directory(root.toFile()).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().putAll(environment);
    builder.environment().put("REPLISTORE", CLI.toString());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    // Without an AOT cache, whose training would outlive the test.
    builder.environment().put("JAVA_OPTS", "-XX:TieredStopAtLevel=1 -XX:AOTMode=auto");
    builder.environment().put("ENDPOINT", scheme + "://" + client);
    builder.environment().put("ETCDCTL_DIAL_TIMEOUT", "30s");
    builder.environment().put("ETCDCTL_COMMAND_TIMEOUT", "30s");
    Process process = builder.start();
    boolean isOver = process.waitFor(2, TimeUnit.MINUTES);
    process.destroyForcibly();
    return new Result(isOver ? process.exitValue() : -1, Files.readString(output));
  }

  private String run(String script) throws Exception {
    Result result = shell(script);
    assertThat(result.status()).as("%s%n%s", script, result.output()).isZero();
    return result.output();
  }

  /** Runs the block of the page that contains {@code command}. */
  private String runDocumented(String command) throws Exception {
    return run(
        SHELL_BLOCK
            .matcher(Files.readString(Path.of("../../docs/etcd/migrating.md")))
            .results()
            .map(found -> found.group(1))
            .filter(block -> block.contains(command))
            .findFirst()
            .orElseThrow()
            .replace("/data/", root + "/")
            .replaceAll(",node-b=\\S+", "")
            .replace("10.0.0.1:2380", peer)
            .replace("10.0.0.1:2379", scheme + "://" + client));
  }

  /** Both servers get the same flags. */
  private List<String> flags(String directory) {
    List<String> flags = new ArrayList<>(tlsFlags);
    flags.add("--name=node-a");
    flags.add("--data-dir=" + root.resolve(directory));
    flags.add("--listen-peer-urls=http://" + peer);
    flags.add("--initial-advertise-peer-urls=http://" + peer);
    flags.add("--initial-cluster=node-a=http://" + peer);
    flags.add("--listen-client-urls=" + scheme + "://" + client);
    flags.add("--advertise-client-urls=" + scheme + "://" + client);
    return flags;
  }

  private void startEtcd(String directory) throws IOException {
    Path log = root.resolve(directory + ".log");
    ProcessBuilder builder = new ProcessBuilder("etcd").redirectErrorStream(true);
    builder.command().addAll(flags(directory));
    Process etcd = builder.redirectOutput(log.toFile()).start();
    server = () -> etcd.destroyForcibly().waitFor();
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> Files.readString(log).contains("ready to serve") || !etcd.isAlive());
    assertThat(etcd.isAlive()).as(Files.readString(log)).isTrue();
  }

  private void migrateToReplistore() throws Exception {
    assertThat(runDocumented("replistore verify")).contains("valid etcd snapshot");
    stopServer();
    runDocumented("replistore restore");
    StoreServer started = StoreServer.open(Flags.of(flags("replistore"), Map.of()));
    server = started::close;
    started.awaitReady();
  }

  /** Returns the output of the export. */
  private String migrateBack() throws Exception {
    String exported = runDocumented("replistore export");
    stopServer();
    runDocumented("etcdutl snapshot restore");
    startEtcd("etcd");
    return exported;
  }

  private KubernetesApi startKubernetes() throws IOException {
    return KubernetesApi.start(Files.createTempDirectory(root, "api"), List.of(client));
  }

  /** Creates an object, and returns it with its UID and resource version. */
  private static String create(KubernetesApi api, String name) throws Exception {
    String object = "{\"metadata\":{\"name\":\"" + name + "\"},\"data\":{\"a\":\"1\"}}";
    // The API server creates the namespace in the background.
    assertThat(await().until(() -> api.create(MAPS, object).join(), status -> status != 404))
        .isEqualTo(201);
    return api.get(MAPS + "/" + name).body();
  }

  @Test
  void kubernetes_movesToReplistoreAndBack_withItsObjects() throws Exception {
    assumeTrue(ServerCluster.isInstalled(KubernetesApi.PROGRAM), "kube-apiserver is not installed");
    scheme = "https";
    tlsFlags.addAll(List.of(KubernetesApi.flagsOfMembers()));
    environment.putAll(KubernetesApi.environmentOfEtcdctl());
    startEtcd("original");
    String first;
    String second;
    try (KubernetesApi api = startKubernetes()) {
      first = create(api, "first");
    }

    migrateToReplistore();
    try (KubernetesApi api = startKubernetes()) {
      assertThat(api.get(MAPS + "/first").body()).isEqualTo(first);
      second = create(api, "second");
    }

    migrateBack();
    try (KubernetesApi api = startKubernetes()) {
      assertThat(api.get(MAPS + "/first").body()).isEqualTo(first);
      assertThat(api.get(MAPS + "/second").body()).isEqualTo(second);
      String changed = first.replace("\"a\":\"1\"", "\"a\":\"2\"");
      assertThat(api.put(MAPS + "/first", changed).statusCode()).isEqualTo(200);
      assertThat(api.put(MAPS + "/first", first).statusCode()).isEqualTo(409);
    }
  }

  /** Checks the permissions of the user app, and returns the key as that user reads it. */
  private String readAsApp() throws Exception {
    String app = "unset ETCDCTL_USER; ctl --user app:one ";
    assertThat(shell("unset ETCDCTL_USER; ctl get /app/k").output()).contains("user name is empty");
    assertThat(shell(app.replace("one", "wrong") + "get /app/k").output())
        .contains("authentication failed");
    assertThat(shell(app + "put /app/k 3").output()).contains("permission denied");
    return run(app + "get /app/k -w fields | grep -E 'CreateRev|ModRev|Version|Value|Lease'");
  }

  @Test
  void usersAndLeases_moveToReplistoreAndBack() throws Exception {
    startEtcd("original");
    String lease = run("ctl lease grant 600").split(" ", -1)[1];
    run(
        """
        ctl put /app/k 1; ctl put /app/k 2 --lease %s
        ctl role add reader; ctl role grant-permission reader read /app/ --prefix
        ctl user add app:one; ctl user grant-role app reader
        ctl user add root:secret; ctl user grant-role root root; ctl auth enable
        """
            .formatted(lease));
    environment.put("ETCDCTL_USER", "root:secret");
    String key = readAsApp();

    migrateToReplistore();
    assertThat(readAsApp()).isEqualTo(key);
    run("ctl user add late:two; ctl user grant-role late reader");

    assertThat(migrateBack()).contains("PBKDF2 password of late");
    assertThat(readAsApp()).isEqualTo(key);
    assertThat(run("ctl lease timetolive --keys " + lease)).contains("TTL(600s)", "/app/k");
    String late = "unset ETCDCTL_USER; ctl --user late:two get /app/k";
    assertThat(shell(late).output()).contains("authentication failed");
    run("echo two | ctl user passwd late --interactive=false");
    assertThat(run(late)).contains("/app/k");
  }
}
