package io.replistore.raft.internal.lifecycle;

import static io.replistore.raft.internal.lifecycle.Lifecycle.State.BOOTSTRAPPING;
import static io.replistore.raft.internal.lifecycle.Lifecycle.State.CLOSED;
import static io.replistore.raft.internal.lifecycle.Lifecycle.State.DAMAGED;
import static io.replistore.raft.internal.lifecycle.Lifecycle.State.DECIDING;
import static io.replistore.raft.internal.lifecycle.Lifecycle.State.DISK_FULL;
import static io.replistore.raft.internal.lifecycle.Lifecycle.State.JOINING;
import static io.replistore.raft.internal.lifecycle.Lifecycle.State.OBSOLETE;
import static io.replistore.raft.internal.lifecycle.Lifecycle.State.OPENING;
import static io.replistore.raft.internal.lifecycle.Lifecycle.State.RECOVERING;
import static io.replistore.raft.internal.lifecycle.Lifecycle.State.RUNNING;
import static io.replistore.raft.internal.lifecycle.Lifecycle.State.STOPPED;
import static io.replistore.raft.internal.lifecycle.Lifecycle.State.WITHDRAWING;

import io.replistore.api.cluster.MemberId;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where a member is in its life cycle. Its role in the cluster is not part of this: that is
 * replicated state. Any thread.
 */
public final class Lifecycle {
  private static final Logger log = LoggerFactory.getLogger(Lifecycle.class);

  private final MemberId member;
  private volatile State state = OPENING;

  public enum State {
    /** It reads its directory, and checks that it is no clone. */
    OPENING,
    /** It has no log entry, and stays out of Raft until its peers have reported. */
    DECIDING,
    /** It runs as an initial member of a new cluster, without a log entry so far. */
    BOOTSTRAPPING,
    /** It runs as a new incarnation, and waits to be admitted. */
    JOINING,
    /** It stops its Raft node to decide again. */
    WITHDRAWING,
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
      return this == DECIDING || this == BOOTSTRAPPING || this == JOINING || this == WITHDRAWING;
    }
  }

  /** All transitions. A test compares them with the diagram in the manual. */
  public enum Event {
    FIND_EMPTY(DECIDING, OPENING),
    FIND_DATA(RUNNING, OPENING),
    BOOTSTRAP(BOOTSTRAPPING, OPENING, DECIDING),
    JOIN(JOINING, OPENING, DECIDING),
    CONTRADICT(WITHDRAWING, BOOTSTRAPPING, JOINING),
    WITHDRAW(DECIDING, WITHDRAWING),
    SETTLE(RUNNING, BOOTSTRAPPING, JOINING, WITHDRAWING),
    DAMAGE(DAMAGED, active()),
    REPLACE(OBSOLETE, active(DAMAGED)),
    FILL_DISK(DISK_FULL, active()),
    FORCE(RECOVERING, RUNNING, DAMAGED),
    REOPEN(OPENING, DAMAGED, OBSOLETE, DISK_FULL, RECOVERING),
    STOP(STOPPED, active(DAMAGED, OBSOLETE, DISK_FULL, RECOVERING)),
    CLOSE(CLOSED, active(DAMAGED, OBSOLETE, DISK_FULL, RECOVERING, STOPPED));

    private final State to;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
    private final Set<State> from;

    Event(State to, State... from) {
      this.to = to;
      this.from = Set.of(from);
    }

    /** The states of a member that has not failed, and {@code more}. */
    private static State[] active(State... more) {
      return Stream.concat(
              Stream.of(OPENING, DECIDING, BOOTSTRAPPING, JOINING, WITHDRAWING, RUNNING),
              Stream.of(more))
          .toArray(State[]::new);
    }
  }

  public Lifecycle(MemberId member) {
    this.member = member;
  }

  public State state() {
    return state;
  }

  /**
   * Makes a transition. Events come from many threads, so one that another has overtaken is
   * ignored.
   *
   * @return whether {@code event} applies to the current state
   */
  public synchronized boolean fire(Event event) {
    if (!event.from.contains(state)) {
      return false;
    }
    log.debug("life cycle member={} from={} event={} to={}", member, state, event, event.to);
    state = event.to;
    return true;
  }
}
