package io.replistore.core.internal.recipes.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.topic.Topic;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.common.time.RevisionAges;
import io.replistore.core.internal.recipes.Attempt;
import io.replistore.core.internal.recipes.ScriptedFixture;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How often a publisher checks for old messages, and how it continues after a partial removal. */
class TopicTrimmingTest extends ScriptedFixture {
  /** So long that checks by age are one minute apart. */
  private static final Duration KEPT = Duration.ofMinutes(RevisionAges.RESOLUTION);

  private final Topic<String> byAge = recipes.topic("t", Codec.utf8(), o -> o.keepFor(KEPT));

  private List<String> kept() {
    return keys("topic/t/m").stream().map(KeyValue::valueUtf8).toList();
  }

  /** Each check starts by reading the revision of the last removed message. */
  private int checks() {
    return script.count("kv.get");
  }

  /** One publisher in many also checks after its first message, at random. */
  @Test
  void byCount_checksEvery32MessagesWithoutAScan() {
    Topic<String> topic = recipes.topic("t", Codec.utf8());
    topic.publish("first");
    int before = checks();
    for (int i = 1; i < 3 * 32; i++) {
      topic.publish("m");
    }
    assertThat(checks() - before).isEqualTo(3);
    assertThat(script.count("kv.stream")).isZero();
  }

  @Test
  void failingChecks_raiseTheAlarm_untilThatTopicIsTrimmed() {
    Topic<String> failing = recipes.topic("t", Codec.utf8(), o -> o.messagesMax(1));
    Topic<String> working = recipes.topic("other", Codec.utf8(), o -> o.messagesMax(1));
    for (int minute = 0; minute <= 30; minute++) {
      assertThat(registry.context().duties().alarms()).isEmpty();
      script.reject("kv.get", new UnavailableException("injected"));
      failing.publish("m");
      working.publish("m");
      clock.advance(Duration.ofMinutes(1));
    }
    assertThat(registry.context().duties().alarms().get(Alarm.DUTY_OVERDUE))
        .contains("topic \"t\"", "injected");

    failing.publish("m");
    assertThat(registry.context().duties().alarms()).isEmpty();
  }

  @Test
  void byAge_checksAreRateLimited() {
    for (int i = 0; i < 3; i++) {
      byAge.publish("old");
      clock.advance(Duration.ofMinutes(1));
    }
    clock.advance(KEPT.minusSeconds(150));
    byAge.publish("a");
    assertThat(kept()).containsExactly("old", "old", "a");

    clock.advance(Duration.ofSeconds(59));
    byAge.publish("b");
    assertThat(kept()).containsExactly("old", "old", "a", "b");

    clock.advance(Duration.ofSeconds(1));
    byAge.publish("c");
    assertThat(kept()).containsExactly("old", "a", "b", "c");
  }

  @Test
  void backlog_exceedsOneCheck_theNextPublishContinues() {
    for (int i = 0; i < 5; i++) {
      byAge.publishAll(Collections.nCopies(100, "old"));
      clock.advance(Duration.ofMinutes(1));
    }
    clock.advance(KEPT);
    byAge.publish("a");
    assertThat(kept()).hasSize(101);
    byAge.publish("b");
    assertThat(kept()).containsExactly("a", "b");
  }

  @Test
  void removal_conflictsWithAnotherPublisher_theNextPublishRetries() {
    byAge.publish("old");
    clock.advance(KEPT);
    script.before(
        "kv.range",
        () ->
            store.kv().put(Bytes.utf8("/coordination/topic/t/trimmed"), Codec.int64().encode(1L)));
    byAge.publish("a");
    assertThat(kept()).containsExactly("old", "a");
    byAge.publish("b");
    assertThat(kept()).containsExactly("a", "b");
  }

  @Test
  void removal_fails_thePublishSucceedsAndAnotherThreadRetries() {
    byAge.publish("old");
    clock.advance(KEPT);
    script.reject("kv.range", new NoLeaderException());
    byAge.publish("a");
    Attempt.of(() -> byAge.publish("b")).value();
    assertThat(kept()).containsExactly("a", "b");
  }

  @Test
  void smallTransactionLimit_leavesSpaceForTheTrimMark() {
    try (ReplicatedStore small =
        InMemoryStore.create(
            o -> o.ticker(clock).limits(o.limits().toBuilder().txnOpsMax(16).build()))) {
      Topic<String> topic = small.coordination().topic("t", Codec.utf8());
      assertThatThrownBy(() -> topic.publishAll(Collections.nCopies(16, "m")))
          .isInstanceOf(LimitExceededException.class)
          .hasMessageContaining("15");
    }
  }
}
