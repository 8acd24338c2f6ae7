package io.replistore.simulation;

import io.replistore.api.KeyRange;
import io.replistore.api.StoreLimits;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.Watcher;
import io.replistore.core.internal.common.threads.StateThreads;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.LocalMetrics;
import io.replistore.core.internal.engine.StoreEngine;
import io.replistore.core.internal.engine.request.KeyTtls;
import io.replistore.core.internal.engine.request.LessorAuthority;
import io.replistore.core.internal.engine.request.Proposer;
import io.replistore.core.internal.engine.request.Replication;
import io.replistore.core.internal.engine.state.LessorListener;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.frontend.StoreSettings;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.apply.StateMachine;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.Command.GrantedLease;
import io.replistore.core.internal.store.lease.CatchUp;
import io.replistore.core.internal.store.lease.EntryTime;
import io.replistore.core.internal.store.lease.Lessor;
import io.replistore.core.internal.store.lease.LessorOptions;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.mvcc.StoredLeases;
import io.replistore.core.time.ManualTicker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A member with the real state, watch hub and lessor, on a disk that survives crashes. */
final class Replica {
  /** The extension that each lease gets after a leader change. */
  static final Duration EXTENSION = Duration.ofSeconds(1);

  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final long CACHE_BYTES_MAX = 1 << 20;

  private final MemberId self;
  private final StoreLimits limits;
  private final LessorOptions lessorOptions;
  private final Group group;
  private final Sabotage sabotage;

  private Disk disk;
  private boolean up;

  /** The applied index at the last flush. The member must not restart below it. */
  private long durableIndex;

  // The volatile state, which a crash loses.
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
  private final Map<Long, EntryTime> times = new TreeMap<>();

  Replica(
      String name,
      StoreLimits limits,
      LessorOptions lessorOptions,
      Disk disk,
      Group group,
      Sabotage sabotage) {
    this.self = MemberId.of(name);
    this.limits = limits;
    this.lessorOptions = lessorOptions;
    this.disk = disk;
    this.group = group;
    this.sabotage = sabotage;
  }

  /** Starts the member from its disk. */
  void start(Duration now) {
    ticker = new ManualTicker();
    startedAt = now;
    dispatcher = new Tasks();
    background = new Tasks();
    lessor =
        new Lessor(sabotage.leaseTicker(ticker), new TermProposals(this, group, 0), lessorOptions);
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
    engine =
        new StoreEngine(
            state,
            new StoreSettings(
                limits,
                Duration.ofSeconds(1),
                SessionOptions.DEFAULT.ttl(),
                Optional.empty(),
                state.memory()),
            dependencies());
    delivered = machine.appliedIndex();
    promotedTerm = 0;
    up = true;
  }

  /** Serves reads locally; nothing is proposed through this path. */
  private StoreEngine.Dependencies dependencies() {
    Proposer unused =
        proposal -> CompletableFuture.failedFuture(new UnavailableException("unused"));
    return new StoreEngine.Dependencies(
        new Replication(
            unused,
            timeout -> CompletableFuture.completedFuture(null),
            this::authority,
            new SimulatedMember(self)),
        unused,
        unused,
        () -> new LocalMetrics(state, () -> 0),
        Runnable::run,
        Runnable::run,
        state::close,
        () -> false);
  }

  private LessorAuthority authority() {
    return new LessorAuthority(state, lessor, () -> new Term(promotedTerm), Runnable::run);
  }

  boolean isUp() {
    return up;
  }

  /** Crashes the member; {@code random} chooses what the disk keeps. */
  void crash(Random random) {
    Disk left = disk.afterCrash(random);
    end();
    disk = left;
  }

  /** Stops the member gracefully. */
  void stop() {
    noteDurable();
    end();
    disk = disk.afterClose();
  }

  /** Pending work runs first, because closing the state waits for it. */
  private void end() {
    up = false;
    proposed.clear();
    times.clear();
    lessor.close();
    background.runAll();
    engine.close();
  }

  /** Applies {@code slots}, the next log entries, in one batch. */
  List<Outcome> deliver(List<Slot> slots) {
    List<LogEntry> entries =
        slots.stream().filter(Slot::isCommand).map(s -> s.entry(isAwaited(s))).toList();
    List<Outcome> outcomes = entries.isEmpty() ? List.of() : machine.apply(entries);
    Slot last = slots.get(slots.size() - 1);
    delivered = last.index();
    for (int i = 0; i < Math.min(outcomes.size(), entries.size()); i++) {
      Optional.ofNullable(times.remove(entries.get(i).index())).ifPresent(EntryTime::onApplied);
      CompletableFuture<Outcome> waiting = proposed.remove(entries.get(i).index());
      if (waiting != null) {
        waiting.complete(outcomes.get(i));
      }
    }
    return outcomes;
  }

  /** Whether a caller on this member awaits the response. This differs between members. */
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

  /** Promotes its lessor. */
  void promote(long term) {
    promotedTerm = term;
    lessor.promote(
        action -> LessorListener.forEachTracked(state, action),
        EXTENSION,
        LessorListener.clockOf(state, term, Lessor.COMMIT_WAIT_MAX),
        new TermProposals(this, group, term));
  }

  /** The remaining TTL that it reports as the leader. */
  Duration remaining(LeaseId id) {
    return authority().timeToLive(id, false, TIMEOUT).join().remaining();
  }

  /** Demotes its lessor. */
  void demote() {
    promotedTerm = 0;
    lessor.demote();
    List<CompletableFuture<Outcome>> unknown = new ArrayList<>(proposed.values());
    proposed.clear();
    unknown.forEach(
        outcome -> outcome.completeExceptionally(new IndeterminateException("not leader")));
  }

  /** The term in which its lessor was promoted; zero if it is demoted. */
  long promotedTerm() {
    return promotedTerm;
  }

  /** Renews {@code id} on its lessor; {@code isReceived} is whether the response arrives. */
  void renew(LeaseId id, boolean isReceived) {
    Duration call = now();
    LeaseCodec.Entry requested = lease(id);
    authority()
        .keepAlive(id, TIMEOUT)
        .whenComplete((response, failure) -> {
          if (failure == null) {
            renewed(id, requested, call, isReceived);
          }
        });
  }

  private void renewed(
      LeaseId id, LeaseCodec.@Nullable Entry requested, Duration call, boolean isReceived) {
    LeaseCodec.Entry entry = lease(id);
    // A renewal that is a write applies to whichever lease has the ID by then.
    if (requested == null
        || entry == null
        || (entry.grantedIndex() != requested.grantedIndex() && !state.leases().hasClock())) {
      group.fail(new AssertionError(id + " was renewed when it was gone"));
    } else if (isReceived) {
      group.renewed(this, new GrantedLease(id, entry.grantedIndex()), entry.ttlMillis(), call);
    }
  }

  LeaseCodec.@Nullable Entry lease(LeaseId id) {
    return state.store().read(view -> StoredLeases.find(view, id));
  }

  Map<LeaseId, LeaseCodec.Entry> leases() {
    Map<LeaseId, LeaseCodec.Entry> leases = new TreeMap<>();
    try (ReadView view = state.store().read()) {
      StoredLeases.forEach(view.snapshot(), leases::put);
    }
    return leases;
  }

  Optional<CatchUp> catchUp(long term) {
    return lessor.entryClock().catchUp(term);
  }

  EntryTime timeOfEntry(long term, Command command) {
    return lessor.entryClock().timeOfEntry(term, KeyTtls.setsDeadlines(command));
  }

  /** The entry with {@code time} is appended at {@code index}. */
  OptionalLong onAppended(EntryTime time, long index) {
    time.onProposed();
    times.put(index, time);
    return time.nanos();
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

  /** Its clock, which all members share. */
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
