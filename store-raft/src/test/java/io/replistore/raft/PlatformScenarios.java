package io.replistore.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.error.DataDirectoryInUseException;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.internal.store.storage.DurableFiles;
import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Exercises what differs between operating systems: sockets, file names, locks, renames, deletes
 * and killed processes. It uses no test library, so that {@code .ci/windows} can run it with the
 * product's jar and {@link LoopbackPorts} alone. Each scenario continues from the state that the
 * previous one left.
 */
final class PlatformScenarios implements AutoCloseable {
  static final int PORTS = 3;

  private static final List<String> NAMES = List.of("a", "b", "c");
  private static final String FOLDER = "Jörg's 数据 📁";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final int SNAPSHOT_ENTRIES = 20;
  private static final int WRITES_BEFORE_KILL = 50;

  private final Path root;
  private final Path folder;
  private final List<Integer> ports;
  private final Map<String, ReplicatedStore> members = new TreeMap<>();

  @FunctionalInterface
  private interface Scenario {
    void run() throws Exception;
  }

  PlatformScenarios(Path root, List<Integer> ports) {
    this.root = root;
    this.folder = root.resolve(FOLDER);
    this.ports = ports;
  }

  public static void main(String[] args) throws Exception {
    System.out.println(System.getProperty("os.name") + ", Java " + Runtime.version());
    Path root = Files.createTempDirectory("scenarios");
    try (PlatformScenarios scenarios = new PlatformScenarios(root, LoopbackPorts.free(PORTS))) {
      scenarios.runAll();
    }
  }

  void runAll() throws Exception {
    run("three members replicate, watch and expire a lease", this::replicate);
    run("a directory in use is rejected", this::rejectSecondOpen);
    run("a new leader is elected, and the old one catches up by snapshot", this::failOver);
    run("a backup replaces a file that another program has open", this::backUp);
    run("the backup is restored", this::restore);
    run("acknowledged writes survive a killed process", this::surviveKill);
    run("a superseded snapshot that a crash left is deleted", this::deleteSupersededSnapshot);
    run("closed members leave no file open", () -> DurableFiles.deleteTree(folder));
  }

  private static void run(String name, Scenario scenario) throws Exception {
    scenario.run();
    System.out.println("passed: " + name);
  }

  private void replicate() throws Exception {
    NAMES.forEach(this::open);
    members.values().forEach(member -> member.cluster().awaitReady(TIMEOUT));
    ReplicatedStore writer = members.get("a");
    Revision written = writer.kv().put("first", "value").revision();
    check(members.get("b").kv().get("first").utf8().equals("value"), "b reads the write of a");

    var lease = writer.leases().grant(Duration.ofSeconds(2));
    writer.kv().put("leased", "value", o -> o.lease(lease.id()));
    CompletableFuture<Object> expiry = new CompletableFuture<>();
    members
        .get("c")
        .watch()
        .prefix(
            "leased",
            o -> o.from(written).withoutPuts(),
            signal -> signal.events().forEach(expiry::complete));
    expiry.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  private void rejectSecondOpen() {
    try {
      RaftStore.open(member("a")).close();
    } catch (DataDirectoryInUseException expected) {
      return;
    }
    throw new AssertionError("the directory was opened twice");
  }

  private void failOver() throws InterruptedException {
    ReplicatedStore any = members.get("a");
    await("a leader", () -> any.cluster().leader().isPresent());
    String leader = any.cluster().leader().orElseThrow().name();
    long lastIndex = members.get(leader).metrics().log().lastIndex();
    members.remove(leader).close();

    ReplicatedStore writer = members.values().iterator().next();
    await(
        "the truncation of the logs",
        () -> {
          writer.kv().put("more", "value");
          return members.values().stream()
              .allMatch(member -> firstIndex(member) > lastIndex + SNAPSHOT_ENTRIES);
        });
    Revision last = writer.kv().put("last", "value").revision();

    ReplicatedStore returned = open(leader);
    check(returned.kv().get("last").exists(), "the old leader catches up");
    check(
        returned.maintenance().hash(last).hash() == writer.maintenance().hash(last).hash(),
        "the members have the same data");
  }

  private static long firstIndex(ReplicatedStore member) {
    StoreMetrics.Log log = member.metrics().log();
    return log.lastIndex() - log.entries() + 1;
  }

  /** Like many virus scanners, a {@link FileInputStream} forbids renames and deletes on Windows. */
  private void backUp() throws Exception {
    Path file = Files.writeString(folder.resolve("backup"), "the previous backup");
    InputStream scanner = new FileInputStream(file.toFile());
    CompletableFuture<?> backup =
        CompletableFuture.supplyAsync(() -> members.get("a").maintenance().backup(file));
    try (scanner) {
      await("the new backup", () -> backup.isDone() || hasUnfinishedBackup());
      // The operating system does not report a rename that it has rejected.
      Thread.sleep(300);
    }
    backup.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  private boolean hasUnfinishedBackup() {
    return folder
            .toFile()
            .listFiles(f -> f.getName().startsWith("backup.") && f.length() > 0)
            .length
        > 0;
  }

  private void restore() {
    close();
    RaftRecovery.restore(alone(), folder.resolve("backup"));
    try (ReplicatedStore store = RaftStore.open(alone())) {
      check(store.kv().get("last").exists(), "the backup has the last write");
    }
  }

  private void surviveKill() throws Exception {
    Process writer =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"),
                "-cp",
                System.getProperty("java.class.path"),
                Writer.class.getName(),
                root.toString(),
                ports.get(0).toString())
            .redirectErrorStream(true)
            .start();
    List<String> acknowledged = new ArrayList<>();
    try {
      BufferedReader output = writer.inputReader(UTF_8);
      StringBuilder log = new StringBuilder();
      while (acknowledged.size() < WRITES_BEFORE_KILL) {
        String line = output.readLine();
        check(line != null, "the writer keeps running:\n" + log);
        log.append(line).append('\n');
        if (line.startsWith(Writer.PREFIX)) {
          acknowledged.add(line);
        }
      }
    } finally {
      writer.destroyForcibly().waitFor();
    }
    try (ReplicatedStore store = RaftStore.open(alone())) {
      acknowledged.forEach(key -> check(store.kv().get(key).exists(), key + " survives"));
    }
  }

  /** A snapshot consists of hard links to the files of the state, which the member opens. */
  private void deleteSupersededSnapshot() throws IOException {
    Path data = alone().dataDirectory();
    Path superseded = Files.createDirectory(data.resolve("snapshot/snapshot_0"));
    try (DirectoryStream<Path> tables =
        Files.newDirectoryStream(data.resolve("state/db"), "*.sst")) {
      for (Path table : tables) {
        Files.createLink(superseded.resolve(table.getFileName()), table);
      }
    }
    check(superseded.toFile().list().length > 0, "the state has table files");
    try (ReplicatedStore store = RaftStore.open(alone())) {
      check(store.kv().get("last").exists(), "the data is intact");
      check(Files.notExists(superseded), superseded + " is deleted");
    }
  }

  /** Prints each key once its write is acknowledged, for as long as the output is read. */
  static final class Writer {
    static final String PREFIX = "/written/";

    private Writer() {}

    public static void main(String[] args) {
      List<Integer> port = List.of(Integer.parseInt(args[1]));
      ReplicatedStore store = RaftStore.open(new PlatformScenarios(Path.of(args[0]), port).alone());
      for (int i = 0; !System.out.checkError(); i++) {
        store.kv().put(PREFIX + i, "value");
        System.out.println(PREFIX + i);
      }
    }
  }

  private ReplicatedStore open(String name) {
    ReplicatedStore store = RaftStore.open(member(name));
    members.put(name, store);
    return store;
  }

  private RaftStoreConfig member(String name) {
    return config(name)
        .peers(NAMES.stream().map(peer -> peer + "=" + address(peer)).toArray(String[]::new))
        .build();
  }

  private RaftStoreConfig alone() {
    return config("a").dataDirectory(folder.resolve("restored")).build();
  }

  private RaftStoreConfig.Builder config(String name) {
    return RaftStoreConfig.builder()
        .clusterName("platform")
        .self(name, address(name))
        .dataDirectory(folder.resolve(name))
        .electionTimeout(Duration.ofSeconds(1))
        .requestTimeout(TIMEOUT)
        .snapshotEntries(SNAPSHOT_ENTRIES);
  }

  private String address(String name) {
    return "127.0.0.1:" + ports.get(NAMES.indexOf(name));
  }

  private static void await(String what, BooleanSupplier condition) throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      check(System.nanoTime() - deadline < 0, what + " within " + TIMEOUT);
      Thread.sleep(5);
    }
  }

  private static void check(boolean holds, String expectation) {
    if (!holds) {
      throw new AssertionError("expected: " + expectation);
    }
  }

  @Override
  public void close() {
    members.values().forEach(ReplicatedStore::close);
    members.clear();
  }
}
