package io.replistore.core.internal.store.codec;

import io.replistore.api.error.CorruptionException;

/**
 * The outcome of a command without its response. If the response is needed again, the state machine
 * recomputes it from the command and the history.
 *
 * @param id identifies the command
 * @param index the log index at which the command was applied
 * @param term the term of that entry
 * @param revision the store's revision after the command
 * @param kind whether the command was applied, or the reason for its rejection
 * @param first the first detail of a rejection; otherwise 0
 * @param second the second detail of a rejection; otherwise 0
 */
public record RememberedOutcome(
    Id id, long index, long term, long revision, Kind kind, long first, long second) {

  /** Creates an outcome whose kind has no numbers. */
  public RememberedOutcome(Id id, long index, long term, long revision, Kind kind) {
    this(id, index, term, revision, kind, 0, 0);
  }

  /**
   * Identifies a command.
   *
   * @param session the proposer
   * @param sequence the command's number within the session
   */
  public record Id(long session, long sequence) {
    // Written out, because linking the generated methods would delay the first write.
    @Override
    public boolean equals(Object other) {
      return other instanceof Id id && session == id.session && sequence == id.sequence;
    }

    @Override
    public int hashCode() {
      return 31 * Long.hashCode(session) + Long.hashCode(sequence);
    }
  }

  public enum Kind {
    /** Applied; the command created {@link RememberedOutcome#revision()}. */
    CHANGED(1, false),
    /** Applied without creating a revision. */
    UNCHANGED(2, false),
    /** Rejected for a reason that is not recorded. */
    REJECTED(3, false),
    /** A key did not exist. */
    KEY_NOT_FOUND(4, false),
    /** A lease did not exist. Detail: its ID. */
    LEASE_NOT_FOUND(5, true),
    /** A lease already existed. Detail: its ID. */
    LEASE_EXISTS(6, true),
    /** A revision was compacted. Details: the requested revision and the compact revision. */
    COMPACTED(7, true),
    /** A revision did not exist yet. Details: the requested and the current revision. */
    FUTURE_REVISION(8, true),
    /** The response was too large. Details: the limit and a lower bound of the size. */
    RESPONSE_TOO_LARGE(9, true),
    /** The quota was exceeded. Details: the size of the store and the quota. */
    NO_SPACE(10, true),
    /** The condition of a conditional write did not hold. Since format 3. */
    CONDITION_FAILED(11, false);

    private static final Kind[] KINDS = values();

    private final byte code;
    private final boolean hasNumbers;

    Kind(int code, boolean hasNumbers) {
      this.code = (byte) code;
      this.hasNumbers = hasNumbers;
    }

    /** Whether the command was applied. */
    public boolean isDone() {
      return this == CHANGED || this == UNCHANGED;
    }

    /** The kind that {@code code} stands for. */
    public static Kind of(byte code) {
      for (Kind kind : KINDS) {
        if (kind.code == code) {
          return kind;
        }
      }
      throw new CorruptionException("an outcome is of the unknown kind " + code);
    }

    /** The on-disk code. */
    public byte code() {
      return code;
    }

    boolean hasNumbers() {
      return hasNumbers;
    }
  }
}
