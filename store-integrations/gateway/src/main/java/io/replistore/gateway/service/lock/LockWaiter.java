package io.replistore.gateway.service.lock;

import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.internal.RelayListener;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.Permit;
import io.replistore.gateway.service.lock.KeyQueue.Place;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import io.replistore.gateway.translate.Outcomes;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Waits, without a thread, until a position is first in its queue. Each waiter watches its
 * predecessor, so a release wakes only one. A client that disconnects loses its position.
 */
final class LockWaiter extends CompletableFuture<Header> {
  private final KeyQueue queue;
  private final Caller caller;
  private final Place place;
  private final Supplier<StatusRuntimeException> lost;
  private volatile @Nullable Watcher watcher;

  /** Waits for {@code place}; fails with {@code lost} if its key is deleted meanwhile. */
  LockWaiter(KeyQueue queue, Caller caller, Place place, Supplier<StatusRuntimeException> lost) {
    this.queue = queue;
    this.caller = caller;
    this.place = place;
    this.lost = lost;
  }

  LockWaiter begin() {
    Outcomes.of(this, (header, failure) -> clean());
    check();
    return this;
  }

  private void clean() {
    Watcher opened = watcher;
    if (opened != null) {
      opened.close();
    }
    if (isCancelled()) {
      leave();
    }
  }

  private void leave() {
    Outcomes.of(queue.leave(place), (result, failure) -> {});
  }

  /** A client that lost its permission while it waited must neither win nor block the others. */
  private CompletableFuture<Optional<Header>> checkPlace() {
    return Outcomes.after(
        caller.permit().after(queue.check(place)),
        (header, failure) -> {
          if (failure != null && Permit.isRejection(failure)) {
            leave();
          }
        });
  }

  private void check() {
    follow(queue.before(place), this::onBefore);
  }

  private void onBefore(RangeResult before) {
    KeyValue other = before.first();
    if (other == null) {
      follow(
          checkPlace(),
          header ->
              header.ifPresentOrElse(this::complete, () -> completeExceptionally(lost.get())));
    } else if (!isDone()) {
      CompletableFuture<WatchSignal> change = new CompletableFuture<>();
      Watcher opened =
          caller
              .store()
              .watch()
              .watch(
                  KeyRange.single(other.key()),
                  o -> o.withoutPuts().from(before.revision().next()),
                  (RelayListener) change::complete);
      watcher = opened;
      if (isDone()) {
        clean();
      }
      // Only now: the key may have gone before there was a watcher to close.
      follow(change, signal -> onChange(signal, opened));
    }
  }

  private void onChange(WatchSignal signal, Watcher opened) {
    if (signal instanceof WatchSignal.Closed) {
      completeExceptionally(new StoreClosedException());
    } else {
      opened.close();
      check();
    }
  }

  private <T> void follow(CompletableFuture<T> response, Consumer<T> next) {
    response
        .thenAccept(result -> {
          if (!isDone()) {
            next.accept(result);
          }
        })
        .exceptionally(failure -> {
          completeExceptionally(failure);
          return null;
        });
  }
}
