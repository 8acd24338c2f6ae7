package io.replistore.core.internal.recipes.queue;

import io.replistore.api.Bytes;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.runtime.Nonces;
import io.replistore.core.internal.recipes.runtime.RequestTimeouts;
import io.replistore.core.internal.recipes.runtime.Txns;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.FenceKey;
import io.replistore.core.internal.recipes.session.PendingDeletion;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The key by which a waiting consumer or a worker is in the {@link Line}. Each key is unique, so
 * deleting one cannot affect the next. Thread-safe.
 */
final class Place {
  /** How long a place that a full store has rejected is not requested again. */
  private static final Duration FULL_STORE_PAUSE = Duration.ofMinutes(1);

  private final QueueStorage storage;
  private final String prefix;
  private final Bytes value;
  private final AtomicReference<@Nullable Entry> entry = new AtomicReference<>();

  /** A place that exists or is requested, unless it has the time of a {@code retry}. */
  private record Entry(BoundSession session, String name, @Nullable Deadline retry) {}

  Place(QueueStorage storage, boolean isOfWorker) {
    this.storage = storage;
    this.prefix = isOfWorker ? Nonces.next() + "-" : "";
    this.value = isOfWorker ? Bytes.utf8(storage.instance()) : Bytes.empty();
  }

  /** How the names of all its keys begin. */
  String prefix() {
    return prefix;
  }

  /** Null while it is not in the line. */
  @Nullable String name() {
    Entry now = entry.get();
    return now == null || now.retry() != null ? null : now.name();
  }

  /** Whether {@link #join} has work to do. */
  boolean isMissing(BoundSession session) {
    Entry now = entry.get();
    return now == null
        || !now.session().lease().equals(session.lease())
        || (now.retry() != null && now.retry().isOver());
  }

  /** Joins the end of the line, unless it is there or another thread is joining. */
  void join(BoundSession session, RequestTimeouts timing) {
    for (Entry last = entry.get(); isMissing(session); last = entry.get()) {
      Entry next = new Entry(session, prefix + Nonces.next(), null);
      if (!entry.compareAndSet(last, next) || commit(next, timing)) {
        return;
      }
    }
  }

  /** Returns false if the session's fence has moved, so that it must be repeated. */
  private boolean commit(Entry next, RequestTimeouts timing) {
    BoundSession session = next.session();
    Bytes key = storage.keys().line(next.name());
    TxnRequest request =
        TxnRequest.when(session.fenceKey().unmoved(session.fenceKey().revision()))
            .then(Op.put(key, value, o -> o.lease(session.lease())))
            .orElse(session.fenceKey().check());
    Entry outcome = null;
    try {
      TxnResult result = Txns.commit(storage.store(), request, timing);
      if (!result.succeeded()) {
        session.fenceKey().isAt(FenceKey.of(result));
        return false;
      }
      outcome = next;
    } catch (NoSpaceException e) {
      outcome = new Entry(session, next.name(), Deadline.after(FULL_STORE_PAUSE, storage.ticker()));
    } catch (LeaseNotFoundException e) {
      throw session.leaseNotFound();
    } catch (IndeterminateException e) {
      PendingDeletion.remove(session, key, PendingDeletion.Doubt.CREATION);
      throw new UnavailableException("take failed; no item was claimed; safe to retry", e);
    } finally {
      if (!entry.compareAndSet(next, outcome)) {
        delete(next); // It has left meanwhile, and that deletion may have come first.
      }
    }
    return true;
  }

  /** The operations that delete it as part of another transaction; see {@link #onDeleted}. */
  List<Op> deletion() {
    String name = name();
    return name == null ? List.of() : List.of(Op.delete(storage.keys().line(name)));
  }

  void onDeleted() {
    entry.set(null);
  }

  /** Does not block. */
  void leave() {
    Entry last = entry.getAndSet(null);
    if (last != null && last.retry() == null) {
      delete(last);
    }
  }

  private void delete(Entry last) {
    PendingDeletion.remove(
        last.session(), storage.keys().line(last.name()), PendingDeletion.Doubt.OTHER);
  }
}
