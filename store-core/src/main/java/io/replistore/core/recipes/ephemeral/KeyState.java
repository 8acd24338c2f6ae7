package io.replistore.core.recipes.ephemeral;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.coordination.Session;
import io.replistore.api.lease.LeaseId;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The known state of an ephemeral key, and of the sessions it was put with. It calls nothing that
 * takes a lock, so it can be used with any lock held.
 */
final class KeyState {
  /**
   * How many leases of earlier sessions are remembered. The key can only be on one of the last two.
   */
  private static final int OWN_LEASES_MAX = 16;

  private final Set<LeaseId> own = new LinkedHashSet<>();
  private boolean hasReplacedSession; // since the last success
  private @Nullable Session session; // null before the first one is open
  private @Nullable Content put; // as far as is known
  private Revision putAt = Revision.ZERO; // the revision of the last put
  private @Nullable KeyValue watched; // the newest put on an own lease, until it is compared
  private boolean overwrites; // overwrites any existing key, until its first successful put
  private long losses;
  private boolean running;
  private boolean ended;

  record Content(LeaseId lease, Bytes value) {}

  /**
   * The content that the key should have.
   *
   * @param session whose lease it is on; empty if none was opened yet
   * @param losses how often the key had been lost when this was determined
   * @param isNeeded whether there is something to do
   */
  record Desired(Content content, Optional<Session> session, long losses, boolean isNeeded) {}

  /**
   * The initial state, in which the key is not known to be written.
   *
   * @param overwrites whether to take over a key written by another owner
   * @param session the first session, if one is open
   */
  KeyState(boolean overwrites, Optional<Session> session) {
    this.overwrites = overwrites;
    this.session = session.orElse(null);
    session.ifPresent(opened -> own.add(opened.lease()));
  }

  /** The session that the key is on, or will be; empty before the first one is open. */
  synchronized Optional<Session> session() {
    return Optional.ofNullable(session);
  }

  /** Whether {@code entry} was put for another owner, and not replaced by this one since. */
  synchronized boolean isForeign(KeyValue entry) {
    return !isOwn(entry.lease()) && entry.modRevision().isAfter(putAt);
  }

  /** Whether a key on {@code lease} was put for this owner. */
  synchronized boolean isOwn(LeaseId lease) {
    return own.contains(lease);
  }

  /** Whether {@code used} is the key's current session. */
  synchronized boolean needs(Session used) {
    return used == session && !ended;
  }

  /** Whether the key has the wanted content. */
  synchronized boolean isUp() {
    return !running && put != null;
  }

  /**
   * The watcher has seen a put that is not foreign. It may come from a request whose response was
   * lost, or from a client that kept the lease.
   *
   * @return whether the key may need another put
   */
  synchronized boolean onPut(KeyValue entry) {
    if (!isOwn(entry.lease())) {
      return false;
    }
    overwrites = false;
    watched = entry;
    return entry.modRevision().isAfter(putAt);
  }

  synchronized boolean overwrites() {
    return overwrites;
  }

  synchronized boolean isEnded() {
    return ended;
  }

  /** The key was put with {@code content} before there was a run. */
  synchronized void start(Content content) {
    put = content;
    overwrites = false;
  }

  /** The key is gone, or may be. Returns the result of {@link #begin}. */
  synchronized boolean lose() {
    put = null;
    losses++;
    return begin();
  }

  /** True if the caller has to start a run, and false if there already is one. */
  synchronized boolean begin() {
    boolean idle = !running && !ended;
    running |= idle;
    return idle;
  }

  /**
   * The desired state. If it is already reached, this ends the run. {@code wanted} is read under
   * the lock, so a later change to it starts another run.
   */
  synchronized Desired desired(Supplier<Bytes> wanted) {
    if (watched != null && watched.modRevision().isAfter(putAt) && put != null) {
      put = new Content(watched.lease(), watched.value());
    }
    watched = null;
    LeaseId lease = session == null ? LeaseId.NONE : session.lease();
    Content next = new Content(lease, wanted.get());
    running = !ended && !next.equals(put);
    hasReplacedSession &= running;
    return new Desired(next, Optional.ofNullable(session), losses, running);
  }

  /**
   * The key got the content of {@code desired} in {@code revision}, and has it unless it was lost
   * again in the meantime.
   */
  synchronized void confirm(Desired desired, Revision revision) {
    put = losses == desired.losses() ? desired.content() : null;
    putAt = revision;
    overwrites = false;
  }

  /** Uses {@code opened} from here on; false if the key has ended. */
  synchronized boolean adopt(Session opened) {
    if (ended) {
      return false;
    }
    session = opened;
    own.add(opened.lease());
    if (own.size() > OWN_LEASES_MAX) {
      own.remove(own.iterator().next());
    }
    return true;
  }

  /** The session is being replaced; true if that is the first time since the last success. */
  synchronized boolean replaceSession() {
    boolean isFirst = !hasReplacedSession;
    hasReplacedSession = true;
    return isFirst;
  }

  synchronized void end() {
    ended = true;
  }
}
