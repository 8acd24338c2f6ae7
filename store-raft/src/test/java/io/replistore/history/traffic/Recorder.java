package io.replistore.history.traffic;

import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Result;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.CompactResult;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.lease.Lease;
import io.replistore.api.watch.WatchOptions;
import io.replistore.history.History;
import io.replistore.history.History.Disturbance;
import io.replistore.history.History.End;
import io.replistore.history.History.Origin;
import io.replistore.history.LockHistory;
import io.replistore.history.LockHistory.Holding;
import io.replistore.history.LockHistory.Proclamation;
import io.replistore.history.LockHistory.Sighting;
import io.replistore.history.LockHistory.Stay;
import io.replistore.history.Operation;
import io.replistore.history.Operation.Incarnation;
import io.replistore.history.Outcome;
import io.replistore.history.Outcome.Reason;
import io.replistore.history.Request;
import io.replistore.history.WatchRecord;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Records a history with a single clock. Thread-safe. */
public final class Recorder {
  private static final Outcome KILLED =
      new Outcome.Unknown(Optional.empty(), "the client was killed during the request");

  private final LongSupplier clock;
  private final long began;
  private volatile Origin origin = Origin.EMPTY;
  private final AtomicLong ids = new AtomicLong();
  private final AtomicLong newestRevision = new AtomicLong(1);
  private final AtomicInteger responded = new AtomicInteger();
  private final Collection<Operation> operations = new ConcurrentLinkedQueue<>();
  private final Queue<Function<Outcome, Operation>> unfinished = new ConcurrentLinkedQueue<>();
  private final Collection<OpenWatch> watches = new ConcurrentLinkedQueue<>();
  private final Collection<Disturbance> disturbances = new ConcurrentLinkedQueue<>();
  private final Collection<End> ends = new ConcurrentLinkedQueue<>();
  private final Map<String, Holding> holdings = Collections.synchronizedMap(new LinkedHashMap<>());
  private final Collection<Stay> stays = new ConcurrentLinkedQueue<>();
  private final Collection<Sighting> sightings = new ConcurrentLinkedQueue<>();
  private final Collection<Proclamation> proclamations = new ConcurrentLinkedQueue<>();
  private final Collection<String> surprises = new ConcurrentLinkedQueue<>();

  /** Uses this JVM's monotonic clock. */
  public Recorder() {
    this(strictlyIncreasing());
  }

  /** The checks order events by their times, but a simulated clock stalls while a thread runs. */
  private static LongSupplier strictlyIncreasing() {
    AtomicLong last = new AtomicLong(System.nanoTime());
    return () -> last.updateAndGet(previous -> Math.max(previous + 1, System.nanoTime()));
  }

  /** {@code clock} counts nanoseconds, and is the same for all clients. */
  public Recorder(LongSupplier clock) {
    this.clock = clock;
    began = clock.getAsLong();
  }

  /** Sets the origin to {@code entries}, the state of a store that is compacted at {@code at}. */
  public void beginAt(Endpoint endpoint, Header at, List<KeyValue> entries) {
    origin = new Origin(at.revision().value(), entries);
    newestRevision.set(origin.revision());
    begin(endpoint, new Request.Compact(at.revision(), false), new CompactResult(at));
  }

  /**
   * Sets the origin to the state of a restored store that was opened after this recorder was
   * created. It counts as compacted at its revision, and the TTLs of its leases have restarted.
   */
  public void beginWith(StoreEndpoint restored) {
    RangeResult all = restored.store().kv().range(KeyRange.all());
    beginAt(restored, all.header(), all.keyValues());

    all.keyValues().stream()
        .map(KeyValue::lease)
        .filter(lease -> !lease.isNone())
        .distinct()
        .map(restored.store().leases()::timeToLive)
        .forEach(lease ->
            begin(
                restored,
                new Request.Grant(lease.granted()),
                new Lease(lease.header(), lease.id(), lease.granted())));
  }

  private void begin(Endpoint restored, Request request, Result result) {
    operations.add(
        new Operation(
            ids.incrementAndGet(),
            "restore",
            "restore",
            restored.incarnation(),
            request,
            0,
            now(),
            new Outcome.Ok(result)));
  }

  Origin origin() {
    return origin;
  }

  /** Nanoseconds since the start of the run. */
  public long now() {
    return clock.getAsLong() - began;
  }

  /** The newest revision that any client has seen. */
  public long newestRevision() {
    return newestRevision.get();
  }

  /** The number of successful operations. */
  public int responded() {
    return responded.get();
  }

  /** Whether a lock was held. */
  public boolean hasHoldings() {
    return !holdings.isEmpty();
  }

  /** Sends a request to a member, and records the outcome. */
  public Operation query(
      String client, String workload, Endpoint endpoint, Request request, Duration timeout) {
    return note(
        client,
        workload,
        endpoint.incarnation(),
        () -> endpoint.execute(request, timeout),
        () -> request);
  }

  /**
   * Runs an action that calls a member, and records the outcome.
   *
   * @param request the equivalent request, which is known once the action has ended
   */
  Operation note(
      String client,
      String workload,
      Incarnation incarnation,
      Supplier<Result> action,
      Supplier<Request> request) {
    long call = now();
    Function<Outcome, Operation> completion =
        outcome -> {
          long returned = outcome instanceof Outcome.Unknown ? Operation.NEVER : now();
          long id = ids.incrementAndGet();
          return new Operation(
              id, client, workload, incarnation, request.get(), call, returned, outcome);
        };
    unfinished.add(completion);
    Operation operation = completion.apply(outcome(client, action, request));
    unfinished.remove(completion);
    operations.add(operation);
    if (operation.isOk()) {
      responded.incrementAndGet();
    }
    return operation;
  }

  private Outcome outcome(String client, Supplier<Result> action, Supplier<Request> request) {
    try {
      Result result = action.get();
      newestRevision.accumulateAndGet(result.revision().value(), Math::max);
      return new Outcome.Ok(result);
    } catch (IndeterminateException e) {
      return new Outcome.Unknown(e.appliedAt(), e.toString());
    } catch (StoreException e) {
      return new Outcome.Rejected(reason(e), e.toString());
    } catch (RuntimeException e) {
      surprise(client + " requested " + request.get(), e);
      return new Outcome.Unknown(Optional.empty(), e.toString());
    }
  }

  private static Reason reason(StoreException e) {
    if (e instanceof CompactedException) {
      return Reason.COMPACTED;
    }
    if (e instanceof FutureRevisionException) {
      return Reason.FUTURE;
    }
    return e instanceof LeaseNotFoundException ? Reason.LEASE_NOT_FOUND : Reason.OTHER;
  }

  /** Opens a watch, and records its signals. */
  public OpenWatch watch(Endpoint endpoint, KeyRange range, WatchOptions options) {
    OpenWatch watch =
        new OpenWatch("w" + ids.incrementAndGet(), endpoint, range, options, this::now);
    watches.add(watch);
    watch.register();
    return watch;
  }

  /** Resumes the watch {@code before} where it stopped. */
  public OpenWatch resume(Endpoint endpoint, WatchRecord before) {
    return watch(endpoint, before.range(), before.options().from(before.next()));
  }

  /** Marks the watches of a member as ended because it is down. */
  public void lost(Endpoint endpoint) {
    watches.stream().filter(watch -> watch.endpoint() == endpoint).forEach(OpenWatch::lost);
  }

  /** Injects a fault, and records its duration. */
  public void disturb(String what, Runnable action) {
    long from = now();
    try {
      action.run();
    } finally {
      disturbances.add(new Disturbance(what, from, now()));
    }
  }

  /** Records an unexpected error. */
  public void surprise(String what, Throwable thrown) {
    java.io.StringWriter trace = new java.io.StringWriter();
    thrown.printStackTrace(new java.io.PrintWriter(trace));
    surprises.add(what + ": " + trace);
  }

  /** Records or extends a holding. A client calls this as it goes, because it may be killed. */
  void holding(Holding holding) {
    holdings.put(holding.client() + "@" + holding.from(), holding);
  }

  void stay(Stay stay) {
    stays.add(stay);
  }

  void sighting(Sighting sighting) {
    sightings.add(sighting);
  }

  void proclamation(Proclamation proclamation) {
    proclamations.add(proclamation);
  }

  /** Records the state of the members. */
  public void end(End end) {
    ends.add(end);
  }

  /** The watches that have not ended. */
  public List<OpenWatch> openWatches() {
    return watches.stream().filter(OpenWatch::isRegistered).filter(w -> !w.isEnded()).toList();
  }

  /** All that was recorded, once clients have stopped. */
  public History history() {
    while (!unfinished.isEmpty()) {
      operations.add(unfinished.remove().apply(KILLED));
    }
    return new History(
        origin,
        List.copyOf(operations),
        watches.stream().filter(OpenWatch::isRegistered).map(OpenWatch::record).toList(),
        List.copyOf(disturbances),
        List.copyOf(ends),
        List.copyOf(surprises),
        new LockHistory(
            List.copyOf(holdings.values()),
            List.copyOf(stays),
            List.copyOf(sightings),
            List.copyOf(proclamations)));
  }
}
