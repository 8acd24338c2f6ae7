package io.replistore.raft.callbacks;

import static io.replistore.raft.callbacks.Fault.until;
import static io.replistore.raft.callbacks.Row.row;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Election;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.coordination.QueueHandler;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.SharedQueue;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** Callbacks that do the application's work. The work is retried, moves on, or shows in health. */
final class WorkRows {
  private static final Duration SOON = Duration.ofMillis(1);

  private WorkRows() {}

  static List<Row> all() {
    return List.of(
        row(
            "QueueHandler",
            (store, fault) -> worker(store, fault, claim -> fault.raise(), failure -> false)),
        row(
            "WorkerOptions.outage",
            (store, fault) ->
                worker(
                    store,
                    fault,
                    claim -> {
                      throw new IOException("failed");
                    },
                    failure -> fault.raise())),
        row(
            "LeaderHandler",
            (store, fault) -> {
              Election election = store.coordination().election("e");
              AtomicBoolean hasSuccessor = new AtomicBoolean();
              election.worker(leadership -> fault.raise());
              fault.awaitCall();
              election.worker(leadership -> hasSuccessor.set(true));
              until(hasSuccessor::get);
            }),
        row("CandidateListener", WorkRows::candidate),
        row(
            "PartitionListener",
            (store, fault) -> {
              store.coordination().partitions("g", 1).join("a", onAssigned(fault::raise));
              fault.awaitFurtherCall(() -> {});
            }),
        row(
            "JobHandler",
            (store, fault) -> {
              store
                  .coordination()
                  .schedule("j", Schedule.every(Duration.ofMillis(20)), run -> fault.raise());
              fault.awaitFurtherCall(() -> {});
            }),
        row("Schedule.of", WorkRows::schedule));
  }

  private static void worker(
      ReplicatedStore store, Fault fault, QueueHandler handler, Predicate<Throwable> isOutage) {
    SharedQueue queue = store.coordination().queue("q");
    queue.add("item");
    try (QueueWorker worker = queue.worker(handler, o -> o.backoff(SOON, SOON).outage(isOutage))) {
      fault.awaitFurtherCall(() -> queue.add("item"));
    }
  }

  private static void candidate(ReplicatedStore store, Fault fault) {
    Election election = store.coordination().election("planner");
    election.join(
        "a",
        new CandidateListener() {
          @Override
          public void onElected(Leadership leadership) {
            fault.raise();
          }

          @Override
          public void onRevoked(LossReason reason) {}
        });
    fault.awaitCall();
    AtomicBoolean hasSuccessor = new AtomicBoolean();
    election.worker(leadership -> hasSuccessor.set(true));
    until(hasSuccessor::get);
  }

  private static void schedule(ReplicatedStore store, Fault fault) {
    AtomicReference<String> calendar = new AtomicReference<>("bad");
    Schedule schedule =
        Schedule.of(after -> {
          fault.parse(calendar.get());
          return Instant.ofEpochMilli((after.toEpochMilli() / 20 + 1) * 20);
        });
    fault.assertCauses(() -> store.coordination().schedule("report", schedule, run -> {}));

    calendar.set("good");
    store.coordination().schedule("report", schedule, run -> calendar.set("bad"));

    until(() -> store.cluster().localHealth().reason().contains("its schedule threw"));
  }

  static PartitionListener onAssigned(Runnable action) {
    return new PartitionListener() {
      @Override
      public void onAssigned(HeldPartition held) {
        action.run();
      }

      @Override
      public CompletionStage<?> onRevoked(HeldPartition held) {
        return CompletableFuture.completedFuture(null);
      }

      @Override
      public void onLost(HeldPartition held, LossReason reason) {}
    };
  }
}
