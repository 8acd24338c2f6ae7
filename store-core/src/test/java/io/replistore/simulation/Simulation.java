package io.replistore.simulation;

import io.replistore.api.StoreLimits;
import io.replistore.core.internal.store.lease.LessorOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Several members on one log, where every appended entry counts as committed. Everything runs on
 * one thread, and the seed determines the rest: when and in which batches members apply entries,
 * when they crash, what their disks keep, which member leads and which members know it, how time
 * advances, and when watchers run.
 */
final class Simulation {
  static final StoreLimits LIMITS =
      StoreLimits.builder()
          .leaseTtlMin(Duration.ofMillis(1))
          .txnOpsMax(Integer.MAX_VALUE)
          .watcherBacklogEventsMax(6)
          .build();

  private static final int WATCHES_MAX = 8;
  private static final Duration LONGER_THAN_ANY_LEASE = Duration.ofMinutes(40);

  private final Random random;
  private final Coverage coverage;
  private final Truth truth = new Truth(LIMITS);
  private final SimulatedRequests requests;
  private final Members members;
  private final List<SimulatedWatch> watches = new ArrayList<>();
  private final List<Choice> choices = new ArrayList<>();

  /** The number of short clock advances for each long one. */
  private final int briefPasses;

  private record Choice(int weight, Runnable step) {}

  /**
   * Creates a run without starting it.
   *
   * @param disks creates a member's disk in its own directory
   * @param sabotage applies to the first member only
   */
  Simulation(
      long seed, Path directory, Function<Path, Disk> disks, Sabotage sabotage, Coverage coverage) {
    this.random = new Random(seed);
    this.coverage = coverage;
    this.requests = new SimulatedRequests(random, truth);
    this.members = new Members(random, directory, truth, coverage);
    int count = 3 + random.nextInt(2);
    for (int i = 0; i < count; i++) {
      String name = "member-" + i;
      Disk disk = disks.apply(directory.resolve(name));
      members.add(
          new Replica(
              name, LIMITS, lessorOptions(), disk, members, i == 0 ? sabotage : new Sabotage()));
    }
    briefPasses = 2 + random.nextInt(20);
    makeChoices();
  }

  /** Some leaders have no memory for renewed leases, and some need several ticks for a backlog. */
  private LessorOptions lessorOptions() {
    LessorOptions usual = LessorOptions.DEFAULT;
    return usual
        .withExpireIdsMax(random.nextInt(4) == 0 ? 2 : usual.expireIdsMax())
        .withClock(usual.clockInterval(), random.nextInt(3) == 0 ? 1 : usual.trackedMax());
  }

  /** Each run has its own step frequencies. */
  private void makeChoices() {
    choose(50, this::request);
    choose(60, withAny(members::hasMoreFor, this::deliver));
    choose(40, withAny(Replica::isUp, r -> r.dispatcher().runOne()));
    choose(6, withAny(Replica::isUp, this::runBackground));
    choose(14, this::renew);
    choose(12, this::passTime);
    choose(5, withAny(Replica::isUp, members::flush));
    choose(4, withAny(Replica::isUp, this::crash));
    choose(2, withAny(Replica::isUp, this::stop));
    choose(8, withAny(r -> !r.isUp(), members::start));
    choose(20, withAny(r -> !members.hasLeader() && members.canLead(r), members::elect));
    choose(2, withAny(members::canLead, members::elect));
    choose(1, withAny(r -> r.isUp() && r.promotedTerm() != 0, members::demote));
    choose(10, members::promoteSoon);
    choose(2, withAny(Replica::isUp, members::partitioned));
    choose(4, members::reconnect);
    choose(3, withAny(r -> r.isUp() && r.delivered() > 0, members::saveSnapshot));
    choose(4, withAny(members::canLoad, members::loadSnapshot));
    choose(10, withAny(Replica::isUp, this::openWatch));
    choose(4, withAny(Replica::isUp, this::resumeWatch));
    choose(1, () -> anyOpen().ifPresent(SimulatedWatch::close));
    choose(3, () -> anyOpen().ifPresent(SimulatedWatch::requestProgress));
    choose(5, withAny(Replica::isUp, this::readPast));
  }

  private void choose(int weight, Runnable step) {
    choices.add(new Choice(1 + random.nextInt(2 * weight), step));
  }

  private Runnable withAny(Predicate<Replica> condition, Consumer<Replica> step) {
    return () -> {
      List<Replica> fit = members.all().stream().filter(condition).toList();
      if (!fit.isEmpty()) {
        step.accept(fit.get(random.nextInt(fit.size())));
      }
    };
  }

  /** Runs {@code count} steps, then lets all members recover and checks that they converge. */
  void run(int count) {

    try {
      for (int i = 0; i < count; i++) {

        anyStep().run();
        members.throwIfFailed();
        watches.forEach(SimulatedWatch::throwIfFailed);
      }
      recover();
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError(e + "\nafter\n  " + members.trace(), e);
    } finally {
      members.all().stream().filter(Replica::isUp).forEach(Replica::stop);
    }
  }

  private Runnable anyStep() {
    int dice = random.nextInt(choices.stream().mapToInt(Choice::weight).sum());
    for (Choice choice : choices) {
      dice -= choice.weight();
      if (dice < 0) {
        return choice.step();
      }
    }
    throw new IllegalStateException("the weights do not add up");
  }

  private void request() {
    if (members.hasLeader()) {
      members.request(requests.next());
    }
  }

  private void deliver(Replica replica) {
    members.deliver(replica, 1 + random.nextInt(1 << random.nextInt(6)));
  }

  private void renew() {
    for (int count = random.nextInt(5); count >= 0; count--) {
      members.renew(requests.lease());
    }
  }

  /** Usually a short time, occasionally long enough for leases to expire or be checkpointed. */
  private void passTime() {
    if (random.nextInt(briefPasses) == 0) {
      members.passCommitting(Duration.ofSeconds(random.nextInt(20)));
    }
    members.pass(
        switch (random.nextInt(briefPasses)) {
          case 0 -> Duration.ofMillis(random.nextInt(480_000));
          case 1, 2 -> Duration.ofMillis(random.nextInt(10_000));
          default -> Duration.ofMillis(random.nextInt(800));
        });
  }

  private void crash(Replica replica) {
    lose(replica);
    members.crash(replica);
  }

  private void stop(Replica replica) {
    lose(replica);
    members.stop(replica);
  }

  private void lose(Replica replica) {
    watches.stream().filter(watch -> watch.isAt(replica)).forEach(SimulatedWatch::lose);
  }

  private void runBackground(Replica replica) {
    replica.background().runOne();
    members.invariants().check(replica);
  }

  private void openWatch(Replica replica) {
    watches.removeIf(SimulatedWatch::isOver);
    if (watches.size() < WATCHES_MAX) {
      SimulatedWatch watch =
          new SimulatedWatch(truth, coverage, requests.watchedRange(), requests.watchOptions());
      members.note(replica + " gets a " + watch);
      watches.add(watch);
      watch.open(replica);
    }
  }

  private void resumeWatch(Replica replica) {
    watches.stream()
        .filter(SimulatedWatch::isLost)
        .findFirst()
        .ifPresent(watch -> watch.resume(replica));
  }

  private Optional<SimulatedWatch> anyOpen() {
    List<SimulatedWatch> open = watches.stream().filter(SimulatedWatch::isOpen).toList();
    return open.isEmpty() ? Optional.empty() : Optional.of(open.get(random.nextInt(open.size())));
  }

  private void readPast(Replica replica) {
    members.invariants().checkPast(replica, requests.revision());
  }

  /** Recovers all members, elects a leader and applies the log. Then nothing may be missing. */
  private void recover() {
    members.note("recovery");
    members.reconnect();
    members.all().stream().filter(r -> !r.isUp()).forEach(members::start);
    if (!members.hasLeader()) {
      withAny(members::canLead, members::elect).run();
    }
    catchUp();
    for (Duration passed = Duration.ZERO;
        passed.compareTo(LONGER_THAN_ANY_LEASE) < 0 && !truth.leases().isEmpty();
        passed = passed.plusMinutes(1)) {
      members.passCommitting(Duration.ofMinutes(1));
      catchUp();
    }
    if (!truth.leases().isEmpty()) {
      throw new AssertionError("leases never expire: " + truth.leases());
    }
    while (watches.stream().anyMatch(SimulatedWatch::isLost)) {
      resumeWatch(members.all().get(random.nextInt(members.all().size())));
    }
    catchUp();
    members.all().forEach(this::readAll);
    watches.forEach(SimulatedWatch::checkComplete);
  }

  private void catchUp() {
    members.all().forEach(members::catchUp);
    members.throwIfFailed();
    watches.forEach(SimulatedWatch::throwIfFailed);
  }

  private void readAll(Replica replica) {
    for (long revision = 1; revision <= truth.revision() + 1; revision++) {
      members.invariants().checkPast(replica, revision);
    }
  }
}
