package io.replistore.core.internal.recipes.barrier;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.coordination.DoubleBarrier;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.watch.Event;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.barrier.BarrierRounds.Departure;
import io.replistore.core.internal.recipes.barrier.BarrierRounds.Member;
import io.replistore.core.internal.recipes.barrier.BarrierRounds.Others;
import io.replistore.core.internal.recipes.barrier.BarrierRounds.Progress;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.runtime.EventWait;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.PendingDeletion;
import io.replistore.core.internal.recipes.session.SessionLease;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** One participant of a double barrier. */
public final class StoreDoubleBarrier implements DoubleBarrier {
  private final SessionSource sessions;
  private final BarrierRounds rounds;
  private final int participants;

  /** This participant, from the time that it has entered until all have left. */
  private @Nullable Own own;

  /** A participant in a round. */
  private static final class Own {
    final Member member;
    final Revision begun;

    /** Whether it may have left, because the outcome of an attempt is unknown. */
    boolean mayHaveLeft;

    boolean hasLeft;

    Own(Member member, Revision begun) {
      this.member = member;
      this.begun = begun;
    }
  }

  public StoreDoubleBarrier(SessionSource sessions, String name, int participants) {
    if (participants < 1) {
      throw new InvalidArgumentException(
          "participants", Integer.toString(participants), "must be at least 1");
    }
    this.sessions = sessions;
    this.rounds =
        new BarrierRounds(
            sessions.store(), name, participants, sessions.context().limits().txnOpsMax());
    this.participants = participants;
  }

  private Deadline deadline(Duration timeout) {
    return BlockingWaits.deadline(timeout, sessions.context().ticker());
  }

  @Override
  public int participants() {
    return participants;
  }

  @Override
  public boolean enter(Duration timeout) {
    sessions.checkPermitted("enter");
    Deadline deadline = deadline(timeout);
    if (own != null) {
      throw new IllegalStateException("this participant has already entered and has not left");
    }
    BoundSession session = sessions.now(deadline);
    Bytes key = rounds.newKey(session);
    try {
      Member member = rounds.join(session, key, deadline);
      own = awaitRound(member, deadline).map(begun -> new Own(member, begun)).orElse(null);
      return own != null;
    } catch (IndeterminateException e) {
      PendingDeletion.remove(session, key, PendingDeletion.Doubt.CREATION);
      throw e;
    } catch (RuntimeException | Error e) {
      PendingDeletion.remove(session, key, PendingDeletion.Doubt.OTHER);
      throw e;
    }
  }

  /** Waits until the round begins; empty if {@code member} has given up before. */
  private Optional<Revision> awaitRound(Member member, Deadline deadline) {
    try {
      rounds.beginIfLast(member, deadline);
      return awaitAll(member, deadline).or(() -> rounds.retreat(member, deadline));
    } catch (HoldLostException e) {
      throw e;
    } catch (UnavailableException e) {
      throw new IndeterminateException(
          "entering the barrier failed, but other participants may have counted this one", e);
    }
  }

  /** Waits until the round begins; empty on timeout. */
  private Optional<Revision> awaitAll(Member member, Deadline deadline) {
    Progress now = rounds.progress(member, deadline);
    while (now.begun().isEmpty()) {
      if (awaitChange(member, now.seen(), deadline) == EventWait.End.TIME_OVER) {
        return Optional.empty();
      }
      now = rounds.progress(member, deadline);
      member.session().checkUsable();
    }
    return now.begun();
  }

  private EventWait.End awaitChange(Member member, Revision since, Deadline deadline) {
    EventWait wait = new EventWait();
    SessionLease.Dependent stop = reason -> wait.stop();
    member.session().sessionLease().add(stop);
    try {
      return wait.await(
          sessions.store().watch(),
          rounds.all(),
          since.next(),
          events -> events.stream().anyMatch(event -> isChange(event, member)),
          deadline);
    } finally {
      member.session().sessionLease().remove(stop);
    }
  }

  private boolean isChange(Event event, Member member) {
    return event.type() == Event.Type.PUT
        ? event.key().equals(rounds.ready())
        : event.key().equals(member.key());
  }

  @Override
  public boolean leave(Duration timeout) {
    sessions.checkPermitted("leave");
    Deadline deadline = deadline(timeout);
    Own leaving = own;
    if (leaving == null) {
      throw new IllegalStateException("this participant has not entered");
    }
    boolean isLast = !leaving.hasLeft && depart(leaving, deadline) == Departure.LAST;
    leaving.hasLeft = true;
    boolean isOver = isLast || awaitOthers(leaving.begun, deadline);
    if (isOver && !isLast) {
      // The last participant may have died instead of leaving.
      leaving.member.session().sendIfApplicable(rounds.endIfEmpty(leaving.begun));
    }
    own = isOver ? null : leaving;
    return isOver;
  }

  /** The participant leaves whatever the request's outcome, so that others do not wait for it. */
  private Departure depart(Own leaving, Deadline deadline) {
    BoundSession session = leaving.member.session();
    Departure departure;
    try {
      departure = rounds.leave(leaving.member, deadline);
    } catch (IndeterminateException | UnavailableException e) {
      leaving.mayHaveLeft = true;
      PendingDeletion.remove(session, leaving.member.key(), PendingDeletion.Doubt.OTHER);
      throw e;
    }
    if (departure == Departure.GONE_BEFORE && !leaving.mayHaveLeft) {
      own = null;
      throw BoundSession.loss(
          session.lossReason().orElse(LossReason.DELETED),
          "the place in " + rounds.recipe(),
          "enter the barrier again");
    }
    return departure;
  }

  /** Waits until all participants have left the round that began at {@code begun}. */
  private boolean awaitOthers(Revision begun, Deadline deadline) {
    while (true) {
      Others others = rounds.others(begun, deadline);
      if (others.count() == 0) {
        return true;
      }
      AtomicLong left = new AtomicLong(others.count());
      EventWait.End end =
          new EventWait()
              .await(
                  sessions.store().watch(),
                  rounds.waiting(),
                  others.seen().next(),
                  events -> left.addAndGet(-deletes(events)) <= 0,
                  deadline);
      if (end == EventWait.End.TIME_OVER) {
        BlockingWaits.checkLeader(sessions.store());
      }
      if (end != EventWait.End.MISSED) {
        return end == EventWait.End.HAPPENED;
      }
    }
  }

  private static long deletes(List<Event> events) {
    return events.stream().filter(event -> event.type() == Event.Type.DELETE).count();
  }
}
