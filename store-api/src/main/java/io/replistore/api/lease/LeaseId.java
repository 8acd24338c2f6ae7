package io.replistore.api.lease;

import org.jspecify.annotations.Nullable;

/**
 * The ID of a lease. IDs that the store chooses are positive random 63-bit numbers, so an ID is
 * practically never reused after its lease has ended.
 *
 * <pre>{@code
 * LeaseId id = LeaseId.of(0x5eed); // chosen by the application; stable across restarts
 * store.leases().grant(id, Duration.ofSeconds(10));
 * }</pre>
 *
 * @param value any number; zero only in {@link #NONE}
 */
public record LeaseId(long value) implements Comparable<LeaseId> {
  /** Means "no lease", for example for a key that is not attached to one. */
  public static final LeaseId NONE = new LeaseId(0);

  /** Returns the ID with the given value; zero gives {@link #NONE}. */
  public static LeaseId of(long value) {
    return value == 0 ? NONE : new LeaseId(value);
  }

  /** Returns whether this is {@link #NONE}. */
  public boolean isNone() {
    return value == 0;
  }

  @Override
  public int compareTo(LeaseId other) {
    return Long.compare(value, other.value);
  }

  // Written out, because linking the generated methods would delay the first lock on every member.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof LeaseId id && value == id.value;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(value);
  }

  /** Returns the value in hexadecimal, as etcd's tools show it. */
  @Override
  public String toString() {
    return Long.toHexString(value);
  }
}
