package io.replistore.api.error;

/** The condition with which a gateway authorizes a write did not hold. Nothing was written. */
public final class ConditionFailedException extends RequestException {
  private static final long serialVersionUID = 1L;

  /** Reports that the condition did not hold. */
  public ConditionFailedException() {
    super("the condition of the write did not hold; nothing was written");
  }
}
