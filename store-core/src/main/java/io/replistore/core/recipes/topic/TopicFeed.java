package io.replistore.core.recipes.topic;

import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.error.UndecodableException;
import io.replistore.api.error.UndecodableException.Part;
import io.replistore.api.topic.Message;
import io.replistore.api.topic.TopicBatch;
import io.replistore.api.topic.TopicGap;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicSubscription;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchHandler;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.core.recipes.request.RequestFailures;
import io.replistore.core.recipes.session.RecipeContext;
import io.replistore.core.threads.ListenerCall;
import io.replistore.core.threads.Tasks;
import io.replistore.core.time.Backoff;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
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
final class TopicFeed<T> implements TopicSubscription, WatchHandler {
  private final ReplicatedStore store;
  private final TopicKeys keys;
  private final Codec<T> codec;
  private final RecipeContext context;
  private final TopicListener<T> listener;
  private final Backoff retryDelay = new Backoff();

  /** The revision from which to look for the next message. Written by the delivering thread. */
  private volatile Revision next;

  /**
   * Whether all messages since {@link #next} are wanted, so that missing ones are reported, or only
   * those that are still kept.
   */
  private boolean wantsAll = true;

  private final ReentrantLock lock = new ReentrantLock();
  // Guarded by lock, down to "watcher"; the first is read without it.
  private volatile boolean closed;
  private @Nullable Watcher watcher;

  /** Whether the last call was made. Written by the thread that delivers. */
  private boolean ended;

  TopicFeed(
      ReplicatedStore store,
      TopicKeys keys,
      Codec<T> codec,
      RecipeContext context,
      TopicListener<T> listener) {
    this.store = store;
    this.keys = keys;
    this.codec = codec;
    this.context = context;
    this.listener = listener;
    this.next = Revision.ZERO;
  }

  /** Starts with the oldest retained message. */
  void startAtOldest() {
    wantsAll = false;
    submit(this::deliverKept);
  }

  /** Begins at {@code revision}. */
  void startAt(Revision revision) {
    next = revision;
    follow();
  }

  private void follow() {
    Watcher started =
        store.watch().watch(keys.messages(), o -> o.from(next).withoutDeletes(), this);
    boolean isLate;
    lock.lock();
    try {
      isLate = closed;
      watcher = started;
    } finally {
      lock.unlock();
    }
    if (isLate) {
      started.close();
    }
  }

  @Override
  public void onEvents(WatchSignal.Events signal) {
    deliver(signal.events().stream().map(Event::keyValue).toList(), signal.revision());
  }

  @Override
  public void onCompacted(WatchSignal.Compacted signal) {
    submit(this::deliverKept);
  }

  @Override
  public void onClosed(WatchSignal.Closed signal) {
    end(signal.cause());
  }

  private void submit(Runnable task) {
    Tasks.executeOrRetry(
        context.listeners(), context.ticker(), () -> runOrEnd(task), () -> end(null));
  }

  private void runOrEnd(Runnable task) {
    if (closed) {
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
  private void deliverKept() {
    RetainedMessages kept;
    try {
      kept = RetainedMessages.find(store, keys, next);
    } catch (CompactedException | UnavailableException e) {
      listAgain(e);
      return;
    }
    if (kept.isTrimmed() && !kept.trimmed().isBefore(next)) {
      TopicGap gap = new TopicGap(next, kept.trimmed());
      next = kept.trimmed().next();
      if (wantsAll) {
        listener.onGap(gap);
      }
    }
    wantsAll = true; // from here on
    deliverPiece(kept);
  }

  /** Retries after a compaction, or while this member cannot serve, as during its repair. */
  private void listAgain(StoreException failure) {
    if (failure instanceof CompactedException) {
      submit(this::deliverKept);
    } else if (RequestFailures.isUnreached(failure)) {
      context.ticker().schedule(retryDelay.next(), () -> submit(this::deliverKept));
    } else {
      throw failure;
    }
  }

  private void deliverPiece(RetainedMessages kept) {
    if (kept.isEmpty()) {
      next = kept.at().isBefore(next) ? next : kept.at().next();
      try {
        follow();
        retryDelay.reset();
      } catch (UnavailableException e) {
        listAgain(e);
      }
      return;
    }
    List<KeyValue> piece;
    try {
      piece = kept.next();
    } catch (CompactedException | UnavailableException e) {
      listAgain(e);
      return;
    }
    deliver(piece, piece.get(piece.size() - 1).createRevision());
    submit(() -> deliverPiece(kept));
  }

  private void deliver(List<KeyValue> entries, Revision covered) {
    List<Message<T>> messages = new ArrayList<>(entries.size());
    for (KeyValue entry : entries) {
      if (closed) {
        return;
      }
      try {
        messages.add(new Message<>(decode(entry), entry.modRevision()));
      } catch (UndecodableException e) {
        listener.onUndecodable(e, entry.modRevision());
      }
    }
    if (!messages.isEmpty()) {
      listener.onMessages(new TopicBatch<>(messages, covered));
    }
    next = covered.next();
  }

  private T decode(KeyValue entry) {
    try {
      return codec.decode(entry.value());
    } catch (RuntimeException e) {
      throw new UndecodableException(entry.key(), Part.VALUE, e);
    }
  }

  private void end(@Nullable Throwable cause) {
    if (ended) {
      return;
    }
    ended = true;
    closed = true;
    ListenerCall.run("a topic listener", () -> listener.onClosed(cause));
  }

  @Override
  public Revision resumeFrom() {
    return next;
  }

  @Override
  public void close() {
    Watcher current;
    lock.lock();
    try {
      closed = true;
      current = watcher;
    } finally {
      lock.unlock();
    }
    if (current != null) {
      current.close();
    }
  }
}
