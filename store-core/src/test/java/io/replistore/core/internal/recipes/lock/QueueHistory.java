package io.replistore.core.internal.recipes.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchSignal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Follows the store revision by revision, and checks each guarded write against the preceding state
 * of the queue: only a holder's write may succeed, and tokens never decrease.
 */
public final class QueueHistory {
  public static final Bytes GUARDED = Bytes.utf8("guarded");

  private final Rule rule;
  private final Map<Bytes, KeyValue> queue = new HashMap<>();
  private final List<AssertionError> violations = new ArrayList<>();
  private long lastToken;
  private int writes;

  /** The holders, given all queue entries in creation order. */
  interface Rule {
    List<KeyValue> holders(List<KeyValue> queue);

    /** Whether there is at most one holder, so that the tokens of guarded writes never decrease. */
    boolean isExclusive();
  }

  public QueueHistory(ReplicatedStore store, Rule rule) {
    this.rule = rule;
    store.watch().watch(KeyRange.all(), o -> o, this::onSignal);
  }

  private void onSignal(WatchSignal signal) {
    try {
      // Guarded writes are alone in their revision, so order within one does not matter.
      signal.events().forEach(this::onEvent);
    } catch (AssertionError e) {
      violations.add(e);
    }
  }

  private void onEvent(Event event) {
    if (event.key().equals(GUARDED)) {
      onGuardedWrite(Long.parseLong(event.keyValue().valueUtf8()));
    } else if (!event.key().utf8().startsWith("/coordination/session/")) {
      if (event.type() == Event.Type.PUT) {
        queue.put(event.key(), event.keyValue());
      } else {
        queue.remove(event.key());
      }
    }
  }

  private void onGuardedWrite(long token) {
    writes++;
    assertThat(holders()).contains(token);
    assertThat(!rule.isExclusive() || token >= lastToken).as("tokens decrease").isTrue();
    lastToken = token;
  }

  /** The tokens of the current holders. */
  List<Long> holders() {
    List<KeyValue> inOrder =
        queue.values().stream().sorted(Comparator.comparing(KeyValue::createRevision)).toList();
    return rule.holders(inOrder).stream().map(kv -> kv.createRevision().value()).toList();
  }

  /** The number of queue entries. */
  public int size() {
    return queue.size();
  }

  /** The number of successful guarded writes. */
  int writes() {
    return writes;
  }

  public void throwIfViolated() {
    if (!violations.isEmpty()) {
      throw violations.get(0);
    }
  }
}
