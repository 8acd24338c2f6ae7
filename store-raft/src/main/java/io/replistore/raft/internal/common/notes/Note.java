package io.replistore.raft.internal.common.notes;

/**
 * The small files of a data directory. Each has one owner, which formats and parses its text.
 * IDENTITY, the vote and the commit marks are part of Raft's state, and have classes of their own.
 *
 * <p>A release deletes the files in {@code staging} that it does not know when it opens the
 * directory. So after a rollback, such a note cannot describe data that has changed since.
 */
public enum Note {
  /** The cluster has another history. The text is the reason. */
  DIVERGED("meta/DIVERGED", Content.TEXT, Durability.ATOMIC),
  /** The directory is a copy of one that is in use. The text is the reason. */
  CLONED("meta/CLONED", Content.TEXT, Durability.ATOMIC),
  /** A newer incarnation of the member was seen running. The text is the reason. */
  REPLACED("meta/REPLACED", Content.TEXT, Durability.ATOMIC),
  /** The data was built from the log, or verified since it was copied. */
  WITNESS("meta/WITNESS", Content.EMPTY, Durability.SYNCED_NAME),
  /** Members differed, and no majority has confirmed this member's data since. */
  DISPUTED("meta/DISPUTED", Content.EMPTY, Durability.SYNCED_NAME),
  /** When the recent repairs took place. */
  REPAIRS("REPAIRS", Content.TEXT, Durability.ATOMIC),
  /** The progress of the rollback window; see {@link UpgradeNote}. */
  UPGRADE("staging/UPGRADE", Content.CHECKSUMMED, Durability.ATOMIC),
  /** The state of the duties, which often fail on a full volume. A torn write delays an alarm. */
  DUTIES("staging/DUTIES", Content.CHECKSUMMED, Durability.IN_PLACE),
  /** How long this directory, while empty, was open beside the running member of its name. */
  OVERLAP("staging/OVERLAP", Content.CHECKSUMMED, Durability.IN_PLACE),
  /** The time from which a restart causes a corruption check again. */
  CHECK("staging/CHECK", Content.CHECKSUMMED, Durability.IN_PLACE),
  /** The sessions that a successor may revoke. {@code SessionFile} keeps this file open. */
  SESSIONS("staging/SESSIONS", Content.CHECKSUMMED, Durability.UNSYNCED),
  /** The volume has shrunk. It would otherwise look like a small one that the store has filled. */
  SHRUNK("staging/SHRUNK", Content.EMPTY, Durability.UNSYNCED),
  /** The bytes of quota per byte of the state's merged files, and the size of those files. */
  RATIO("staging/RATIO", Content.CHECKSUMMED, Durability.UNSYNCED);

  public enum Content {
    /** Only the existence of the file counts. */
    EMPTY,
    TEXT,
    /** A line with a checksum follows the text. A damaged or unreadable note counts as missing. */
    CHECKSUMMED
  }

  public enum Durability {
    /** A synced copy replaces the file, so a power failure leaves the old or the new text. */
    ATOMIC,
    /**
     * The file has a fixed size, and is overwritten and synced. That works on a full volume, but a
     * power failure can tear it.
     */
    IN_PLACE,
    /** The creation and the deletion of the file are synced. */
    SYNCED_NAME,
    /** The file survives a crash of the process, but not a power failure. */
    UNSYNCED
  }

  private final String path;
  private final Content content;
  private final Durability durability;

  Note(String path, Content content, Durability durability) {
    this.path = path;
    this.content = content;
    this.durability = durability;
  }

  /** The file, relative to the data directory. */
  public String path() {
    return path;
  }

  public Content content() {
    return content;
  }

  public Durability durability() {
    return durability;
  }
}
