package io.replistore.api.internal;

import java.util.Set;

/** What the JSON of the gateway and of the actuator masks unless the caller may see values. */
public final class SensitiveFields {
  /** The fields that hold a stored value, or a default. */
  public static final Set<String> VALUES =
      Set.of("value", "valueStart", "before", "after", "defaultValue", "effectiveValue");

  /** The fields with a message that may quote such a value. */
  public static final Set<String> MESSAGES = Set.of("error", "rejection");

  /** In a health problem's description, this precedes paths and the messages of exceptions. */
  public static final String DETAILS = "; details: ";

  private SensitiveFields() {}

  /** The description of a health problem, with its details masked. */
  public static String maskDetails(String description) {
    int start = description.indexOf(DETAILS);
    return start < 0 ? description : description.substring(0, start) + DETAILS + MessageText.MASK;
  }
}
