package io.replistore.core.internal.recipes.lock;

import io.replistore.api.Bytes;
import io.replistore.api.cluster.TimingListener.AcquisitionKind;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.internal.LeadershipLock;
import io.replistore.core.internal.common.time.AcquisitionTimer;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.lock.QueuedKey.Mode;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A lock as a queue of keys, in which the oldest key holds the lock.
 *
 * @param kind how its acquisitions are reported
 * @param name the lock's name
 * @param sessions supplies the session that keys are attached to
 * @param keys the directory for its own keys
 * @param predecessors the keys that they wait for
 */
public record QueueLock(
    AcquisitionKind kind,
    String name,
    SessionSource sessions,
    RecipeKeys keys,
    Predecessors predecessors)
    implements FencedLock, LeadershipLock {
  /** Keys in this directory queue like all others, also for earlier releases. */
  static final String LEADERSHIP = "leadership";

  @Override
  public FencedLock asLeadership() {
    return new QueueLock(kind, name, sessions, keys.inner(LEADERSHIP), predecessors);
  }

  @Override
  public HeldLock lock(Duration timeout) {
    Deadline deadline = BlockingWaits.deadline(timeout, sessions.context().ticker());
    return startTimer().measure(() -> lockUntil(deadline));
  }

  private HeldLock lockUntil(Deadline deadline) {
    sessions.checkPermitted("lock");
    Acquisition acquisition = newPlace(sessions.now(deadline), Mode.WAIT);
    Acquirer.acquire(acquisition, deadline, "lock " + name);
    return new LockHandle.Lock(name, acquisition);
  }

  @Override
  public Optional<HeldLock> tryLock() {
    return startTimer().measureTry(this::lockIfFree);
  }

  private Optional<HeldLock> lockIfFree() {
    sessions.checkPermitted("tryLock");
    Acquisition acquisition = newPlace(sessions.now(), Mode.IF_EMPTY);
    return Acquirer.tryAcquire(acquisition)
        ? Optional.of(new LockHandle.Lock(name, acquisition))
        : Optional.empty();
  }

  @Override
  public CompletableFuture<HeldLock> lockAsync(Duration timeout) {
    Deadline deadline = BlockingWaits.deadline(timeout, sessions.context().ticker());
    return new AsyncAcquirer<HeldLock>(
            sessions, "lock " + name, startTimer(), session -> newPlace(session, Mode.WAIT))
        .acquire(share(), "lock", deadline, place -> new LockHandle.Lock(name, place));
  }

  @Override
  public CompletableFuture<Optional<HeldLock>> tryLockAsync() {
    return new AsyncAcquirer<Optional<HeldLock>>(
            sessions, "lock " + name, startTimer(), session -> newPlace(session, Mode.IF_EMPTY))
        .tryAcquire(
            "tryLock",
            () -> CompletableFuture.completedFuture(true),
            held -> held.map(place -> new LockHandle.Lock(name, place)));
  }

  /** Readers do not wait for keys of their own kind. */
  private long share() {
    return predecessors.range().contains(keys.all().start()) ? CallOrder.WHOLE : CallOrder.SLIGHT;
  }

  private Acquisition newPlace(BoundSession session, Mode mode) {
    Bytes key = keys.ticket(session.sessionLease());
    Bytes member = Bytes.utf8(session.store().cluster().self().name());
    return new Acquisition(new QueuedKey(session, key, member, predecessors), mode);
  }

  private AcquisitionTimer startTimer() {
    return sessions.context().async().timings().beginAcquisition(kind, name);
  }
}
