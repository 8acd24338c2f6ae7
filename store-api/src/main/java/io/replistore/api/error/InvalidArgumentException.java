package io.replistore.api.error;

import io.replistore.api.internal.MessageText;
import java.time.Duration;

/** An argument is invalid, independently of the limits and the state of the store. */
public final class InvalidArgumentException extends RequestException {
  private static final long serialVersionUID = 1L;
  private static final int MESSAGE_CHARS_MAX = 2_000;

  private final String name;
  private final String actual;
  private final String requirement;

  /**
   * Reports that argument {@code name} has the value {@code actual}, which violates {@code
   * requirement}, a constant text such as "must be at least 1".
   */
  public InvalidArgumentException(String name, String actual, String requirement) {
    this(name, actual, actual, requirement);
  }

  /** Reports an invalid duration. {@link #actual} returns it in ISO-8601 format. */
  public static InvalidArgumentException ofDuration(
      String name, Duration actual, String requirement) {
    return new InvalidArgumentException(
        name, actual.toString(), MessageText.duration(actual), requirement);
  }

  /** Reports a value that may be a secret. The message masks it, and {@link #actual} returns it. */
  public static InvalidArgumentException ofSecret(String name, String actual, String requirement) {
    return new InvalidArgumentException(name, actual, MessageText.MASK, requirement);
  }

  private InvalidArgumentException(String name, String actual, String shown, String requirement) {
    super(MessageText.line(name + " " + requirement + ": " + shown, MESSAGE_CHARS_MAX));
    this.name = name;
    this.actual = actual;
    this.requirement = requirement;
  }

  /** Returns the name of the argument. */
  public String name() {
    return name;
  }

  /** Returns the value that was given. */
  public String actual() {
    return actual;
  }

  /** Returns the requirement that the value violates. */
  public String requirement() {
    return requirement;
  }
}
