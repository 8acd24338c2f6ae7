package io.replistore.raft.internal.control.membership.change;

import java.security.SecureRandom;

/**
 * The numbers that identify membership changes. Changes that a leader initiates have negative
 * numbers, so that any leader can distinguish them from those requested by an application.
 */
final class ChangeNumbers {
  private static final SecureRandom RANDOM = new SecureRandom();

  private ChangeNumbers() {}

  static long ofLeader() {
    return RANDOM.nextLong() | Long.MIN_VALUE;
  }

  static long ofApplication() {
    return RANDOM.nextLong() & Long.MAX_VALUE;
  }

  static boolean isOfLeader(long number) {
    return number < 0;
  }
}
