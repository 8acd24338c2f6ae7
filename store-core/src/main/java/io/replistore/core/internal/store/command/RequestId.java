package io.replistore.core.internal.store.command;

/**
 * Identifies a command, so that duplicates in the log can be detected.
 *
 * @param session a random number chosen by the proposer
 * @param sequence the command's number within the session; not negative
 * @param afterIndex an index that was committed before the first copy was proposed, so every copy
 *     comes after that index; not negative
 */
public record RequestId(long session, long sequence, long afterIndex) {
  public RequestId {
    if (sequence < 0 || afterIndex < 0) {
      throw new IllegalArgumentException("sequence and afterIndex must not be negative");
    }
  }
}
