package io.replistore.core.internal.recipes.lock;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.cluster.TimingListener.AcquisitionKind;
import io.replistore.api.coordination.FencedSemaphore;
import io.replistore.api.coordination.HeldPermits;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.kv.RangeResult;
import io.replistore.core.internal.common.time.AcquisitionTimer;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.lock.QueuedKey.Mode;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A semaphore as a queue of keys. The oldest keys hold permits, as far as the permits suffice. */
public final class QueueSemaphore implements FencedSemaphore {
  private final String name;
  private final int permits;
  private final SessionSource sessions;
  private final RecipeKeys holders;

  public QueueSemaphore(String name, int permits, SessionSource sessions, RecipeKeys keys) {
    this.name = name;
    this.permits = permits;
    this.sessions = sessions;
    this.holders = keys.inner("holders");
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public int permits() {
    return permits;
  }

  @Override
  public HeldPermits acquire(int wanted, Duration timeout) {
    Deadline deadline = BlockingWaits.deadline(timeout, sessions.context().ticker());
    checkWanted(wanted);
    return startTimer().measure(() -> acquireUntil(wanted, deadline));
  }

  private HeldPermits acquireUntil(int wanted, Deadline deadline) {
    sessions.checkPermitted("acquire");
    Acquisition acquisition = newPlace(sessions.now(deadline), wanted, Mode.WAIT);
    Acquirer.acquire(acquisition, deadline, "semaphore " + name);
    return new LockHandle.Permits(name, acquisition, wanted);
  }

  @Override
  public Optional<HeldPermits> tryAcquire(int wanted) {
    checkWanted(wanted);
    return startTimer().measureTry(() -> acquireIfFree(wanted));
  }

  private Optional<HeldPermits> acquireIfFree(int wanted) {
    sessions.checkPermitted("tryAcquire");
    if (isTaken(
        wanted, sessions.store().kv().stream(holders.all(), o -> o.limit(permits)).toList())) {
      return Optional.empty();
    }
    Acquisition acquisition = newPlace(sessions.now(), wanted, Mode.IMMEDIATE);
    return Acquirer.tryAcquire(acquisition)
        ? Optional.of(new LockHandle.Permits(name, acquisition, wanted))
        : Optional.empty();
  }

  @Override
  public CompletableFuture<HeldPermits> acquireAsync(int wanted, Duration timeout) {
    Deadline deadline = BlockingWaits.deadline(timeout, sessions.context().ticker());
    checkWanted(wanted);
    return new AsyncAcquirer<HeldPermits>(
            sessions,
            "semaphore " + name,
            startTimer(),
            session -> newPlace(session, wanted, Mode.WAIT))
        .acquire(
            CallOrder.WHOLE * wanted / permits,
            "acquire",
            deadline,
            place -> new LockHandle.Permits(name, place, wanted));
  }

  @Override
  public CompletableFuture<Optional<HeldPermits>> tryAcquireAsync(int wanted) {
    checkWanted(wanted);
    return new AsyncAcquirer<Optional<HeldPermits>>(
            sessions,
            "semaphore " + name,
            startTimer(),
            session -> newPlace(session, wanted, Mode.IMMEDIATE))
        .tryAcquire(
            "tryAcquire",
            () -> firstHoldersAsync().thenApply(first -> !isTaken(wanted, first.keyValues())),
            held -> held.map(place -> new LockHandle.Permits(name, place, wanted)));
  }

  private CompletableFuture<RangeResult> firstHoldersAsync() {
    return sessions.store().async().kv().range(holders.all(), o -> o.limit(permits));
  }

  private void checkWanted(int wanted) {
    if (wanted < 1 || wanted > permits) {
      throw new InvalidArgumentException(
          "permits",
          Integer.toString(wanted),
          "must be between 1 and the semaphore's number of permits");
    }
  }

  /** Whether the caller would have to wait, given the {@code first} keys of the semaphore. */
  private boolean isTaken(int wanted, List<KeyValue> first) {
    Predecessors.Permits predecessors = predecessors(wanted);
    List<KeyRange> conflicts = predecessors.conflicts();
    long taken = 0;
    for (KeyValue holder : first) {
      if (conflicts.stream().anyMatch(range -> range.contains(holder.key()))) {
        throw predecessors.conflict(holder.key());
      }
      taken += predecessors.share(holder.value());
    }
    return taken > predecessors.space();
  }

  private Predecessors.Permits predecessors(int wanted) {
    return new Predecessors.Permits(holders.all(), wanted, permits);
  }

  private Acquisition newPlace(BoundSession session, int wanted, Mode mode) {
    Predecessors.Permits predecessors = predecessors(wanted);
    Bytes key = predecessors.directory().ticket(session.sessionLease());
    Bytes value = Bytes.utf8(Integer.toString(wanted));
    return new Acquisition(new QueuedKey(session, key, value, predecessors), mode);
  }

  private AcquisitionTimer startTimer() {
    return sessions.context().async().timings().beginAcquisition(AcquisitionKind.SEMAPHORE, name);
  }
}
