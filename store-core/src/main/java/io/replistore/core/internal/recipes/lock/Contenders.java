package io.replistore.core.internal.recipes.lock;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.admin.LockKind;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The keys of one lock, semaphore or election at one revision, oldest first. */
record Contenders(List<KeyValue> holders, List<KeyValue> waiters) {
  private static final Pattern TOTAL = Pattern.compile("of-(\\d{1,10})/.*");

  /** Applies the rules of {@link Predecessors} to all {@code entries} in {@code keys}. */
  static Contenders of(LockKind kind, RecipeKeys keys, List<KeyValue> entries) {
    KeyRange queue = kind == LockKind.SEMAPHORE ? keys.inner("holders").all() : keys.all();
    List<KeyValue> all =
        entries.stream()
            .filter(entry -> queue.contains(entry.key()))
            .sorted(Comparator.comparing(KeyValue::createRevision))
            .toList();
    if (all.isEmpty()) {
      return new Contenders(all, all);
    }
    int sharing =
        switch (kind) {
          case LOCK, ELECTION -> 1;
          case READ_WRITE_LOCK -> leadingReaders(keys.inner("read").all(), all);
          case SEMAPHORE ->
              fitting(
                  new Predecessors.Permits(queue, 0, permits(keys, all.getFirst(), entries)), all);
        };
    int holders = Math.max(1, sharing);
    return new Contenders(all.subList(0, holders), all.subList(holders, all.size()));
  }

  private static int leadingReaders(KeyRange readers, List<KeyValue> all) {
    return (int) all.stream().takeWhile(entry -> readers.contains(entry.key())).count();
  }

  private static int fitting(Predecessors permits, List<KeyValue> all) {
    long free = permits.space();
    int holders = 0;
    for (KeyValue entry : all) {
      free -= permits.share(entry.value());
      if (free < 0) {
        break;
      }
      holders++;
    }
    return holders;
  }

  /** The number is in each key. Up to 0.2.0, it has a key of its own. */
  private static int permits(RecipeKeys keys, KeyValue first, List<KeyValue> entries) {
    Matcher inKey = TOTAL.matcher(keys.inner("holders").rest(first.key()));
    String number =
        inKey.matches()
            ? inKey.group(1)
            : entries.stream()
                .filter(entry -> entry.key().equals(keys.key("permits")))
                .map(KeyValue::valueUtf8)
                .findFirst()
                .orElse("");
    try {
      return Integer.parseInt(number);
    } catch (NumberFormatException e) {
      return 1;
    }
  }

  Optional<KeyValue> holder(long token) {
    return holders.stream().filter(entry -> entry.createRevision().value() == token).findFirst();
  }
}
