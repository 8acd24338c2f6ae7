package io.replistore.core.recipes.queue;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps the workers of different processes from claiming the same items of a backlog. If all took
 * the first one, all but one would lose each race, and every further process would only add failed
 * writes. So a process that loses races picks at random among more and more of the first items, and
 * returns to the first while it wins. Guarded by the monitor's lock.
 */
final class Spread {
  static final int ITEMS_MAX = 64;

  /** Each win narrows it by one item, so about one claim in nine is lost. */
  private static final int ITEMS_PER_LOSS = 8;

  private int items = 1;

  void onClaim(boolean isWon) {
    items = isWon ? Math.max(1, items - 1) : Math.min(ITEMS_MAX, items + ITEMS_PER_LOSS);
  }

  boolean isActive() {
    return items > 1;
  }

  /** {@code first}, or one of the items that follow it and are {@code eligible}. */
  <T> T pick(T first, Stream<T> following, Predicate<T> eligible) {
    List<T> others = following.limit(items - 1L).filter(eligible).toList();
    int choice = ThreadLocalRandom.current().nextInt(others.size() + 1);
    return choice == others.size() ? first : others.get(choice);
  }
}
