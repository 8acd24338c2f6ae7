package io.replistore.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.ReplicatedStore;
import io.replistore.raft.internal.DyingMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * A process with one member that writes numbers to one key, records the acknowledged ones, and
 * halts at a given crash point.
 */
final class DyingProcess {
  /** An extra crash point: the first file of a snapshot has arrived. */
  static final String TRANSFER = "TRANSFER";

  private DyingProcess() {}

  static Process start(RaftStoreConfig config, String step, Path notes) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx128m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of("-Dorg.slf4j.simpleLogger.defaultLogLevel=off"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add(DyingProcess.class.getName());
    command.addAll(List.of(step, notes.toString(), config.dataDirectory().toString()));
    command.addAll(List.of(config.clusterName(), config.self().name()));
    command.add(Long.toString(config.snapshotEntries()));
    config.peers().forEach((id, address) -> command.add(id + "=" + address));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(notes.resolveSibling("output").toFile());
    return builder.start();
  }

  static String output(Path notes) throws IOException {
    return Files.readString(notes.resolveSibling("output"));
  }

  /** The last acknowledged number, or 0. */
  static int acknowledged(Path notes) throws IOException {
    if (!Files.exists(notes)) {
      return 0;
    }
    List<String> lines = Files.readAllLines(notes);
    return lines.isEmpty() ? 0 : Integer.parseInt(lines.get(lines.size() - 1));
  }

  public static void main(String[] args) throws IOException {
    String step = args[0];
    String[] peers = List.of(args).subList(6, args.length).toArray(String[]::new);
    String self = args[4];
    String address =
        Stream.of(peers).filter(peer -> peer.startsWith(self + "=")).findFirst().orElseThrow();
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName(args[3])
            .self(self, address.substring(self.length() + 1))
            .peers(peers)
            .dataDirectory(Path.of(args[2]))
            .snapshotEntries(Long.parseLong(args[5]))
            .electionTimeout(Duration.ofSeconds(1))
            .requestTimeout(Duration.ofMinutes(1))
            .build();
    if (step.equals(TRANSFER)) {
      dieDuringTransfer(config);
      run(RaftStore.open(config), Path.of(args[1]));
    } else {
      // Skip the member's first snapshot, so that the new one replaces an older one.
      int time = peers.length == 1 ? 2 : 1;
      run(DyingMember.open(config, step, time), Path.of(args[1]));
    }
  }

  private static void dieDuringTransfer(RaftStoreConfig config) {
    Path snapshots = config.dataDirectory().resolve("snapshot");
    Thread thread =
        new Thread(() -> {
          while (!hasFiles(snapshots)) {
            LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
          }
          DyingMember.die(TRANSFER);
        });
    thread.setDaemon(true);
    thread.start();
  }

  private static boolean hasFiles(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.anyMatch(Files::isRegularFile);
    } catch (IOException | RuntimeException e) {
      // Files may be deleted concurrently.
      return false;
    }
  }

  /** Writes until the crash; in a multi-member cluster it only waits for it. */
  private static void run(ReplicatedStore store, Path notes) throws IOException {
    boolean isAlone = store.cluster().members().size() == 1;
    for (int i = 1; ; i++) {
      if (isAlone) {
        store.kv().put("k", Integer.toString(i));
        Files.write(
            notes,
            (i + "\n").getBytes(UTF_8),
            StandardOpenOption.CREATE,
            StandardOpenOption.APPEND);
      } else {
        store.kv().get("k");
      }
    }
  }
}
