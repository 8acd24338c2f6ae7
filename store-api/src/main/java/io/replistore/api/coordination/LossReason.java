package io.replistore.api.coordination;

/** Why a session has ended, or why a resource that was held with it is lost. */
public enum LossReason {
  /**
   * The store has confirmed that the lease of the session no longer exists: it was not renewed in
   * time, or was revoked.
   */
  EXPIRED,

  /**
   * By the clock of this process, no renewal was acknowledged within the TTL minus the safety
   * margin, or this member was unable to apply writes for that long. It is not known whether the
   * lease still exists, so the session counts as permanently lost.
   */
  UNCONFIRMED,

  /** The session was closed. */
  CLOSED,

  /** The store was closed, or has stopped itself after a failure. */
  STORE_CLOSED,

  /**
   * The holder's key is gone: its lease expired or was revoked, or the key was deleted. This is
   * reported as soon as this member has applied the deletion.
   */
  DELETED
}
