package io.replistore.simulator.campaign.check;

import io.replistore.api.admin.JobSummary;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.coordination.JobRun;
import io.replistore.api.coordination.Schedule;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks section 13 of the semantics for one job, from what its handlers observe and what {@code
 * Admin} lists. All instances must share a clock.
 */
public final class JobChecker {
  /** Records keep times in milliseconds. */
  private static final Duration PRECISION = Duration.ofMillis(2);

  /** How long the record of a call's end may be retried. */
  private static final Duration RECORD_DELAY_MAX = Duration.ofSeconds(35);

  /** A session expires, and an instance that was needed during its absence leaves again. */
  private static final Duration UNREST = Duration.ofSeconds(90);

  /** The limits of the backoff of a failing owner, less the jitter. */
  private static final Duration BACKOFF_MIN = Duration.ofSeconds(30);

  private static final Duration BACKOFF_MAX = Duration.ofSeconds(450);

  /** The schedule and the options that the rules depend on. */
  public record Job(boolean hasTicks, Duration period, boolean catchesUp) {
    public Schedule schedule() {
      return hasTicks ? Schedule.of(this::tickAfter) : Schedule.every(period);
    }

    Instant tickAfter(Instant time) {
      long seconds = period.toSeconds();
      return Instant.ofEpochSecond((time.getEpochSecond() / seconds + 1) * seconds);
    }

    public boolean recordsEachRun() {
      return period.toSeconds() >= 10 || (hasTicks && catchesUp);
    }
  }

  /** One call of the handler. */
  public final class Call {
    private final String instance;
    private final int count;
    private final int partition;
    private final FencingToken token;
    private final Instant due;
    private final Instant start = Instant.now();
    private @Nullable Instant end;
    private boolean hasSucceeded;

    /** Whether its end is certain to be recorded, and not as an interruption. */
    private boolean isSettled;

    private Call(String instance, int count, JobRun run) {
      this.instance = instance;
      this.count = count;
      this.partition = run.partition();
      this.token = run.token();
      this.due = run.dueTime();
    }

    /** Not called in a killed process. */
    public void ended(boolean succeeded, boolean settled) {
      end = Instant.now();
      hasSucceeded = succeeded;
      isSettled = settled;
      if (succeeded) {
        stepBacks.clear();
      }
    }

    /** Under another count, any partition may contain the same work. */
    private boolean sharesWorkWith(Call other) {
      return count != other.count || partition == other.partition;
    }

    @Override
    public String toString() {
      return "[%s, partition %d of %d, due %s, from %s to %s]"
          .formatted(instance, partition, count, due, start, end);
    }
  }

  private record Span(Instant first, Instant last) {
    boolean contains(Instant due) {
      return !due.isBefore(first) && !due.isAfter(last);
    }
  }

  /** An instance may not give the job up again within {@code backoff} of {@code time}. */
  private record StepBack(Instant time, Duration backoff) {}

  private final Simulation simulation;
  private final Job job;
  private final Map<Instant, List<Call>> byDue = new TreeMap<>();
  private final List<Call> regular = new ArrayList<>();
  private final List<Span> reruns = new ArrayList<>();
  private final List<Span> givenUp = new ArrayList<>();
  private final Map<Instant, Instant> recordedSuccesses = new TreeMap<>();
  private final Set<Instant> returned = new TreeSet<>();
  private final Map<String, StepBack> stepBacks = new HashMap<>();
  private final List<Call> tenure = new ArrayList<>();
  private Set<Instant> listed = Set.of();
  private int handOvers;

  /** Hand-overs are checked after {@link #calm}, or once the unrest of a disturbance is over. */
  private Instant calmFrom = Instant.MAX;

  public JobChecker(Simulation simulation, Job job) {
    this.simulation = simulation;
    this.job = job;
  }

  /**
   * @param count the option {@code partitions} of that instance
   */
  public Call started(String instance, int count, JobRun run) {
    Call call = new Call(instance, count, run);
    List<Call> sameDue = byDue.computeIfAbsent(call.due, due -> new ArrayList<>());
    if (reruns.stream().noneMatch(span -> span.contains(call.due))) {
      checkRepetition(call, sameDue.stream().filter(call::sharesWorkWith).toList());
      if (!job.hasTicks()) {
        checkInterval(call);
      }
      regular.add(call);
    }
    sameDue.add(call);
    checkHandOver(call);
    return call;
  }

  private void checkRepetition(Call call, List<Call> earlier) {
    if (earlier.isEmpty()) {
      return;
    }
    String calls = call + " after " + earlier;
    check(job.catchesUp(), "13.1: a run starts twice without catchUp: " + calls);
    check(
        earlier.stream().noneMatch(one -> one.isSettled)
            && !recordedSuccesses.containsKey(call.due),
        "13.2: a run that has ended is repeated: " + calls);
    check(
        earlier.stream().filter(one -> one.end == null).count() < 3,
        "13.2: a run may kill a 4th instance: " + calls);
  }

  private void checkInterval(Call call) {
    Instant latestEnd = call.start.minus(job.period()).plus(PRECISION);
    for (Call before : regular) {
      Instant end = before.isSettled ? before.end : recordedSuccesses.get(before.due);
      if (end != null && call.sharesWorkWith(before) && end.isAfter(latestEnd)) {
        simulation.fail("13.3: " + call + " follows " + before + " within " + job.period());
      }
    }
  }

  /** The previous owner has left at some time between its last call and {@code call}. */
  private void checkHandOver(Call call) {
    Call last = tenure.isEmpty() ? call : tenure.get(tenure.size() - 1);
    if (!last.token.equals(call.token)) {
      if (call.count == 0 && last.count == 0 && last.start.isAfter(calmFrom)) {
        checkStepBack(last, call);
        handOvers++;
      }
      tenure.clear();
    }
    tenure.add(call);
  }

  private void checkStepBack(Call last, Call next) {
    check(
        tenure.stream().filter(call -> !call.hasSucceeded).count() >= 3,
        "13.6: the job moves without three failures, from " + last + " to " + next);
    StepBack before = stepBacks.get(last.instance);
    Duration backoff = BACKOFF_MIN;
    if (before != null) {
      check(
          !next.start.isBefore(before.time().plus(before.backoff())),
          "13.6: the job moves from " + last + " to " + next + " during " + before);
      Duration doubled = before.backoff().multipliedBy(2);
      backoff = doubled.compareTo(BACKOFF_MAX) < 0 ? doubled : BACKOFF_MAX;
    }
    if (!last.hasSucceeded) {
      // The decision may precede the last call, which it then waits for.
      stepBacks.put(last.instance, new StepBack(last.start.minusSeconds(1), backoff));
    }
  }

  /** From now on, only failed runs may move the job. */
  public void calm() {
    calmFrom = Instant.now();
  }

  /** How many hand-overs have been checked. */
  public int handOvers() {
    return handOvers;
  }

  /** An instance has started or stopped, or a call has timed out. Any of these may move the job. */
  public void disturbed() {
    calmFrom = Instant.now().plus(UNREST);
    stepBacks.clear();
  }

  /** The instance can no longer write, so the store may lack the ends of its last calls. */
  public void crashed(String instance) {
    Instant recorded = Instant.now().minus(RECORD_DELAY_MAX);
    for (Call call : regular) {
      if (call.instance.equals(instance) && call.end != null && call.end.isAfter(recorded)) {
        call.isSettled = false;
      }
    }
    disturbed();
  }

  /** A call has returned. For workloads that report only some of their calls as started. */
  public void returned(JobRun run) {
    returned.add(run.dueTime());
  }

  /** Whether the records cover all ticks before {@code due}. */
  public boolean hasRecordedSuccessFrom(Instant due) {
    return recordedSuccesses.keySet().stream().anyMatch(recorded -> !recorded.isBefore(due));
  }

  public void rerunRequested(Instant first, Instant last) {
    reruns.add(new Span(first, last));
  }

  /** These due times need not be listed: they were dismissed, or later series displace them. */
  public void givenUp(Instant first, Instant last) {
    givenUp.add(new Span(first, last));
  }

  /** A graceful stop has interrupted the run {@code due}, and a new owner has had time to start. */
  public void checkRepeated(Instant due, Instant stopped) {
    List<Call> calls = byDue.get(due);
    Call last = calls.get(calls.size() - 1);
    boolean isOwed =
        job.catchesUp()
            && job.hasTicks()
            && job.tickAfter(due).isAfter(Instant.now())
            && reruns.stream().noneMatch(span -> span.contains(due));
    check(
        !isOwed || last.isSettled || last.start.isAfter(stopped),
        "13.2: an interrupted run is not repeated: " + calls);
  }

  /** Notes a recorded success. The summary may be stale. */
  public void seen(JobSummary summary) {
    summary
        .lastRun()
        .filter(run -> !summary.isPartitioned() && run.outcome() == JobSummary.Outcome.SUCCEEDED)
        .filter(run -> reruns.stream().noneMatch(span -> span.contains(run.due())))
        .ifPresent(run -> recordedSuccesses.put(run.due(), run.end().orElseThrow()));
  }

  /** Takes the current list of jobs, which must be that of one revision. */
  public void checkStillListed(List<JobSummary> jobs) {
    jobs.forEach(this::seen);
    Set<Instant> now = new TreeSet<>();
    jobs.stream()
        .flatMap(summary -> summary.failures().stream())
        .flatMap(JobChecker::dueTimes)
        .forEach(now::add);
    for (Instant due : listed) {
      if (!now.contains(due) && !isGivenUp(due) && successesAt(due).findAny().isEmpty()) {
        simulation.fail("13.5: the failed run " + due + " is no longer listed: " + jobs);
      }
    }
    listed = now;
  }

  private static Stream<Instant> dueTimes(JobSummary.FailedRuns series) {
    Duration step =
        Duration.between(series.first(), series.last()).dividedBy(Math.max(1, series.count() - 1));
    return Stream.iterate(series.first(), due -> due.plus(step)).limit(series.count());
  }

  /** Call it after {@link #checkStillListed}, when the records cover all runs until {@code end}. */
  public void checkNoRunIsLost(Instant end) {
    Instant first =
        byDue.keySet().stream()
            .filter(due -> coversAllPartitions(byDue.get(due).stream()))
            .min(Comparator.naturalOrder())
            .orElse(end);
    Stream<Instant> dueTimes =
        job.hasTicks()
            ? Stream.iterate(first, end::isAfter, job::tickAfter)
            : byDue.keySet().stream().filter(end::isAfter);
    dueTimes
        .filter(due -> !listed.contains(due) && !isGivenUp(due))
        .filter(due -> !returned.contains(due) && !hasSucceeded(due))
        .forEach(due ->
            simulation.fail(
                "13.4: %s has neither succeeded nor is it listed; its calls: %s"
                    .formatted(due, byDue.get(due))));
  }

  /** With an interval, each partition has due times of its own. */
  private boolean hasSucceeded(Instant due) {
    return job.hasTicks()
        ? coversAllPartitions(successesAt(due))
        : byDue.get(due).stream().allMatch(call -> successesAt(due).anyMatch(call::sharesWorkWith));
  }

  /** Whether each partition has had a successful call that began after {@code time}. */
  public boolean hasSucceededSince(Instant time) {
    return coversAllPartitions(
        regular.stream().filter(call -> call.hasSucceeded && call.start.isAfter(time)));
  }

  private static boolean coversAllPartitions(Stream<Call> calls) {
    Map<Integer, Set<Integer>> byCount = new TreeMap<>();
    calls.forEach(
        call -> byCount.computeIfAbsent(call.count, count -> new TreeSet<>()).add(call.partition));
    return byCount.entrySet().stream().anyMatch(seen -> seen.getValue().size() >= seen.getKey());
  }

  private Stream<Call> successesAt(Instant due) {
    return byDue.getOrDefault(due, List.of()).stream().filter(call -> call.hasSucceeded);
  }

  private boolean isGivenUp(Instant due) {
    return givenUp.stream().anyMatch(span -> span.contains(due));
  }

  private void check(boolean holds, String violation) {
    if (!holds) {
      simulation.fail(violation);
    }
  }
}
