package io.replistore.history.traffic;

import io.replistore.history.InvariantCheck;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/** The lists that grow at present; one that has become long is left alone. */
final class GrowingLists {
  private static final int LENGTH_MAX = 600;
  private static final int IMMEDIATE = 2;

  private final AtomicInteger first = new AtomicInteger();

  /** The name of one of them. */
  String any(Random random) {
    return String.valueOf(first.get() + random.nextInt(IMMEDIATE));
  }

  /** A list with {@code tag} at its end; empty if it is long enough. */
  Optional<String> longer(Optional<String> list, String tag) {
    String longer = list.map(old -> old + InvariantCheck.SEPARATOR + tag).orElse(tag);
    if (longer.length() > LENGTH_MAX) {
      first.incrementAndGet();
      return Optional.empty();
    }
    return Optional.of(longer);
  }
}
