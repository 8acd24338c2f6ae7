package io.replistore.core.recipes.queue;

import io.replistore.api.Revision;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueItem;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.GetResult;
import io.replistore.core.recipes.queue.QueueIndex.Item;
import io.replistore.core.recipes.queue.QueueWaiter.ConsumerStep;
import io.replistore.core.recipes.request.BlockingWaits;
import io.replistore.core.recipes.request.ConflictRetry;
import io.replistore.core.recipes.request.RequestTimeouts;
import io.replistore.core.recipes.session.BoundSession;
import io.replistore.core.time.Deadline;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Claims the next item of a queue, waiting for one if necessary. */
final class StoreConsumer implements QueueConsumer {
  /** How long to wait for the local index to catch up with the store. */
  private static final Duration FRESHNESS_TIMEOUT = Duration.ofSeconds(5);

  private final QueueStorage storage;
  private final QueueFollower follower;
  private final ConsumerThreads threads = new ConsumerThreads();

  StoreConsumer(QueueStorage storage) {
    this.storage = storage;
    this.follower = QueueFollower.join(storage);
  }

  @Override
  public Optional<Claim> take(Duration timeout) {
    if (timeout.isZero()) {
      return poll(); // a single attempt must not rely on an index that may lag
    }
    Deadline deadline = BlockingWaits.deadline(timeout, storage.ticker());
    storage.sessions().checkPermitted("take");
    BoundSession session = checked(storage.sessions().now(deadline));
    RequestTimeouts timing = RequestTimeouts.until(deadline, storage.store());
    return take(session, deadline, timing, Patience.OF_CONSUMER, Piggyback.NONE)
        .map(claim -> claim);
  }

  /**
   * Takes an item for a thread of a worker.
   *
   * @param finished a {@linkplain StoreClaim#finish finished} claim. It is completed with the first
   *     write of this call, or else in the background
   * @param patience how long another item may take
   */
  Optional<StoreClaim> completeAndTake(
      @Nullable StoreClaim finished, Duration timeout, Duration patience) {
    Piggyback piggyback = new Piggyback(finished);
    try {
      return take(
          checked(storage.sessions().now()),
          Deadline.after(timeout, storage.ticker()),
          RequestTimeouts.DEFAULT,
          new Patience(patience, true),
          piggyback);
    } finally {
      piggyback.leave();
    }
  }

  private Optional<StoreClaim> take(
      BoundSession session,
      Deadline deadline,
      RequestTimeouts timing,
      Patience patience,
      Piggyback piggyback) {
    QueueMonitor monitor = follower.monitor();
    try (QueueWaiter turn =
        new QueueWaiter(storage, monitor, threads, session, deadline, patience, piggyback)) {
      while (true) {
        ConsumerStep step = follower.next(turn, timing);
        if (step instanceof ConsumerStep.Take take) {
          Claimer claimer = new Claimer(storage, monitor, session, timing, take.item(), piggyback);
          Optional<StoreClaim> claim = claimer.claim(turn.leaving());
          if (turn.isWorker()) {
            monitor.run(() -> monitor.assigner().onWorkerClaim(claim.isPresent()));
          }
          if (claim.isPresent()) {
            turn.hasLeft();
            if (!claim.get().releaseIfOverLimit()) {
              return claim;
            }
          }
          continue;
        }
        session.checkUsable();
        if (step instanceof ConsumerStep.Abandon) {
          return Optional.empty();
        }
        if (step instanceof ConsumerStep.LineUp) {
          turn.lineUp(timing);
        } else if (step instanceof ConsumerStep.Complete) {
          piggyback.commitAlone(storage.store(), timing);
        }
      }
    }
  }

  @Override
  public Optional<Claim> poll() {
    storage.sessions().checkPermitted("poll");
    BoundSession session = checked(storage.sessions().now());
    awaitNewest();
    while (true) {
      Optional<Item> first = follower.check(threads, this::takeFirst);
      if (first.isEmpty()) {
        return Optional.empty();
      }
      Claimer claimer =
          new Claimer(
              storage,
              follower.monitor(),
              session,
              storage.timeoutsOfCall(),
              first.get(),
              Piggyback.NONE);
      Optional<StoreClaim> claim = claimer.claim();
      if (claim.isPresent() && !claim.get().releaseIfOverLimit()) {
        return Optional.of(claim.get());
      }
    }
  }

  private static BoundSession checked(BoundSession session) {
    session.sessionLease().checkSpace();
    return session;
  }

  private Optional<Item> takeFirst(QueueIndex index) {
    Optional<Item> first = index.first(now());
    first.ifPresent(item -> index.take(item.mark()));
    return first;
  }

  @Override
  public Optional<QueueItem> peek() {
    ConflictRetry retry = new ConflictRetry(storage::recipe);
    while (true) {
      awaitNewest();
      Optional<Item> first = follower.check(threads, index -> index.first(now()));
      if (first.isEmpty()) {
        return Optional.empty();
      }
      GetResult value = storage.store().kv().get(storage.keys().value(first.get().mark()));
      if (value.exists()) {
        Item item = first.get();
        return value
            .find()
            .map(
                entry ->
                    new QueueItem(entry.value(), item.added(), item.deliveries().deadLetter()));
      }
      retry.failed(); // it was completed meanwhile
    }
  }

  private long now() {
    return storage.ticker().epochMillis();
  }

  private void awaitNewest() {
    Revision newest = storage.store().kv().get(storage.keys().added()).revision();
    if (!follower.awaitRevision(threads, newest, FRESHNESS_TIMEOUT)) {
      throw new UnavailableException(
          "timed out waiting for this member's view of "
              + storage.recipe()
              + " to catch up; safe to retry");
    }
  }

  @Override
  public void close() {
    follower.leave(threads);
  }
}
