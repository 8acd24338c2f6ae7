package io.replistore.gateway;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.recipes.job.Failures;
import io.replistore.core.internal.recipes.job.JobKeys;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.job.LastRun;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** Plants what the console shows and repairs. Everything ends with the store. */
record TroubledShop(ReplicatedStore store) {
  static final String SECRET = "4111111111111111";

  HeldLock lock(String name) {
    return store.coordination().lock(name).tryLock().orElseThrow();
  }

  SharedQueue deadLetters(String name, String... errors) {
    SharedQueue queue = store.coordination().queue(name, o -> o.deliveriesMax(1));
    try (QueueConsumer consumer = queue.consumer()) {
      for (String error : errors) {
        queue.add(SECRET);
        consumer.take(Duration.ofMinutes(1)).orElseThrow().release(Duration.ZERO, error);
      }
    }
    return queue;
  }

  /** A limit that was changed from 100 to 5. */
  ConfigView<Integer> config(String prefix) {
    ConfigView<Integer> view =
        store.coordination().config(prefix, values -> Integer.valueOf(values.text("limit", "0")));
    view.ready().join();
    view.change(edit -> edit.put("limit", "100"));
    view.change(edit -> edit.put("limit", "5"));
    return view;
  }

  /** Stores what the starter records of an hourly job that was last due that long ago. */
  void job(String name, Outcome outcome, Duration ago) {
    Instant due = Instant.now().minus(ago);
    LastRun run = new LastRun(due, due, due, outcome, "a");
    JobRecord job =
        JobRecord.first(due)
            .withNext(due.plus(Duration.ofHours(1)), due)
            .withLast(run)
            .withFailures(Failures.NONE.after(run));
    Bytes key = JobKeys.record(RecipeKind.JOB.keys(JobKeys.id(false, "scheduler", name)), 0);
    store.kv().put(key, (outcome == Outcome.SUCCEEDED ? job.withSuccess(due) : job).encode());
  }

  /** Stores an hourly job that has missed its last runs, and returns their due times. */
  List<Instant> missedRuns(String name, int count) {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    List<Instant> missed =
        IntStream.range(0, count).mapToObj(i -> now.minus(Duration.ofHours(count - i))).toList();
    JobRecord job =
        JobRecord.first(missed.get(0))
            .withNext(now.plus(Duration.ofHours(1)), now)
            .withLast(new LastRun(now, now, now, Outcome.SUCCEEDED, "a"))
            .withSuccess(now)
            .withFailures(Failures.NONE.withMissed(missed, "a"));
    Bytes key = JobKeys.record(RecipeKind.JOB.keys(JobKeys.id(false, "scheduler", name)), 0);
    store.kv().put(key, job.encode());
    return missed;
  }

  Candidacy campaign(String election, String instance) {
    return store.coordination().election(election).join(instance, new Idle());
  }

  Participation participate(String group, String instance) {
    return store.coordination().partitions(group, 12).join(instance, new Idle());
  }

  private static final class Idle implements CandidateListener, PartitionListener {
    @Override
    public void onJoinRejected(StoreException cause) {}

    @Override
    public void onElected(Leadership leadership) {}

    @Override
    public void onRevoked(LossReason reason) {}

    @Override
    public CompletionStage<?> onRevoked(HeldPartition held) {
      return CompletableFuture.completedFuture(true);
    }

    @Override
    public void onAssigned(HeldPartition held) {}

    @Override
    public void onLost(HeldPartition held, LossReason reason) {}
  }
}
