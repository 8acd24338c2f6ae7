package io.replistore.simulation;

import io.replistore.api.KeyRange;
import io.replistore.api.StoreLimits;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.Watcher;
import io.replistore.core.apply.LogEntry;
import io.replistore.core.apply.StateMachine;
import io.replistore.core.codec.LeaseCodec;
import io.replistore.core.command.Command.GrantedLease;
import io.replistore.core.command.Outcome;
import io.replistore.core.engine.LocalMetrics;
import io.replistore.core.engine.StoreEngine;
import io.replistore.core.engine.request.LessorAuthority;
import io.replistore.core.engine.state.LessorListener;
import io.replistore.core.engine.state.LocalState;
import io.replistore.core.engine.state.StateThreads;
import io.replistore.core.lease.Lessor;
import io.replistore.core.lease.LessorOptions;
import io.replistore.core.time.ManualTicker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A member: the real state, watchers and clock of leases, over a disk that outlives it. */
final class Replica {
  /** What each lease has more after a change of leader. */
  static final Duration EXTENSION = Duration.ofSeconds(1);

  private static final long CACHE_BYTES_MAX = 1 << 20;

  private final MemberId self;
  private final StoreLimits limits;
  private final Group group;
  private final Sabotage sabotage;

  private Disk disk;
  private boolean up;

  /** What it had applied when it was last flushed; it must not come back before that. */
  private long durableIndex;

  // What is gone with a crash.
  private ManualTicker ticker;
  private Duration startedAt;
  private Tasks dispatcher;
  private Tasks background;
  private Lessor lessor;
  private LocalState state;
  private StateMachine machine;
  private StoreEngine engine;
  private long delivered;
  private long promotedTerm;
  private final TreeMap<Long, CompletableFuture<Outcome>> proposed = new TreeMap<>();

  Replica(String name, StoreLimits limits, Disk disk, Group group, Sabotage sabotage) {
    this.self = MemberId.of(name);
    this.limits = limits;
    this.disk = disk;
    this.group = group;
    this.sabotage = sabotage;
  }

  /** Starts it, on what its disk holds. */
  void start(Duration now) {
    ticker = new ManualTicker();
    startedAt = now;
    dispatcher = new Tasks();
    background = new Tasks();
    lessor =
        new Lessor(
            sabotage.leaseTicker(ticker), new TermProposals(this, group, 0), LessorOptions.DEFAULT);
    state =
        new LocalState(
            self,
            limits,
            new SabotagedStorage(disk.open(), sabotage),
            CACHE_BYTES_MAX,
            ticker,
            new StateThreads(dispatcher, background),
            sabotage.leaseListener(new LessorListener(lessor)));
    machine = sabotage.onStart(state.machine());
    engine = new StoreEngine(state, seams());
    delivered = machine.appliedIndex();
    promotedTerm = 0;
    up = true;
  }

  /** Reads are answered from here and now; nothing is proposed by this way. */
  private StoreEngine.Seams seams() {
    return new StoreEngine.Seams(
        (command, timeout) -> CompletableFuture.failedFuture(new UnavailableException("unused")),
        timeout -> CompletableFuture.completedFuture(null),
        new LessorAuthority(state, lessor, () -> new Term(promotedTerm)),
        new SimulatedMember(self),
        new LocalMetrics(state, () -> 0),
        Runnable::run,
        Runnable::run,
        Duration.ofSeconds(1),
        Duration.ofSeconds(15),
        state::close,
        () -> false);
  }

  boolean isUp() {
    return up;
  }

  /** Ends it; {@code random} says what of it the disk keeps. */
  void crash(Random random) {
    Disk left = disk.afterCrash(random);
    end();
    disk = left;
  }

  /** Ends it in good order. */
  void stop() {
    noteDurable();
    end();
    disk = disk.afterClose();
  }

  /** The work in hand is done first, as whoever closes the state waits for it. */
  private void end() {
    up = false;
    proposed.clear();
    lessor.close();
    background.runAll();
    engine.close();
  }

  /** Applies {@code slots}, the next ones of the log, in one batch. */
  List<Outcome> deliver(List<Slot> slots) {
    List<LogEntry> entries =
        slots.stream().filter(Slot::isCommand).map(s -> s.entry(isAwaited(s))).toList();
    List<Outcome> outcomes = entries.isEmpty() ? List.of() : machine.apply(entries);
    Slot last = slots.get(slots.size() - 1);
    delivered = last.index();
    for (int i = 0; i < Math.min(outcomes.size(), entries.size()); i++) {
      CompletableFuture<Outcome> waiting = proposed.remove(entries.get(i).index());
      if (waiting != null) {
        waiting.complete(outcomes.get(i));
      }
    }
    return outcomes;
  }

  /** Whether somebody at this member waits for the answer; not the same at every member. */
  boolean isAwaited(Slot slot) {
    return (slot.index() + self.hashCode()) % 3 != 0;
  }

  /** The index up to which the log has been delivered. */
  long delivered() {
    return delivered;
  }

  void flush() {
    machine.flush();
    noteDurable();
  }

  private void noteDurable() {
    durableIndex = state.store().meta().appliedIndex();
  }

  long durableIndex() {
    return durableIndex;
  }

  void saveSnapshot(Slot last, Path directory) {
    skipTo(last);
    machine.saveSnapshot(directory);
    flush();
  }

  void loadSnapshot(Slot last, Path directory) {
    background.runAll(); // loading waits for it
    machine.loadSnapshot(directory);
    skipTo(last);
    delivered = last.index();
    noteDurable();
  }

  private void skipTo(Slot last) {
    if (machine.appliedIndex() < last.index()) {
      machine.skip(last.index(), last.term());
    }
  }

  /** Puts it in charge of the leases. */
  void promote(long term) {
    promotedTerm = term;
    lessor.promote(
        LessorListener.leaseStates(state), EXTENSION, new TermProposals(this, group, term));
  }

  /** Takes it out of charge. */
  void demote() {
    promotedTerm = 0;
    lessor.demote();
    List<CompletableFuture<Outcome>> unknown = new ArrayList<>(proposed.values());
    proposed.clear();
    unknown.forEach(
        outcome -> outcome.completeExceptionally(new IndeterminateException("not leader")));
  }

  /** The term in which it is in charge of the leases; zero if it is not. */
  long promotedTerm() {
    return promotedTerm;
  }

  /** Asks its clock of leases to renew {@code id}; {@code isReceived} if the answer arrives. */
  void renew(LeaseId id, boolean isReceived) {
    Duration call = now();
    LeaseCodec.Entry requested = state.leases().get(id);
    lessor
        .renew(id)
        .whenComplete(
            (ttl, failure) -> {
              if (failure == null) {
                renewed(id, requested, call, isReceived);
              }
            });
  }

  private void renewed(
      LeaseId id, LeaseCodec.@Nullable Entry requested, Duration call, boolean isReceived) {
    LeaseCodec.Entry entry = state.leases().get(id);
    if (requested == null || entry == null || entry.grantedIndex() != requested.grantedIndex()) {
      group.fail(new AssertionError(id + " was renewed when it was gone"));
    } else if (isReceived) {
      group.renewed(new GrantedLease(id, entry.grantedIndex()), entry.ttlMillis(), call);
    }
  }

  /** A proposal for {@code index} of the log waits to be applied. */
  CompletableFuture<Outcome> awaitApplied(long index) {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    proposed.put(index, outcome);
    return outcome;
  }

  Watcher watch(KeyRange range, WatchOptions options, WatchListener listener) {
    return engine.watch().watch(range, o -> options, sabotage.watchListener(listener));
  }

  void advance(Duration duration) {
    ticker.advance(duration);
  }

  /** Its time, which is that of all. */
  Duration now() {
    return startedAt.plusNanos(ticker.nanos());
  }

  Tasks dispatcher() {
    return dispatcher;
  }

  Tasks background() {
    return background;
  }

  LocalState state() {
    return state;
  }

  StoreEngine engine() {
    return engine;
  }

  Lessor lessor() {
    return lessor;
  }

  long appliedIndex() {
    return machine.appliedIndex();
  }

  long revision() {
    return state.store().revision();
  }

  long compactRevision() {
    return state.store().meta().compactRevision();
  }

  boolean isBoundToTerm() {
    return sabotage.isBoundToTerm();
  }

  @Override
  public String toString() {
    return self.name();
  }
}
