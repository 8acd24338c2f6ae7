package io.replistore.api;

import io.replistore.api.error.InvalidArgumentException;

/**
 * The Raft term (Raft paper, section 5.1): it increases with every election, and has at most one
 * leader.
 *
 * @param value the number of the term: always 1 in a store that is not replicated; zero only as
 *     long as a member has never known a leader
 */
public record Term(long value) implements Comparable<Term> {
  /**
   * Validates the value.
   *
   * @throws InvalidArgumentException if {@code value} is negative
   */
  public Term {
    if (value < 0) {
      throw new InvalidArgumentException("term", Long.toString(value), "must not be negative");
    }
  }

  @Override
  public int compareTo(Term other) {
    return Long.compare(value, other.value);
  }

  @Override
  public String toString() {
    return Long.toString(value);
  }
}
