package io.replistore.core.internal.recipes.topic;

import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.error.UndecodableException;
import io.replistore.api.error.UndecodableException.Part;
import io.replistore.api.internal.ApplicationFailures;
import io.replistore.api.internal.Log;
import io.replistore.api.topic.Message;
import io.replistore.api.topic.TopicBatch;
import io.replistore.api.topic.TopicGap;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicSubscription;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.ListenerCall;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.time.LogThrottle;
import io.replistore.core.internal.common.util.FailedAssertions;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.ListWatch;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.core.internal.recipes.runtime.UnhandledEnds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Delivers a topic to one listener:
 *
 * <pre>
 *   follow the history --- compacted ---> deliver what is kept, piece by piece
 *          ^_________________________________________|
 * </pre>
 *
 * <p>Only one of the two is active at a time. Kept messages are delivered in pieces, each in a task
 * of its own, so that a long backlog does not block the threads for others. No lock is held while
 * other objects are called.
 */
final class TopicFeed<T> implements TopicSubscription, ListWatch.Handler {
  static final String KIND = "a subscription to";

  private static final Log log = Slf4jLog.of(TopicFeed.class);

  private final ReplicatedStore store;
  private final TopicKeys keys;
  private final Codec<T> codec;
  private final RecipeContext context;
  private final TopicListener<T> listener;
  private final ListWatch listWatch;
  private final BlockedRecipes.Status status;
  private final UnhandledEnds.Delivery delivery;
  private final LogThrottle warnings;

  /** The revision from which to look for the next message. Written by the delivering thread. */
  private volatile Revision next;

  /**
   * Whether all messages since {@link #next} are wanted, so that missing ones are reported, or only
   * those that are still kept.
   */
  private boolean wantsAll = true;

  /** The epoch that {@link #next} belongs to. Written by the delivering thread. */
  private long epoch;

  /** Whether it starts "now", but began during a repair, when that revision was unknown. */
  private boolean lacksStart;

  private ResumePoint.@Nullable LastMessage last;

  /** A gap that a repair has caused. It is reported once the listing succeeds. */
  private Optional<TopicGap> unreported = Optional.empty();

  /** Whether the last call was made. Written by the thread that delivers. */
  private boolean ended;

  /** Stays set if the listener throws, which ends the watcher with that exception. */
  private volatile boolean isDelivering;

  TopicFeed(
      ReplicatedStore store,
      TopicKeys keys,
      Codec<T> codec,
      RecipeContext context,
      TopicListener<T> listener,
      UnhandledEnds.Delivery delivery) {
    this.store = store;
    this.keys = keys;
    this.codec = codec;
    this.context = context;
    this.listener = listener;
    this.status = context.blocked().add(KIND, keys.messages());
    this.delivery = delivery;
    this.warnings = new LogThrottle(context.ticker()::nanos, Duration.ofMinutes(1));
    this.next = Revision.ZERO;
    this.epoch = context.epoch().getAsLong();
    this.listWatch = new ListWatch(store::watch, keys.messages(), context.ticker(), this);
  }

  void startAtOldest() {
    wantsAll = false;
    listWatch.start();
  }

  void startNow() {
    try {
      next = store.kv().get(keys.trimmed(), o -> o.serializable()).revision().next();
    } catch (UnavailableException e) {
      lacksStart = true;
      listWatch.start();
      return;
    }
    startAt(next);
  }

  void startAt(Revision revision) {
    next = revision;
    listWatch.watch(fromNext());
  }

  private WatchOptions fromNext() {
    return WatchOptions.DEFAULT.from(next).withoutDeletes();
  }

  @Override
  public CompletableFuture<WatchOptions> list() {
    CompletableFuture<WatchOptions> listed = new CompletableFuture<>();
    submit(() -> deliverKept(listed));
    return listed;
  }

  /** Retries while this member cannot serve, as during its repair, or rejects the subscription. */
  @Override
  public boolean onFailure(StoreException failure) {
    if (RequestFailures.isUnreached(failure) || RequestFailures.isTemporary(failure)) {
      status.onFailure(failure);
      return true;
    }
    endLater(failure instanceof StoreClosedException ? null : failure);
    return false;
  }

  @Override
  public void onWatching() {
    status.onWorking();
  }

  @Override
  public void onEvents(WatchSignal.Events signal) {
    isDelivering = true;
    deliver(signal.events().stream().map(Event::keyValue).toList(), signal.revision());
    isDelivering = false;
  }

  @Override
  public void onCancelled() {
    endLater(null);
  }

  @Override
  public void onClosed(WatchSignal.Closed signal) {
    Throwable cause = signal.cause();
    if (cause != null && !isDelivering && RequestFailures.isTemporary(cause)) {
      listWatch.restart();
    } else {
      end(cause);
    }
  }

  /** Keeps the listener's last call off the ticker's thread. */
  private void endLater(@Nullable Throwable cause) {
    Tasks.executeOrRetry(
        context.subscribers(), context.ticker(), () -> end(cause), () -> end(cause));
  }

  private void submit(Runnable task) {
    Tasks.executeOrRetry(
        context.subscribers(), context.ticker(), () -> runOrEnd(task), () -> end(null));
  }

  private void runOrEnd(Runnable task) {
    if (listWatch.isClosed()) {
      end(null);
      return;
    }
    try {
      task.run();
    } catch (StoreClosedException e) {
      end(null);
    } catch (Throwable e) {
      end(e); // Errors too, such as a failed assertion of the listener
    }
  }

  /** Lists the retained messages, reports a gap if some are missing, and starts delivering. */
  private void deliverKept(CompletableFuture<WatchOptions> listed) {
    RetainedMessages kept;
    try {
      if (needsResumePoint()) {
        resumeAfterRepair();
      }
      kept = RetainedMessages.find(store, keys, next);
    } catch (CompactedException | UnavailableException | NotPermittedException e) {
      listAgain(e, listed);
      return;
    }
    unreported.ifPresent(listener::onGap);
    unreported = Optional.empty();
    if (kept.isTrimmed() && !kept.trimmed().isBefore(next)) {
      TopicGap gap = new TopicGap(next, kept.trimmed());
      next = kept.trimmed().next();
      if (wantsAll) {
        listener.onGap(gap);
      }
    }
    wantsAll = true; // from here on
    deliverPage(kept, listed);
  }

  private boolean needsResumePoint() {
    return lacksStart || epoch != context.epoch().getAsLong();
  }

  private void resumeAfterRepair() {
    long current = context.epoch().getAsLong();
    ResumePoint point = ResumePoint.find(store, keys, last, lacksStart ? null : next);
    epoch = current;
    lacksStart = false;
    next = point.next();
    unreported = point.gap();
  }

  private void listAgain(StoreException failure, CompletableFuture<WatchOptions> listed) {
    if (failure instanceof CompactedException) {
      submit(() -> deliverKept(listed)); // no backoff: the member is healthy
    } else {
      listed.completeExceptionally(failure);
    }
  }

  private void deliverPage(RetainedMessages kept, CompletableFuture<WatchOptions> listed) {
    if (needsResumePoint()) {
      deliverKept(listed);
      return;
    }
    if (kept.isEmpty()) {
      next = kept.at().isBefore(next) ? next : kept.at().next();
      listed.complete(fromNext());
      return;
    }
    List<KeyValue> piece;
    try {
      piece = kept.next();
    } catch (CompactedException | UnavailableException | NotPermittedException e) {
      listAgain(e, listed);
      return;
    }
    deliver(piece, piece.getLast().createRevision());
    submit(() -> deliverPage(kept, listed));
  }

  private void deliver(List<KeyValue> entries, Revision covered) {
    List<Message<T>> messages = new ArrayList<>(entries.size());
    for (KeyValue entry : entries) {
      if (listWatch.isClosed()) {
        return;
      }
      try {
        messages.add(new Message<>(decode(entry), entry.modRevision()));
      } catch (UndecodableException e) {
        skip(e, entry.modRevision(), messages);
      }
    }
    if (!messages.isEmpty()) {
      listener.onMessages(new TopicBatch<>(messages, covered));
    }
    KeyValue newest = entries.getLast();
    last = new ResumePoint.LastMessage(newest.key(), newest.createRevision());
    next = covered.next();
  }

  /** Delivers earlier revisions first, because a listener may save its position at a gap. */
  private void skip(UndecodableException failure, Revision revision, List<Message<T>> pending) {
    int count = pending.size();
    while (count > 0 && pending.get(count - 1).revision().equals(revision)) {
      count--;
    }
    if (count > 0) {
      List<Message<T>> earlier = pending.subList(0, count);
      TopicBatch<T> batch = new TopicBatch<>(earlier, earlier.getLast().revision());
      earlier.clear();
      listener.onMessages(batch);
      next = batch.resumeFrom();
    }
    if (warnings.isDue()) {
      log.warn("a topic message cannot be decoded revision={}", revision, failure);
    }
    listener.onUndecodable(failure, revision);
  }

  private T decode(KeyValue entry) {
    try {
      return codec.decode(entry.value());
    } catch (Throwable e) {
      throw new UndecodableException(entry.key(), Part.VALUE, ApplicationFailures.caught(e));
    }
  }

  private void end(@Nullable Throwable cause) {
    if (ended) {
      return;
    }
    ended = true;
    if (cause != null) {
      FailedAssertions.current().add(cause);
    }
    listWatch.close();
    status.close();
    Runnable lastCall = () -> listener.onClosed(cause);
    ListenerCall.run("a topic listener", cause == null ? lastCall : () -> fail(cause, lastCall));
  }

  private void fail(Throwable cause, Runnable lastCall) {
    boolean handles = UnhandledEnds.overrides(listener, TopicListener.class, "onClosed");
    delivery.end(StoreException.describe(cause), handles, lastCall);
  }

  @Override
  public Revision resumeFrom() {
    return next;
  }

  @Override
  public void close() {
    delivery.close();
    listWatch.close();
    status.close();
  }
}
