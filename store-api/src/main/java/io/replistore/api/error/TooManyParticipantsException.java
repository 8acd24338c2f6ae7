package io.replistore.api.error;

/**
 * All participants of a double barrier have already entered, or some participants of its previous
 * round have not left yet. The caller has not entered.
 */
public final class TooManyParticipantsException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final int participants;

  /** Reports that the barrier already has all its {@code participants}. */
  public TooManyParticipantsException(int participants) {
    super("the barrier has all its participants: " + participants);
    this.participants = participants;
  }

  /** The number of participants that the barrier waits for. */
  public int participants() {
    return participants;
  }
}
