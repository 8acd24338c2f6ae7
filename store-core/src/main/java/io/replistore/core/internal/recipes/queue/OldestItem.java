package io.replistore.core.internal.recipes.queue;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.core.internal.recipes.admin.AdminScope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Finds the age of a queue's oldest item without reading all of the queue. */
record OldestItem(AdminScope scope, ItemOrder order, QueueKeys keys) {
  /** Within one priority, key order differs from creation order only among concurrent adds. */
  private static final int KEYS_PER_READ = 32;

  /** With more priorities than these reads cover, the result is a lower bound. */
  private static final int READS_MAX = 64;

  Duration age() {
    return order == ItemOrder.DELAY
        ? overdue()
        : firstCreated().map(scope::ageOf).orElse(Duration.ZERO);
  }

  private Duration overdue() {
    long now = scope.sessions().context().ticker().epochMillis();
    return head(keys.items()).stream()
        .findFirst()
        .map(first -> Duration.ofMillis(Math.max(0, now - order.dueMillis(keys.id(first.key())))))
        .orElse(Duration.ZERO);
  }

  private Optional<Revision> firstCreated() {
    List<Revision> created = new ArrayList<>();
    KeyRange rest = keys.items();
    for (int reads = 0; reads < READS_MAX && !rest.isEmpty(); reads++) {
      List<KeyValue> head = head(rest);
      head.forEach(item -> created.add(item.createRevision()));
      rest = head.isEmpty() ? KeyRange.none() : laterPriorities(head.getLast());
    }
    return created.stream().min(Comparator.naturalOrder());
  }

  private KeyRange laterPriorities(KeyValue item) {
    KeyRange same = KeyRange.prefix(keys.item(order.prefix(keys.id(item.key()))));
    return same.equals(keys.items())
        ? KeyRange.none()
        : KeyRange.closedOpen(
            Objects.requireNonNull(same.endExclusive()),
            Objects.requireNonNull(keys.items().endExclusive()));
  }

  private List<KeyValue> head(KeyRange items) {
    return scope.firstKeys(items, KEYS_PER_READ).stream()
        .filter(item -> order.fits(keys.id(item.key())))
        .toList();
  }
}
