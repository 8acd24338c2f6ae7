package io.replistore.raft.internal.common.lifecycle;

import static io.replistore.raft.internal.common.lifecycle.Lifecycle.State.BOOTSTRAPPING;
import static io.replistore.raft.internal.common.lifecycle.Lifecycle.State.CLOSED;
import static io.replistore.raft.internal.common.lifecycle.Lifecycle.State.DAMAGED;
import static io.replistore.raft.internal.common.lifecycle.Lifecycle.State.DECIDING;
import static io.replistore.raft.internal.common.lifecycle.Lifecycle.State.DISK_FULL;
import static io.replistore.raft.internal.common.lifecycle.Lifecycle.State.JOINING;
import static io.replistore.raft.internal.common.lifecycle.Lifecycle.State.OBSOLETE;
import static io.replistore.raft.internal.common.lifecycle.Lifecycle.State.OPENING;
import static io.replistore.raft.internal.common.lifecycle.Lifecycle.State.RECOVERING;
import static io.replistore.raft.internal.common.lifecycle.Lifecycle.State.RUNNING;
import static io.replistore.raft.internal.common.lifecycle.Lifecycle.State.STOPPED;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.core.internal.engine.state.Availability;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a member is in its life cycle, and with that whether it serves. Nothing else sets its
 * {@link Availability}. Its role in the cluster is not part of this: that is replicated state. Any
 * thread.
 */
public final class Lifecycle {
  private static final Log log = Slf4jLog.of(Lifecycle.class);

  private final MemberId member;
  private final ThreadFailures threads;
  private volatile Status status = new Status(OPENING, Availability.INITIAL);

  private record Status(State state, Availability availability) {}

  public enum State {
    /** It reads its directory, and checks that it is no clone. */
    OPENING,
    /** It has no log entry, and stays out of Raft until its peers have reported. */
    DECIDING,
    /** It runs as an initial member of a new cluster, until it is known to have a log entry. */
    BOOTSTRAPPING,
    /** It runs as a new incarnation, and waits to be admitted. */
    JOINING,

    /** It has a log, so how it started is final. */
    RUNNING,
    /** It waits until the other members can replace its data. */
    DAMAGED,
    /** As above, because the cluster has moved on without this directory. */
    OBSOLETE,
    /** It waits for disk space. */
    DISK_FULL,
    /** It turns its data into a new cluster. */
    RECOVERING,
    /** It serves nothing until the application opens it again. */
    STOPPED,
    CLOSED;

    /** Whether the reports of its peers can still change how it starts. */
    public boolean isTentative() {
      return this == DECIDING || this == BOOTSTRAPPING || this == JOINING;
    }

    /** Whether it has not failed, or has reopened since. */
    public boolean isActive() {
      return this == OPENING || isTentative() || this == RUNNING;
    }
  }

  /**
   * All transitions: the next state, or null to stay, and the states in which the event applies.
   */
  public enum Event {
    FIND_EMPTY(DECIDING, OPENING),
    FIND_DATA(RUNNING, OPENING),
    BOOTSTRAP(BOOTSTRAPPING, OPENING, DECIDING),
    JOIN(JOINING, OPENING, DECIDING),
    WITHDRAW(DECIDING, BOOTSTRAPPING, JOINING),
    SETTLE(RUNNING, BOOTSTRAPPING, JOINING),
    DAMAGE(DAMAGED, active()),
    REPLACE(OBSOLETE, active(DAMAGED)),
    FILL_DISK(DISK_FULL, active()),
    FORCE(RECOVERING, RUNNING, DAMAGED),
    OVERDUE(null, DAMAGED, OBSOLETE),
    REOPEN(OPENING, DAMAGED, OBSOLETE, DISK_FULL, RECOVERING),
    RESUME(null, RUNNING),
    FAIL(STOPPED, active()),
    ABORT(STOPPED, active(DAMAGED, OBSOLETE, DISK_FULL, RECOVERING)),
    CLOSE(CLOSED, active(DAMAGED, OBSOLETE, DISK_FULL, RECOVERING, STOPPED));

    private final @Nullable State to;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
    private final Set<State> from;

    Event(@Nullable State to, State... from) {
      this.to = to;
      this.from = Set.of(from);
    }

    /** The states of a member that has not failed, and {@code more}. */
    private static State[] active(State... more) {
      return Stream.concat(Stream.of(State.values()).filter(State::isActive), Stream.of(more))
          .toArray(State[]::new);
    }
  }

  /**
   * An error in one of {@code threads} stops the member at once, without an event, which needs
   * memory.
   */
  public Lifecycle(MemberId member, ThreadFailures threads) {
    this.member = member;
    this.threads = threads;
  }

  public State state() {
    State state = status.state();
    return threads.first() == null || state == CLOSED ? state : STOPPED;
  }

  /** See {@link State#isActive}. */
  public boolean isActive() {
    return state().isActive();
  }

  /** Whether it waits for a repair, or has stopped for damage that it cannot repair. */
  public boolean hasDamagedData() {
    Status now = status;
    return now.state() == OBSOLETE || now.availability().failure() instanceof CorruptionException;
  }

  public Availability availability() {
    return status.availability().orStoppedBy(threads);
  }

  /** Fires an event that has no cause, and returns whether it applied. */
  public boolean fire(Event event) {
    UnaryOperator<Availability> change =
        switch (event) {
          case FIND_EMPTY, FIND_DATA, BOOTSTRAP, JOIN, WITHDRAW, SETTLE -> UnaryOperator.identity();
          case OVERDUE -> Availability::overdue;
          case REOPEN -> Availability::catchingUp;
          default -> throw new IllegalArgumentException(event + " needs an argument");
        };
    return transition(event, change).isPresent();
  }

  /**
   * Fires an event that ends serving. A member that stays suspended keeps its first cause.
   *
   * @return the state that the member has left; empty if the event did not apply
   */
  public Optional<State> fire(Event event, StoreException cause) {
    return transition(
        event,
        switch (event) {
          case DAMAGE, REPLACE ->
              now -> status.state().isActive() ? now.awaitingRepair(cause) : now;
          case FILL_DISK, FORCE ->
              now -> status.state().isActive() ? now.awaitingReopen(cause) : now;
          case FAIL, ABORT, CLOSE -> now -> now.stopped(cause);
          default -> throw new IllegalArgumentException(event + " has no cause");
        });
  }

  /** Fires {@link Event#RESUME} for a member that has caught up at {@code revision}. */
  public boolean resume(long revision) {
    return transition(Event.RESUME, now -> now.servingFrom(revision)).isPresent();
  }

  private Optional<State> transition(Event event, UnaryOperator<Availability> change) {
    State from;
    boolean applies;
    synchronized (this) {
      from = status.state();
      applies =
          event.from.contains(from)
              && (event != Event.RESUME || status.availability().isSuspended());
      if (applies) {
        State to = Objects.requireNonNullElse(event.to, from);
        onTransition(from, event, to);
        status = new Status(to, change.apply(status.availability()));
      }
    }
    // Failures come from any thread and can overtake any event. Nothing else can.
    if (!applies && from.isActive()) {
      onIllegal(from, event);
    } else if (!applies) {
      log.debug("life cycle event was overtaken member={} state={} event={}", member, from, event);
    }
    return applies ? Optional.of(from) : Optional.empty();
  }

  private void onTransition(State from, Event event, State to) {
    log.debug("life cycle member={} from={} event={} to={}", member, from, event, to);
  }

  private void onIllegal(State state, Event event) {
    log.error(
        "illegal life cycle event is ignored; please report this bug member={} state={} event={}",
        member,
        state,
        event,
        new IllegalStateException("fired here"));
  }
}
