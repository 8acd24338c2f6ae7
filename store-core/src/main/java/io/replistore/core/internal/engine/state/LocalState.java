package io.replistore.core.internal.engine.state;

import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.Term;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.watch.Event;
import io.replistore.core.internal.common.duty.Duties;
import io.replistore.core.internal.common.duty.DutyKind;
import io.replistore.core.internal.common.health.CertificateMonitor;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.memory.MemoryBudget.Row;
import io.replistore.core.internal.common.threads.StateThreads;
import io.replistore.core.internal.common.time.RevisionAges;
import io.replistore.core.internal.frontend.LatencyRecorder;
import io.replistore.core.internal.store.apply.LeaseListener;
import io.replistore.core.internal.store.apply.MvccStateMachine;
import io.replistore.core.internal.store.apply.StateMachine;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.members.MemberTableHolder;
import io.replistore.core.internal.store.mvcc.CommitListener;
import io.replistore.core.internal.store.mvcc.Compactor;
import io.replistore.core.internal.store.mvcc.LeaseTable;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.mvcc.StateCopy;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.internal.store.watch.WatchHub;
import io.replistore.core.time.Ticker;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * The local part of a member: the data, the state machine that changes the data, and the watchers.
 * This class does not know how commands are replicated, nor when a read is linearizable.
 */
public final class LocalState implements AutoCloseable {
  private final MemberId self;
  private final StoreLimits limits;
  private final MemoryBudget memory;
  private final ResponseBudget responses;
  private final StateThreads threads;
  private final Host host;
  private final ServingState serving;
  private final MvccStore store;
  private final LeaseTable leases;
  private final LeaseMemory leaseMemory =
      new LeaseMemory(() -> leases().trackedCount(), MemoryBudget.leaseBytes());
  private final Compactor compactor;
  private final MvccStateMachine machine;
  private final WatchHub hub;
  private final RevisionGate gate;
  private final Ticker ticker;
  private final LatencyRecorder timings;
  private final Quota quota;
  private final QuotaAlarm quotaAlarm;
  private volatile boolean reclaimsHistory;
  private final StoredAges ages;
  private final MemberTableFlush tableFlush;
  private final List<Runnable> observers = new CopyOnWriteArrayList<>();
  private final CertificateMonitor certificates;
  private final AlarmSources alarmSources;
  private final Duties duties;
  private final AtomicBoolean hasEnded = new AtomicBoolean();

  /** Opens the state with the default memory budget, except for the size of the key cache. */
  public LocalState(
      MemberId self,
      StoreLimits limits,
      OrderedStorage storage,
      long cacheBytes,
      Ticker ticker,
      StateThreads threads,
      LeaseListener leaseListener) {
    this(
        self,
        limits,
        storage,
        MemoryBudget.onHeap().withCacheBytes(cacheBytes),
        ticker,
        threads,
        leaseListener,
        new StandaloneHost());
  }

  /**
   * Opens the state with the content of {@code storage}. The storage is closed with the state, or
   * immediately if this throws.
   */
  public LocalState(
      MemberId self,
      StoreLimits limits,
      OrderedStorage storage,
      MemoryBudget memory,
      Ticker ticker,
      StateThreads threads,
      LeaseListener leaseListener,
      Host host) {
    this.host = host;
    this.serving = new ServingState(host);
    this.self = self;
    this.limits = limits;
    this.memory = memory;
    this.quota = new Quota(limits.quotaBytes());
    this.quotaAlarm = new QuotaAlarm(quota);
    this.responses = new ResponseBudget(limits.responseBytesMax(), memory.bytes(Row.RESPONSES));
    this.ticker = ticker;
    this.timings = new LatencyRecorder(ticker);
    this.threads = threads;
    this.certificates = new CertificateMonitor(self, ticker, threads::callListener);
    this.duties =
        new Duties(self.name(), ticker, host.savedDuties(), host::saveDuties, threads.background());
    this.alarmSources = new AlarmSources(host, quotaAlarm, leaseMemory, certificates, duties);
    Commits commits = new Commits();
    this.store = openStore(storage, commits, memory.cacheBytes());
    try {
      this.hub =
          new WatchHub(
              new StoreEventHistory(store),
              threads.ofWatchers(),
              ticker,
              limits.watcherBacklogEventsMax(),
              limits.watchersMax(),
              memory.bytes(Row.WATCH_EVENTS) / 2);
      this.gate = new RevisionGate(store.revision(), ticker, limits.waitingReadsMax());
      commits.ready = true;
      this.leases = readLeases(store);
      this.compactor = new Compactor(store, threads.compaction());
      this.machine =
          new MvccStateMachine(
              self, store, leases, compactor, leaseListener, responses.changeBytesMax());
      this.ages =
          new StoredAges(store, ticker, threads.compaction(), duties.get(DutyKind.REVISION_AGES));
      this.tableFlush = new MemberTableFlush(store, ticker, threads.compaction());
      Runnable _ = machine.members().addListener(table -> tableFlush.schedule());
      compactor.start();
    } catch (RuntimeException | Error e) {
      store.close();
      throw e;
    }
  }

  private static MvccStore openStore(
      OrderedStorage storage, CommitListener listener, long cacheBytesMax) {
    try {
      return new MvccStore(storage, listener, cacheBytesMax);
    } catch (RuntimeException | Error e) {
      storage.close();
      throw e;
    }
  }

  private static LeaseTable readLeases(MvccStore store) {
    try (ReadView view = store.read()) {
      return new LeaseTable(view);
    }
  }

  /** Notifies the watchers, and the reads that wait for a revision, of each commit. */
  private final class Commits implements CommitListener {
    /** Whether the watchers exist: they come after the store, but before the first commit. */
    private boolean ready;

    @Override
    public boolean wantsEvents() {
      return ready && hub.wantsEvents();
    }

    @Override
    public boolean wantsPrevious() {
      return ready && hub.wantsPrevious();
    }

    @Override
    public void onCommit(long revision, List<Event> events) {
      hub.onCommit(revision, events);
      onRevision(revision);
    }

    @Override
    public long eventBytesMax() {
      return memory.bytes(Row.COMMIT_EVENTS);
    }

    @Override
    public void onLargeCommit(long revision) {
      hub.onLargeCommit(revision);
      onRevision(revision);
    }

    @Override
    public void onJump(long revision) {
      hub.onEmptyJump(revision);
      onRevision(revision);
    }

    @Override
    public void onReset(long revision) {
      hub.onReset();
      onRevision(revision);
    }

    private void onRevision(long revision) {
      gate.reached(revision);
      ages().record(revision);
      observers.forEach(Runnable::run);
    }

    @Override
    public void onFailure(StoreException cause) {
      fail(cause);
    }
  }

  /** The member whose state this is. */
  public MemberId self() {
    return self;
  }

  public StoreLimits limits() {
    return limits;
  }

  public MemoryBudget memory() {
    return memory;
  }

  public Host host() {
    return host;
  }

  public Quota quota() {
    return quota;
  }

  /** Whether the history is compacted before filling the quota. */
  public boolean reclaimsHistory() {
    return reclaimsHistory;
  }

  public void onReclaimingHistory() {
    reclaimsHistory = true;
  }

  /** Whether the store has exceeded its quota, and has not shrunk enough since. */
  public boolean isFull() {
    return quotaAlarm.update(store.meta());
  }

  /** How old the revisions are. */
  public RevisionAges ages() {
    return ages.ages();
  }

  /**
   * Runs {@code observer} now, and on the apply thread after each commit. The observer must not
   * block.
   */
  public void observe(Runnable observer) {
    observers.add(observer);
    observer.run();
  }

  /** The memory budget for responses. */
  public ResponseBudget responses() {
    return responses;
  }

  /** The data. */
  public MvccStore store() {
    return store;
  }

  /** The leases that exist. */
  public LeaseTable leases() {
    return leases;
  }

  public LeaseMemory leaseMemory() {
    return leaseMemory;
  }

  /** The cluster's members. */
  public MemberTableHolder members() {
    return machine.members();
  }

  /**
   * What this member reports about itself.
   *
   * @param committedIndex the last log entry that this member knows to be committed
   * @param appliedIndex the last entry that this member has applied; not all entries change the
   *     data
   */
  public MemberReport report(Role role, Term term, long committedIndex, long appliedIndex) {
    StoreMeta meta = store.meta();
    return new MemberReport(
        role,
        term,
        committedIndex,
        appliedIndex,
        Revision.of(meta.revision()),
        meta.size().liveBytes(),
        storageBytes(),
        alarms(meta),
        Optional.ofNullable(serving.now().failure()).map(StoreException::describe));
  }

  /** The alarms that are raised. */
  public Set<Alarm> alarms() {
    return alarms(store.meta());
  }

  public Set<Alarm> alarms(StoreMeta meta) {
    return alarmSources.raised(meta);
  }

  /** Where background work reports its progress. */
  public Duties duties() {
    return duties;
  }

  /** Where other components register the conditions of their alarms. */
  public AlarmSources alarmSources() {
    return alarmSources;
  }

  /** The approximate storage size in bytes; empty if the storage has failed or is being closed. */
  public OptionalLong storageBytes() {
    try {
      return OptionalLong.of(store.storageBytes());
    } catch (StoreException e) {
      return OptionalLong.empty();
    }
  }

  public Compactor compactor() {
    return compactor;
  }

  public StateMachine machine() {
    return machine;
  }

  /** The watchers. */
  public WatchHub hub() {
    return hub;
  }

  /** Where reads wait for a revision. */
  public RevisionGate gate() {
    return gate;
  }

  /** Watches the expiry of this member's certificates. */
  public CertificateMonitor certificates() {
    return certificates;
  }

  public Ticker ticker() {
    return ticker;
  }

  /** Records request latencies. */
  public LatencyRecorder timings() {
    return timings;
  }

  public StateThreads threads() {
    return threads;
  }

  /** Whether requests are served. */
  public ServingState serving() {
    return serving;
  }

  /** Throws if the reader of {@code copy} must stop because its data is going away. */
  public void checkReadable(StateCopy copy) {
    // A close or a repair stops serving before recalling the copy. Reading in the opposite order
    // ensures that neither is mistaken for a snapshot.
    boolean isRecalled = copy.isRecalled().getAsBoolean();
    serving.check();
    serving.checkReadable(copy.meta().revision());
    if (isRecalled) {
      throw new UnavailableException(
          "the read was aborted because this member installed a snapshot from the leader; retry");
    }
  }

  public <T> T read(Function<ReadView, T> reader) {
    return serving.read(store, reader);
  }

  /** Reports a failure of this member. Only the first failure counts. */
  public void fail(StoreException cause) {
    host.onFailure(this, cause);
  }

  /** The host has stopped serving: ends the watchers and the waiting reads. Idempotent. */
  public void onStopped() {
    StoreException cause = Objects.requireNonNull(serving.now().cause());
    hub.fail(cause);
    gate.fail(cause);
  }

  /** The host has suspended serving: holds the watchers until {@link #resume}. */
  public void onSuspended() {
    hub.invalidate();
  }

  /** Closes the storage, then continues on {@code opened}. Apply must have stopped. */
  public void restartOn(Supplier<OrderedStorage> opened) {
    // While the files are moved, status and metrics must still find a storage.
    machine.reloadAfter(() -> store.replaceStorage(new InMemoryStorage()));
    OrderedStorage next = opened.get();
    machine.reloadAfter(() -> store.replaceStorage(next));
    hub.rewind();
    gate.reached(store.revision());
  }

  /**
   * Releases the watchers once the member has caught up.
   *
   * @param serveFrom makes the host serve from a revision; false if the member has failed meanwhile
   * @return the result of {@code serveFrom}
   */
  public boolean resume(LongPredicate serveFrom) {
    long revision = store.revision();
    ages().limitTo(revision);
    return hub.releaseHeld(!serving.now().isRepairing(), () -> serveFrom.test(revision));
  }

  /**
   * Ends the watchers, makes the applied changes durable, and closes the storage. No command may be
   * applied any more.
   */
  @Override
  public void close() {
    compactor.stop();
    endServing();
    try {
      duties.save();
      ages.save();
      machine.flush();
    } finally {
      store.close();
    }
  }

  /** Closes the state as a crash would: changes that were not flushed are lost. */
  public void abandon() {
    compactor.stop();
    endServing();
    store.close();
  }

  /** The part of closing that needs no disk. Waits for the listeners of watchers. Idempotent. */
  public void endServing() {
    if (hasEnded.getAndSet(true)) {
      return;
    }
    host.onClosed();
    gate.fail(new StoreClosedException());
    ages.stop();
    tableFlush.stop();
    certificates.close();
    hub.close();
  }
}
