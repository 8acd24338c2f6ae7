package io.replistore.api;

import io.replistore.api.error.InvalidArgumentException;

/**
 * The logical clock of the store: it increases by one with every request that modifies a key, and
 * all changes of one request share it.
 *
 * <p>An empty store is at revision 1; the first write creates revision 2. The semantics are those
 * of etcd's {@code revision}.
 *
 * <pre>{@code
 * Revision written = store.kv().put("/config/rate", "100").revision();
 * store.kv().get("/config/rate", o -> o.atRevision(written));
 * }</pre>
 *
 * @param value the number of the revision, which is never negative
 */
public record Revision(long value) implements Comparable<Revision> {
  /** The revision before all others: no key was ever created or changed at it. */
  public static final Revision ZERO = new Revision(0);

  /**
   * Validates the value.
   *
   * @throws InvalidArgumentException if {@code value} is negative
   */
  public Revision {
    if (value < 0) {
      throw new InvalidArgumentException("revision", Long.toString(value), "must not be negative");
    }
  }

  /**
   * Returns the revision with the given value.
   *
   * @throws InvalidArgumentException if {@code value} is negative
   */
  public static Revision of(long value) {
    return value == 0 ? ZERO : new Revision(value);
  }

  /**
   * Returns the revision after this one. A watch that has seen all changes up to this one resumes
   * there.
   */
  public Revision next() {
    return new Revision(value + 1);
  }

  /** Returns whether this revision is later than {@code other}; false if they are equal. */
  public boolean isAfter(Revision other) {
    return value > other.value;
  }

  /** Returns whether this revision is earlier than {@code other}; false if they are equal. */
  public boolean isBefore(Revision other) {
    return value < other.value;
  }

  @Override
  public int compareTo(Revision other) {
    return Long.compare(value, other.value);
  }

  @Override
  public String toString() {
    return Long.toString(value);
  }
}
