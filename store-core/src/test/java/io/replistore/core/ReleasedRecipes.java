package io.replistore.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.ConfigChange;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.JobSummary.FailedRuns;
import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.JobHandler;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SharedQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Writes recipes into the data directories and backups of a release, and checks that a later
 * version continues from them. Since 0.6.0, those are plain jobs and a configuration with a text
 * history. 0.7.0 adds a job whose partitions have changed, and an item with a forgiven delivery.
 */
public final class ReleasedRecipes {
  public static final String SINCE = "0.6.0";

  private static final String RARE = "rare";
  private static final String FAILING = "failing";
  private static final String REPARTITIONED = "repartitioned";
  private static final String FORGIVING = "forgiving";
  private static final Duration INTERVAL = Duration.ofDays(3_650);

  /** A job's records are deleted some time after its last tick. */
  private static final Instant LAST_TICK = Instant.parse("3000-01-01T00:00:00Z");

  private static final String CONFIG = "/rates/";
  private static final String HISTORY = "/coordination-history/config/%2Frates%2F/";

  private final ReplicatedStore store;
  private final Admin admin;
  private final Runnable passTime;

  /**
   * @param passTime advances the store's clock, if that is manual
   */
  public ReleasedRecipes(ReplicatedStore store, Runnable passTime) {
    this.store = store;
    this.admin = store.coordination().admin(o -> o.user("Zoë"));
    this.passTime = passTime;
  }

  /** Compact the store afterwards, so that only the history has the earlier values. */
  public void write(Instant now) {
    try (Session session = store.coordination().openSession()) {
      fail(session, FAILING, ticks(now.plusSeconds(3), now.plusSeconds(4), now.plusSeconds(5)), 3);
      fail(session, RARE, Schedule.every(INTERVAL), 1);
      failAndRepartition(session);
      interruptDelivery(session);
    }
    Instant first = dueTimes(FAILING).get(0);
    assertThat(admin.dismiss(job(FAILING).id(), first, first)).isTrue();

    try (ConfigView<Integer> view = config()) {
      view.change(edit -> edit.put("rate", "5"));
      admin.change(CONFIG, admin.values(CONFIG).revision(), edit -> edit.put("rate", "7"));
      Revision invalid = store.kv().put(CONFIG + "rate", "sëven").revision();
      waitUntil(() -> store.kv().range(KeyRange.prefix(HISTORY + "valid/")).count() == 1);
      waitUntil(() -> admin.history(CONFIG).get(0).revision().equals(invalid));
    }
  }

  private void fail(Session session, String name, Schedule schedule, int runs) {
    try (var _ =
        session.schedule(
            name,
            schedule,
            run -> {
              store.kv().put("/runs/" + name + "/" + run.dueTime(), run.dueTime().toString());
              throw new IllegalStateException("fails on purpose");
            })) {
      waitUntil(() -> dueTimes(name).size() == runs);
    }
  }

  /** Leaves the failed runs of two partitions, and an origin from which three continue. */
  private void failAndRepartition(Session session) {
    Set<Integer> failed = ConcurrentHashMap.newKeySet();
    JobHandler fails =
        run -> {
          failed.add(run.partition());
          throw new IllegalStateException("fails on purpose");
        };
    Schedule rare = Schedule.every(INTERVAL);
    try (var _ = session.schedule(REPARTITIONED, rare, fails, o -> o.partitions(2))) {
      waitUntil(() -> failed.size() == 2);
    }
    try (var _ = session.schedule(REPARTITIONED, rare, fails, o -> o.partitions(3))) {
      waitUntil(this::hasOrigin);
    }
  }

  private boolean hasOrigin() {
    return store.kv().range(KeyRange.prefix("/coordination/job/")).keyValues().stream()
        .anyMatch(key -> key.keyUtf8().endsWith("/origin"));
  }

  /** Closing the worker interrupts its handler, for which the item is not at fault. */
  private void interruptDelivery(Session session) {
    SharedQueue queue = session.queue(FORGIVING, o -> o.deliveriesMax(2));
    queue.add("item");
    CompletableFuture<Void> begun = new CompletableFuture<>();
    try (var _ =
        queue.worker(
            claim -> {
              begun.complete(null);
              new CountDownLatch(1).await();
            },
            o -> o.drainTimeout(Duration.ZERO))) {
      waitUntil(begun::isDone);
    }
  }

  /** Checks what {@code release} has written. */
  public void assertUsable(String release) {
    assertIntervalContinues();
    assertSeriesIsRepeatedWithoutTheDismissedRun();
    assertLastValidValueApplies();
    assertHistoryReverts();
    if (Releases.isAtLeast(release, "0.7.0")) {
      assertNewPartitionsInheritTheFailures();
      assertForgivenDeliveryCostsNoBudget();
    }
  }

  private void assertNewPartitionsInheritTheFailures() {
    assertThat(hasOrigin()).as("an origin").isTrue();
    Set<Integer> repeated = ConcurrentHashMap.newKeySet();
    try (var _ =
        store
            .coordination()
            .schedule(
                REPARTITIONED,
                Schedule.every(INTERVAL),
                run -> repeated.add(run.partition()),
                o -> o.partitions(3))) {
      assertThat(job(REPARTITIONED).failures()).isNotEmpty();
      admin.rerun(job(REPARTITIONED).id(), Instant.EPOCH, LAST_TICK);
      waitUntil(() -> job(REPARTITIONED).failures().isEmpty());
    }
    assertThat(repeated).containsExactlyInAnyOrder(0, 1, 2);
  }

  private void assertForgivenDeliveryCostsNoBudget() {
    SharedQueue queue = store.coordination().queue(FORGIVING, o -> o.deliveriesMax(2));
    try (QueueConsumer consumer = queue.consumer()) {
      for (int deliveries : List.of(2, 3)) {
        try (Claim claim = consumer.poll().orElseThrow()) {
          assertThat(claim.deliveries()).isEqualTo(deliveries);
          claim.release();
        }
      }
      assertThat(consumer.poll()).isEmpty();
    }
    assertThat(queue.deadLetters().size()).isOne();
  }

  private void assertIntervalContinues() {
    JobSummary job = job(RARE);
    Instant next = job.lastRun().flatMap(JobSummary.Run::end).orElseThrow().plus(INTERVAL);
    assertThat(job.nextRun()).contains(next);

    // An owner that began the interval anew would make a run before the rerun.
    assertThat(rerunFailures(RARE, Schedule.every(INTERVAL)))
        .filteredOn(due -> !due.equals(next))
        .isEqualTo(dueTimes(RARE));
  }

  private void assertSeriesIsRepeatedWithoutTheDismissedRun() {
    List<Instant> open = dueTimes(FAILING).subList(1, 3);
    assertThat(job(FAILING).failures())
        .containsExactly(new FailedRuns(open.get(0), open.get(1), 2, Outcome.FAILED));

    assertThat(rerunFailures(FAILING, ticks())).isEqualTo(open);
  }

  /** Owns the job until its failures are repaired, and returns the due times of all its runs. */
  private List<Instant> rerunFailures(String name, Schedule schedule) {
    List<Instant> runs = new CopyOnWriteArrayList<>();
    try (var _ = store.coordination().schedule(name, schedule, run -> runs.add(run.dueTime()))) {
      admin.rerun(job(name).id(), Instant.EPOCH, LAST_TICK);
      waitUntil(() -> job(name).failures().isEmpty());
    }
    return runs;
  }

  private void assertLastValidValueApplies() {
    try (ConfigView<Integer> view = config()) {
      assertThat(view.rejected()).isPresent();
      assertThat(view.value()).isEqualTo(7);
    }
  }

  private void assertHistoryReverts() {
    assertThat(store.kv().get(HISTORY + "head.txt").exists()).as("a text history").isTrue();
    List<ConfigChange> history = admin.history(CONFIG);
    assertThat(history)
        .extracting(
            change -> admin.values(CONFIG, change.revision()).get("rate", Codec.utf8(), ""),
            ConfigChange::user)
        .startsWith(tuple("sëven", ""), tuple("7", "Zoë"), tuple("5", ""));

    try (ConfigView<Integer> view = config()) {
      admin.revert(CONFIG, history.get(2).revision());

      waitUntil(() -> view.value() == 5);
    }
  }

  private static Schedule ticks(Instant... times) {
    return Schedule.of(after ->
        Stream.concat(Stream.of(times), Stream.of(LAST_TICK))
            .filter(after::isBefore)
            .findFirst()
            .orElse(null));
  }

  private List<Instant> dueTimes(String job) {
    return store.kv().range(KeyRange.prefix("/runs/" + job + "/")).keyValues().stream()
        .map(run -> Instant.parse(run.value().utf8()))
        .toList();
  }

  private JobSummary job(String name) {
    return admin.jobs().items().stream()
        .filter(job -> job.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no record of the job " + name));
  }

  private ConfigView<Integer> config() {
    ConfigView<Integer> view =
        store.coordination().config(CONFIG, values -> values.integer("rate", 0));
    view.ready().join();
    return view;
  }

  private void waitUntil(BooleanSupplier condition) {
    await()
        .pollInSameThread()
        .until(() -> {
          passTime.run();
          return condition.getAsBoolean();
        });
  }
}
