package io.replistore.api.error;

/**
 * The data directory of a member no longer contains something that the member has acknowledged to
 * other members: a vote, or log entries. Files in it were deleted or replaced, or the disk has lost
 * them. If the member rejoined with what is left, the cluster could lose acknowledged writes. Move
 * the directory away and open the member with an empty one; it then rejoins the cluster. If the
 * missing files still exist, restoring them also solves the problem. If no other member has the
 * data, restore a backup instead, because an empty directory would start an empty cluster.
 *
 * <pre>{@code
 * try {
 *   store = RaftStore.open(config);
 * } catch (DataLostException e) {
 *   alert("give " + config.self() + " an empty directory", e);
 * }
 * }</pre>
 */
public final class DataLostException extends CorruptionException {
  private static final long serialVersionUID = 1L;

  /** Reports the loss described by {@code what}; the message adds the remedy. */
  public DataLostException(String what) {
    super(
        what,
        "move the directory away and reopen with an empty one to rejoin the cluster. If no other"
            + " member has the data, restore a backup instead; a member whose files were deleted"
            + " while it ran has saved one in its subdirectory kept",
        null);
  }
}
