package io.replistore.simulation;

import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.Command.GrantedLease;
import io.replistore.core.internal.store.lease.Lessor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The members, their log and the leader. Every event is checked immediately. */
final class Members implements Group {
  /** One in this many proposals, and one in this many responses, is lost. */
  private static final int LOSS = 20;

  private final Random random;
  private final Path directory;
  private final Coverage coverage;
  private final Truth truth;
  private final Invariants invariants;
  private final LeaseTimes leaseTimes = new LeaseTimes();
  private final List<Replica> replicas = new ArrayList<>();
  private final Set<Replica> partitioned = new HashSet<>();
  private final Log log = new Log();
  private final Trace trace = new Trace();
  private final List<AssertionError> failures = new ArrayList<>();
  private int snapshotCount;
  private long term;
  private long acknowledgedIndex;
  private @Nullable Replica leader;
  private Duration now = Duration.ZERO;

  Members(Random random, Path directory, Truth truth, Coverage coverage) {
    this.random = random;
    this.directory = directory;
    this.truth = truth;
    this.invariants = new Invariants(truth);
    this.coverage = coverage;
  }

  void add(Replica replica) {
    replicas.add(replica);
  }

  List<Replica> all() {
    return replicas;
  }

  Invariants invariants() {
    return invariants;
  }

  Trace trace() {
    return trace;
  }

  void note(String what) {
    trace.note(now, what);
  }

  private Slot append(@Nullable Command command, OptionalLong timeNanos) {
    Slot slot = log.append(term, command, timeNanos);
    truth.append(slot);
    note("append " + slot);
    return slot;
  }

  private Slot append(Replica from, long in, Command command) {
    from.catchUp(in)
        .ifPresent(catchUp -> {
          append(catchUp.command(), from.onAppended(catchUp.time(), log.size() + 1));
          coverage.count("clock caught up");
        });
    return append(command, from.onAppended(from.timeOfEntry(in, command), log.size() + 1));
  }

  /** An application sends a request. Whether it receives the response does not matter. */
  void request(Command command) {
    Slot slot = append(leader, term, command);
    if (command instanceof Command.LeaseGrant grant) {
      GrantedLease lease = new GrantedLease(grant.id(), slot.index());
      if (truth.exists(lease)) {
        leaseTimes.granted(lease, grant.ttlMillis(), now);
      }
    }
  }

  @Override
  public CompletableFuture<Outcome> propose(Replica from, long in, Command command) {
    boolean rejected = from != leader || in != term;
    if (rejected && from.isBoundToTerm()) {
      coverage.count("deposed leader rejected");
      return CompletableFuture.failedFuture(new UnavailableException("not leader"));
    }
    if (random.nextInt(LOSS) == 0) {
      return new CompletableFuture<>(); // the proposal is lost
    }
    List<GrantedLease> before = truth.leases();
    Slot slot = append(from, in, command);
    List<GrantedLease> expired =
        command instanceof Command.LeaseExpire expire
            ? expire.leases()
            : before.stream().filter(lease -> !truth.exists(lease)).toList();
    if (!expired.isEmpty()) {
      checkLater(() -> leaseTimes.expired(expired, from.now()));
      coverage.count(
          command instanceof Command.LeaseTick ? "lease expired by a tick" : "lease expired");
    } else if (command instanceof Command.LeaseRenew renew) {
      coverage.count(renew.mayTrack() ? "lease unscheduled" : "lease rescheduled");
    } else if (command instanceof Command.LeaseCheckpoint checkpoint) {
      boolean reset = checkpoint.entries().stream().anyMatch(e -> e.remainingMillis() == 0);
      coverage.count(reset ? "lease checkpoint taken back" : "lease checkpoint");
    }
    boolean responseLost = random.nextInt(LOSS) == 0;
    return responseLost ? new CompletableFuture<>() : from.awaitApplied(slot.index());
  }

  boolean hasMoreFor(Replica replica) {
    return isConnected(replica)
        && replica.delivered() < log.size()
        && log.reachesBackTo(replica.delivered());
  }

  /** Makes {@code replica} apply the next entries in one batch. */
  void deliver(Replica replica, int sizeMax) {
    List<Slot> slots = log.after(replica.delivered(), sizeMax);
    note(replica + " applies " + slots.size() + " after " + replica.delivered());
    List<Outcome> outcomes = replica.deliver(slots);
    invariants.checkOutcomes(replica, slots.stream().filter(Slot::isCommand).toList(), outcomes);
    invariants.check(replica);
    for (Slot slot : slots) {
      if (!slot.isCommand()) {
        learnOfTerm(replica, slot.term());
      } else if (replica == leader && slot.index() > acknowledgedIndex) {
        acknowledge(slot);
      }
    }
  }

  /** The first leader that applies an entry responds to its request. */
  private void acknowledge(Slot slot) {
    acknowledgedIndex = slot.index();
    if (slot.command() instanceof Command.LeaseGrant grant) {
      GrantedLease lease = new GrantedLease(grant.id(), slot.index());
      if (truth.exists(lease)) {
        leaseTimes.acknowledged(lease, grant.ttlMillis(), now);
      }
    }
  }

  /** Partitions {@code replica}. If it was the leader, it loses leadership without knowing. */
  void partitioned(Replica replica) {
    note(replica + " is partitioned");
    partitioned.add(replica);
    leader = leader == replica ? null : leader;
  }

  void reconnect() {
    partitioned.clear();
  }

  private boolean isConnected(Replica replica) {
    return replica.isUp() && !partitioned.contains(replica);
  }

  boolean hasLeader() {
    return leader != null;
  }

  boolean canLead(Replica replica) {
    return isConnected(replica) && log.reachesBackTo(replica.delivered());
  }

  void elect(Replica replica) {
    term++;
    leader = replica;
    note(replica + " leads in term " + term);
    append(null, OptionalLong.empty());
  }

  /** The leader applies the whole log, and so learns that it is the leader. */
  void promoteSoon() {
    if (leader != null && leader.promotedTerm() != term) {
      deliver(leader, Integer.MAX_VALUE);
    }
  }

  /** A member has reached the first entry of a term. */
  private void learnOfTerm(Replica replica, long begun) {
    if (replica == leader && begun == term) {
      replica.promote(term);

      coverage.count("promoted");
      invariants.checkPromoted(replica);
      leaseTimes.checkPromoted(replica);
    } else if (replica.promotedTerm() != 0 && replica.promotedTerm() < begun) {
      replica.demote();
    }
  }

  /** A deposed leader learns of it, or the current leader steps down. */
  void demote(Replica replica) {
    note(replica + " stops leading term " + replica.promotedTerm());
    leader = replica == leader ? null : leader;
    replica.demote();
  }

  /** The holder of lease {@code id}, if any, sends a renewal to the leader. */
  void renew(LeaseId id) {
    if (leader != null && leader.promotedTerm() == term) {
      note(leader + " renews " + id);
      leader.renew(id, random.nextInt(LOSS) != 0);
    }
  }

  @Override
  public void renewed(Replica by, GrantedLease lease, long ttlMillis, Duration call) {
    coverage.count("lease renewed");
    checkLater(() -> leaseTimes.renewed(lease, ttlMillis, call));
    if (by == leader && by.promotedTerm() == term) {
      checkLater(() -> leaseTimes.acknowledged(lease, ttlMillis, now));
    }
  }

  private void checkLater(Runnable check) {
    try {
      check.run();
    } catch (AssertionError e) {
      fail(e);
    }
  }

  @Override
  public void fail(AssertionError failure) {
    failures.add(failure);
  }

  void throwIfFailed() {
    if (!failures.isEmpty()) {
      throw failures.get(0);
    }
  }

  void pass(Duration duration) {
    note(duration + " pass");
    replicas.stream().filter(Replica::isUp).forEach(r -> r.advance(duration));
    now = now.plus(duration);
  }

  /** Time passes while the leader applies each entry soon enough for its clock to keep running. */
  void passCommitting(Duration duration) {
    for (long steps = duration.dividedBy(Lessor.COMMIT_WAIT_MAX); steps > 0; steps--) {
      if (leader != null && hasMoreFor(leader)) {
        deliver(leader, Integer.MAX_VALUE);
      }
      pass(Lessor.COMMIT_WAIT_MAX);
    }
  }

  void flush(Replica replica) {
    replica.flush();
    note(replica + " is flushed up to " + replica.durableIndex());
  }

  void crash(Replica replica) {
    note(replica + " crashes");
    leader = leader == replica ? null : leader;
    replica.crash(random);
    coverage.count("crashed");
  }

  void stop(Replica replica) {
    note(replica + " stops");
    leader = leader == replica ? null : leader;
    replica.stop();
  }

  void start(Replica replica) {
    replica.start(now);
    note(replica + " starts at " + replica.appliedIndex());
    if (replica.appliedIndex() < replica.durableIndex()) {
      throw new AssertionError(replica + " is back before " + replica.durableIndex());
    }
    if (replica.delivered() < log.size()) {
      coverage.count("replayed");
    }
    invariants.check(replica);
  }

  void saveSnapshot(Replica replica) {
    Slot last = log.at(replica.delivered());
    Path to = directory.resolve("snapshot-" + snapshotCount++);
    note(replica + " saves a snapshot at " + last.index());
    replica.saveSnapshot(last, to);
    log.take(new Log.Snapshot(last, to));
    // A leader retains the entries that it has not applied yet.
    boolean kept = leader != null && leader.delivered() < log.snapshot().last().index();
    if (!kept && random.nextBoolean()) {
      log.truncate();
    }
  }

  boolean canLoad(Replica replica) {
    Log.Snapshot snapshot = log.snapshot();
    return isConnected(replica)
        && replica != leader
        && snapshot != null
        && replica.delivered() < snapshot.last().index();
  }

  void loadSnapshot(Replica replica) {
    Log.Snapshot snapshot = log.snapshot();
    note(replica + " loads the snapshot at " + snapshot.last().index());
    if (replica.promotedTerm() != 0) {
      replica.demote();
    }
    replica.loadSnapshot(snapshot.last(), snapshot.directory());
    coverage.count("snapshot loaded");
    invariants.check(replica);
  }

  /** Runs all pending work of {@code replica}. */
  void catchUp(Replica replica) {
    if (!log.reachesBackTo(replica.delivered())) {
      loadSnapshot(replica);
    }
    while (hasMoreFor(replica)) {
      deliver(replica, 1 + random.nextInt(64));
    }
    replica.dispatcher().runAll();
    replica.background().runAll();
    invariants.check(replica);
  }
}
