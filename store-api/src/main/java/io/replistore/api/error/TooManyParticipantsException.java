package io.replistore.api.error;

/**
 * All participants of a double barrier have already entered, or some participants of its previous
 * round have not left yet. The caller has not entered.
 */
public final class TooManyParticipantsException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final int participants;

  /**
   * Reports that {@code subject} already has all its {@code participants}.
   *
   * @param subject a description for the message, such as {@code double barrier "import"}
   */
  public TooManyParticipantsException(String subject, int participants) {
    super(
        subject
            + " has all its participants: "
            + participants
            + "; wait for the next round, or raise the number everywhere");
    this.participants = participants;
  }

  /** Returns the number of participants that the barrier waits for. */
  public int participants() {
    return participants;
  }
}
