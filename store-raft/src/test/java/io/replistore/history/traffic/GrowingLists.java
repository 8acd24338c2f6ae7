package io.replistore.history.traffic;

import io.replistore.history.InvariantCheck;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/** The lists that are currently appended to. A list is retired once it is long. */
final class GrowingLists {
  private static final int LENGTH_MAX = 600;
  private static final int IMMEDIATE = 2;

  private final AtomicInteger first = new AtomicInteger();

  /** The name of a random list. */
  String any(Random random) {
    return String.valueOf(first.get() + random.nextInt(IMMEDIATE));
  }

  /** The list with {@code tag} appended; empty if it has reached its maximum length. */
  Optional<String> longer(Optional<String> list, String tag) {
    String longer = list.map(old -> old + InvariantCheck.SEPARATOR + tag).orElse(tag);
    if (longer.length() > LENGTH_MAX) {
      first.incrementAndGet();
      return Optional.empty();
    }
    return Optional.of(longer);
  }
}
