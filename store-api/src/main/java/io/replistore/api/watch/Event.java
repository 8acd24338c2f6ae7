package io.replistore.api.watch;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import org.jspecify.annotations.Nullable;

/**
 * A change to one key.
 *
 * @param type put or delete
 * @param keyValue the entry after the change. For a delete, only its key and modRevision are set;
 *     the value is empty, and all other numbers are zero
 * @param previous whether the event contains the entry before the change, and if not, why
 * @param previousKeyValue the entry before the change; null unless {@code previous} is {@link
 *     Previous#PRESENT}
 */
public record Event(
    Type type, KeyValue keyValue, Previous previous, @Nullable KeyValue previousKeyValue) {

  /** What happened to the key. */
  public enum Type {
    /** The key was put. */
    PUT,
    /** The key was deleted, by a request or because its lease expired or was revoked. */
    DELETE
  }

  /** Whether the event contains the entry before the change. */
  public enum Previous {
    /** The previous entry is not included, because the watcher did not request it. */
    NOT_REQUESTED,
    /** The previous entry is not included, because the key did not exist. */
    ABSENT,
    /** The previous entry is included. */
    PRESENT,
    /**
     * The previous entry is not included, because it was compacted before this event was delivered
     * to the watcher.
     */
    COMPACTED
  }

  /** Returns the key that changed. */
  public Bytes key() {
    return keyValue.key();
  }

  /** Returns the revision of the change. */
  public Revision revision() {
    return keyValue.modRevision();
  }

  /** Returns whether this is the put that created the key. */
  public boolean isCreate() {
    return type == Type.PUT && keyValue.createRevision().equals(keyValue.modRevision());
  }
}
