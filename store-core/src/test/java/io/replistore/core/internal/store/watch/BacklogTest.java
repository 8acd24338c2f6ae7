package io.replistore.core.internal.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchSignal.Events;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The limits on one watcher's backlog. */
final class BacklogTest {
  private static final Bytes KEY = Bytes.utf8("k");
  private static final int HALF = (int) Backlog.BYTES_MAX / 2;

  private final Backlog backlog = new Backlog(4);

  private static KeyValue entry(int valueBytes) {
    return new KeyValue(
        KEY, Bytes.of(new byte[valueBytes]), Revision.of(2), Revision.of(2), 1, LeaseId.NONE);
  }

  private static Event event(int valueBytes, @Nullable KeyValue previous) {
    return new Event(
        Event.Type.PUT,
        entry(valueBytes),
        previous == null ? Event.Previous.ABSENT : Event.Previous.PRESENT,
        previous);
  }

  private static Events events(int count, int valueBytes) {
    return new Events(Collections.nCopies(count, event(valueBytes, null)), Revision.of(2));
  }

  @Test
  void offer_eventLimitReached_isRejected() {
    assertThat(backlog.offer(events(3, 0))).isTrue();
    assertThat(backlog.offer(events(2, 0))).isFalse();
    assertThat(backlog.offer(events(1, 0))).isTrue();
    assertThat(backlog.offer(events(1, 0))).isFalse();
  }

  @Test
  void offer_byteLimitReached_isRejected() {
    assertThat(backlog.offer(events(1, HALF - 1))).isTrue();
    assertThat(backlog.offer(events(1, HALF))).isFalse();
    assertThat(backlog.offer(events(1, HALF - 1))).isTrue();
    assertThat(backlog.offer(events(1, 0))).isFalse();
  }

  @Test
  void offer_previousEntries_count() {
    Events both = new Events(List.of(event(0, entry(HALF - 2))), Revision.of(2));
    assertThat(backlog.offer(both)).isTrue();
    assertThat(backlog.offer(both)).isTrue();
    assertThat(backlog.offer(events(1, 0))).isFalse();
  }

  @Test
  void offer_emptyBacklog_acceptsAnySize() {
    assertThat(backlog.offer(events(5, HALF))).isTrue();
    assertThat(backlog.offer(events(1, 0))).isFalse();
  }

  @Test
  void takeRequests_nothingRequestedOrRevisionNotReached_false() {
    assertThat(backlog.takeRequests(100)).isFalse();
    backlog.requestProgress(5);
    assertThat(backlog.takeRequests(4)).isFalse();
    assertThat(backlog.takeRequests(5)).isTrue();
    assertThat(backlog.takeRequests(100)).isFalse();
  }

  @Test
  void takeRequests_betweenFirstAndLast_respondsToEachAtItsRevision() {
    backlog.requestProgress(5);
    backlog.requestProgress(7);
    backlog.requestProgress(9);

    assertThat(backlog.takeRequests(6)).isTrue();
    assertThat(backlog.takeRequests(8)).isFalse();
    assertThat(backlog.takeRequests(9)).isTrue();
    assertThat(backlog.takeRequests(9)).isFalse();
  }

  @Test
  void poll_freesSpace() {
    backlog.offer(events(4, HALF));
    assertThat(backlog.poll()).isNotNull();
    assertThat(backlog.offer(events(1, HALF - 1))).isTrue();
    assertThat(backlog.offer(events(1, HALF - 1))).isTrue();
    assertThat(backlog.offer(events(1, 0))).isFalse();
    backlog.clear();
    assertThat(backlog.offer(events(1, HALF - 1))).isTrue();
    assertThat(backlog.offer(events(1, HALF - 1))).isTrue();
  }
}
