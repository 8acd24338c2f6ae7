package io.replistore.spring.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.MemberId;
import io.replistore.simulator.Simulation;
import io.replistore.spring.simulated.JobApplication.Job;
import io.replistore.spring.simulated.JobApplication.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The calls of all instances of a {@link JobApplication}, and the guide's rules for them. */
final class JobLedger {
  /** How late a graceful hand-over and a busy scheduler may make a run. */
  static final Duration LATENESS_MAX = Duration.ofSeconds(5);

  /** The session TTL of 5 s, less the time since the last renewal. */
  private static final Duration FAILOVER_MIN = Duration.ofSeconds(3);

  /** Records have whole milliseconds. */
  private static final Duration ROUNDING = Duration.ofMillis(1);

  record Slot(Job job, int partition) {
    @Override
    public String toString() {
      return job + "/" + partition;
    }
  }

  record Run(Slot slot, Instant due) {
    String key() {
      return "/done/" + this;
    }

    @Override
    public String toString() {
      return slot + "@" + due;
    }
  }

  private record Call(Run run, Instant start, Duration work) {}

  private record Repeat(Run run, Revision revision) {}

  private final Simulation simulation = Simulation.current();
  private final WallClocks clocks;
  private final List<Call> calls = new CopyOnWriteArrayList<>();
  private final List<Repeat> repeats = new CopyOnWriteArrayList<>();
  private final Set<String> committed = ConcurrentHashMap.newKeySet();
  private volatile boolean isGraceful = true;

  JobLedger(WallClocks clocks) {
    this.clocks = clocks;
  }

  void onFaults() {
    isGraceful = false;
  }

  void onCall(Run run, MemberId instance, Duration work) {
    Call call = new Call(run, clocks.trueTime(), work);
    calls.add(call);
    simulation.note(instance + " calls " + run);
    if (isGraceful) {
      assertThat(call.start()).as("start of %s", run).isAfterOrEqualTo(run.due().minus(ROUNDING));
    }
    if (isGraceful || (run.slot().job().kind == Kind.CRON && !mayBeDueAgain(run))) {
      assertThat(callsOf(run)).as("calls of %s", run).isOne();
    }
  }

  void onCommit(Run run) {
    assertThat(committed.add(run.key())).as("%s commits only once", run).isTrue();
  }

  void onRepeatByOwner(Run run, Revision revision) {
    if (!mayBeDueAgain(run)) {
      repeats.add(new Repeat(run, revision));
    }
  }

  /**
   * The tolerated skew is one minute, or one period if that is longer. A frequent job does not
   * record each run, so after a crash it tolerates only what the failover takes.
   */
  private boolean mayBeDueAgain(Run run) {
    Job job = run.slot().job();
    boolean isSampled = job.kind == Kind.CRON && job.period.compareTo(Duration.ofSeconds(10)) < 0;
    Duration tolerated = isSampled ? FAILOVER_MIN : Duration.ofMinutes(1);
    return job.kind != Kind.YEARLY && clocks.spread().compareTo(tolerated) > 0;
  }

  void checkEveryTickWasCalled(Instant from, Instant to) {
    for (Slot slot : slots(Kind.CRON, Kind.CATCH_UP)) {
      for (Run run = latestTick(slot, to);
          run.due().isAfter(from);
          run = latestTick(slot, run.due().minusSeconds(1))) {
        assertThat(callsOf(run)).as("calls of %s", run).isOne();
      }
    }
  }

  /**
   * New owners may postpone a run of {@link Job#DELAY} by twice its {@code initialDelay}. An owner
   * starts no run during its {@code drain}, and its successor may be deployed next.
   */
  void checkIntervals(Instant from, Duration initialDelay, Duration drain) {
    for (Slot slot : slots(Kind.DELAY, Kind.RATE)) {
      Job job = slot.job();
      Duration lateness =
          LATENESS_MAX
              .plus(drain.multipliedBy(2))
              .plus(initialDelay.multipliedBy(job == Job.DELAY ? 2 : 0));
      Instant earliest = Instant.EPOCH;
      Instant latest = from.plus(lateness);
      for (Call call : callsIn(slot).toList()) {
        assertThat(call.start()).as("start of %s", call.run()).isBetween(earliest, latest);
        Instant end = call.start().plus(call.work());
        earliest =
            (job.kind == Kind.RATE ? call.run().due() : end).plus(job.period).minus(ROUNDING);
        latest = earliest.plus(lateness);
      }
      assertThat(clocks.trueTime()).as("%s does not starve", slot).isBefore(latest);
    }
  }

  /** Each periodic job has run again, and a cron job has called its latest tick. */
  void checkResumed(Instant since) {
    for (Slot slot : slots(Kind.CRON, Kind.CATCH_UP)) {
      Run latest = latestTick(slot, clocks.trueTime());
      assertThat(callsOf(latest)).as("calls of %s", latest).isPositive();
    }
    assertThat(slots(Kind.CRON, Kind.CATCH_UP, Kind.DELAY, Kind.RATE))
        .filteredOn(slot -> callsIn(slot).noneMatch(call -> call.start().isAfter(since)))
        .as("jobs without a call since %s", since)
        .isEmpty();
  }

  /** Reads the store, because the caller of a commit may have died before its response. */
  void checkYearlyTickCommitted(Instant due, ReplicatedStore store) {
    for (Slot slot : slots(Kind.YEARLY)) {
      Run run = new Run(slot, due);
      assertThat(store.kv().get(run.key()).exists()).as("%s has committed", run).isTrue();
    }
  }

  void checkNoSuccessWasRepeated(Map<Run, Revision> successes) {
    assertThat(successes.keySet()).extracting(Run::slot).containsAll(slots(Kind.CATCH_UP));
    for (Repeat repeat : repeats) {
      Revision success = successes.get(repeat.run());
      if (success != null && success.value() <= repeat.revision().value()) {
        simulation.fail(repeat.run() + " was called again after its success was recorded");
      }
    }
  }

  private long callsOf(Run run) {
    return calls.stream().filter(call -> call.run().equals(run)).count();
  }

  private Stream<Call> callsIn(Slot slot) {
    return calls.stream().filter(call -> call.run().slot().equals(slot));
  }

  private static Run latestTick(Slot slot, Instant at) {
    long period = slot.job().period.toSeconds();
    return new Run(slot, Instant.ofEpochSecond(at.getEpochSecond() / period * period));
  }

  private static List<Slot> slots(Kind... kinds) {
    return Stream.of(Job.values())
        .filter(job -> List.of(kinds).contains(job.kind))
        .flatMap(job -> IntStream.range(0, job.partitions).mapToObj(i -> new Slot(job, i)))
        .toList();
  }
}
