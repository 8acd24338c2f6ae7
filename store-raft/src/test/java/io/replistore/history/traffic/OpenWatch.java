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

/** A watch whose signals are recorded. */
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

  public Endpoint endpoint() {
    return endpoint;
  }

  public KeyRange range() {
    return range;
  }

  public WatchOptions options() {
    return options;
  }

  /** The revision up to which everything was delivered; zero before the first signal. */
  public long covered() {
    return covered;
  }

  /** The start revision of a watch that resumes this one. */
  public Revision resumeFrom() {
    long first = options.start().map(Revision::value).orElse(before + 1);
    return Revision.of(Math.max(first, covered + 1));
  }

  /** Whether the watch has ended, for any reason. */
  public boolean isEnded() {
    return ended;
  }

  /** The oldest remaining revision, if the watch has ended as compacted. */
  public Optional<Revision> compacted() {
    return compacted;
  }

  public void requestProgress() {
    watching.requestProgress();
  }

  public void close() {
    ended = true;
    watching.close();
  }

  /** Marks the watch as ended because its member is down. */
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
