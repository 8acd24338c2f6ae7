package io.replistore.raft.upgrade;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.backup.ScheduledBackups;
import io.replistore.core.Backup;
import io.replistore.core.BackupArchive;
import io.replistore.core.BackupFolder;
import io.replistore.core.LoopbackPorts;
import io.replistore.raft.RaftRecovery;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * An application that uses every recipe and makes backups. It runs in a member's process, and so
 * with the classes of that member's release. A step that finds something wrong throws.
 */
public final class Application {
  /** The prefix of all its keys. */
  public static final String PREFIX = "/application/";

  /** What a test can request. */
  public enum Step {
    /** Takes a turn at each {@link StoredState}. */
    ADVANCE,
    /** Holds each {@link HeldState}, until {@link #RELEASE}. */
    HOLD,
    /** Contends for what another member holds. */
    CONTEND,
    /** Schedules full and incremental backups to the folder until {@link #RELEASE}. */
    SCHEDULE_BACKUPS,
    RELEASE,
    /** Verifies the backups in the folder, restores them to a new cluster, and advances that. */
    RESTORE
  }

  private final ReplicatedStore store;
  private final boolean isUpgraded;
  private final List<Runnable> held = new CopyOnWriteArrayList<>();

  public Application(ReplicatedStore store, boolean isUpgraded) {
    this.store = store;
    this.isUpgraded = isUpgraded;
    Awaitility.doNotCatchUncaughtExceptionsByDefault();
    Awaitility.setDefaultTimeout(Turn.TIMEOUT);
    Awaitility.setDefaultPollDelay(Duration.ZERO);
    Awaitility.setDefaultPollInterval(Duration.ofMillis(50));
  }

  public void run(Step step, int turn, Path backups) {
    catchUp(store);
    switch (step) {
      case ADVANCE -> advance(store, turn);
      case HOLD -> hold(turn);
      case CONTEND -> contend(turn);
      case SCHEDULE_BACKUPS -> scheduleBackups(backups);
      case RELEASE -> release();
      case RESTORE -> restore(backups, turn);
    }
  }

  /** Views and subscriptions read local data. */
  private static void catchUp(ReplicatedStore member) {
    member.cluster().awaitReady(Turn.TIMEOUT);
    member.kv().get(PREFIX);
  }

  private Turn turn(ReplicatedStore member, Enum<?> feature, int number) {
    return new Turn(member.namespace(PREFIX + feature + "/"), number, isUpgraded);
  }

  private void advance(ReplicatedStore member, int number) {
    concurrently(
        Stream.of(StoredState.values()),
        state -> {
          try (Turn turn = turn(member, state, number)) {
            state.advance(turn);
          }
        });
  }

  private void hold(int number) {
    concurrently(
        Stream.of(HeldState.values()),
        state -> {
          Turn turn = turn(store, state, number);
          held.add(turn::close);
          state.hold(turn);
        });
  }

  private void contend(int number) {
    concurrently(
        Stream.of(HeldState.values()),
        state -> {
          try (Turn turn = turn(store, state, number)) {
            state.contend(turn);
          }
        });
  }

  private void release() {
    concurrently(held.stream(), Runnable::run);
    held.clear();
  }

  private static <T> void concurrently(Stream<T> items, Consumer<T> action) {
    items
        .map(item ->
            CompletableFuture.runAsync(() -> action.accept(item), task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private void scheduleBackups(Path folder) {
    ScheduledBackups backups =
        store
            .maintenance()
            .scheduleBackups(
                new BackupFolder(folder), o -> o.incrementalEvery(Duration.ofMillis(500)));
    held.add(backups::close);
  }

  private void restore(Path folder, int turn) {
    Path file = Path.of(folder + ".assembled");
    new BackupArchive(new BackupFolder(folder), store.cluster().name()).assemble(file);
    Backup.open(file).verify();

    String address = "127.0.0.1:" + LoopbackPorts.free(1).get(0);
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("restored")
            .self("r", address)
            .peers("r=" + address)
            .dataDirectory(Path.of(folder + ".restored"))
            .requestTimeout(Turn.TIMEOUT)
            .build();
    RaftRecovery.restore(config, file);
    try (ReplicatedStore restored = RaftStore.open(config)) {
      catchUp(restored);
      advance(restored, turn);
    }
  }
}
