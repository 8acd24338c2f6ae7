package io.replistore.api.error;

/** An argument is invalid, independently of the limits and the state of the store. */
public final class InvalidArgumentException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final String name;
  private final String actual;
  private final String requirement;

  /**
   * Reports that argument {@code name} has the value {@code actual}, which violates {@code
   * requirement}, a constant text such as "must be at least 1".
   */
  public InvalidArgumentException(String name, String actual, String requirement) {
    super(name + " " + requirement + ": " + actual);
    this.name = name;
    this.actual = actual;
    this.requirement = requirement;
  }

  /** The name of the argument. */
  public String name() {
    return name;
  }

  /** The value that was given. */
  public String actual() {
    return actual;
  }

  /** The requirement that the value violates. */
  public String requirement() {
    return requirement;
  }
}
