package io.replistore.history.traffic;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.history.WatchRecord;
import io.replistore.history.WatchRecord.Delivery;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;

/** A watch whose signals are noted down. */
public final class OpenWatch {
  private final String id;
  private final Endpoint endpoint;
  private final KeyRange range;
  private final WatchOptions options;
  private final LongSupplier clock;
  private final Queue<Delivery> deliveries = new ConcurrentLinkedQueue<>();

  private long before;
  private long after;
  private volatile Endpoint.Watching watching;
  private volatile long covered;
  private volatile boolean ended;
  private volatile Optional<Revision> compacted = Optional.empty();

  OpenWatch(
      String id, Endpoint endpoint, KeyRange range, WatchOptions options, LongSupplier clock) {
    this.id = id;
    this.endpoint = endpoint;
    this.range = range;
    this.options = options;
    this.clock = clock;
  }

  void register() {
    before = endpoint.revision();
    Endpoint.Watching registered = endpoint.watch(range, options, this::reported);
    after = endpoint.revision();
    watching = registered;
  }

  private void reported(WatchSignal signal) {
    deliveries.add(new Delivery(clock.getAsLong(), signal));
    if (signal instanceof WatchSignal.Events events) {
      covered = Math.max(covered, events.revision().value());
    } else if (signal instanceof WatchSignal.Progress progress) {
      covered = Math.max(covered, progress.revision().value());
    } else {
      if (signal instanceof WatchSignal.Compacted signalled) {
        compacted = Optional.of(signalled.compactRevision());
      }
      ended = true;
    }
  }

  boolean isRegistered() {
    return watching != null;
  }

  /** Who is watched. */
  public Endpoint endpoint() {
    return endpoint;
  }

  /** What is watched. */
  public KeyRange range() {
    return range;
  }

  /** How it is watched. */
  public WatchOptions options() {
    return options;
  }

  /** Up to which revision all was told; zero if nothing was told yet. */
  public long covered() {
    return covered;
  }

  /** Where a watch goes on that takes over from this one. */
  public Revision resumeFrom() {
    long first = options.start().map(Revision::value).orElse(before + 1);
    return Revision.of(Math.max(first, covered + 1));
  }

  /** Whether it has ended, by itself or otherwise. */
  public boolean isEnded() {
    return ended;
  }

  /** Whether what it needed was compacted, and the oldest revision that is left then. */
  public Optional<Revision> compacted() {
    return compacted;
  }

  /** Asks for a sign that everything until now has been told. */
  public void requestProgress() {
    watching.requestProgress();
  }

  /** Ends it. */
  public void close() {
    ended = true;
    watching.close();
  }

  /** Says that the member is gone, and with it the watch. */
  public void lost() {
    ended = true;
  }

  WatchRecord record() {
    return new WatchRecord(
        id,
        endpoint.incarnation(),
        range,
        options,
        before,
        after,
        deliveries.stream().toList(),
        !ended);
  }
}
