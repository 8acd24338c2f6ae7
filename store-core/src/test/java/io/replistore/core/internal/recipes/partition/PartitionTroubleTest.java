package io.replistore.core.internal.recipes.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.recipes.ScriptedFixture;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** Participants that crash in a loop, or whose listener keeps failing. */
class PartitionTroubleTest extends ScriptedFixture {
  private final PartitionGroup group = recipes.partitions("g", 12);
  private final PartitionKeys layout = new PartitionKeys("g", 12);
  private final RecordingParticipant a = new RecordingParticipant();
  private final RecordingParticipant b = new RecordingParticipant();
  private final RecordingParticipant c = new RecordingParticipant();

  private void pass(Duration duration) {
    for (long i = 0; i < duration.dividedBy(BACKOFF); i++) {
      clock.advance(BACKOFF);
    }
  }

  private List<Participation> joinAll() {
    return List.of(group.join("a", a), group.join("b", b), group.join("c", c));
  }

  private List<Integer> shares() {
    return List.of(a.held.size(), b.held.size(), c.held.size());
  }

  /** Leaves the keys of a participant with the identity "pod" as a crash does. */
  private LeaseId joinAndCrash() {
    Participation crashing = group.join("c", c, o -> o.identity("pod"));
    List<KeyValue> before = keys("partitions/g");
    crashing.close();
    LeaseId lease = store.leases().grant(LONG).id();
    String suffix = PartitionKeys.suffixOf("pod");
    before.stream()
        .filter(key -> key.key().utf8().endsWith(suffix))
        .forEach(key -> store.kv().put(key.key(), key.value(), o -> o.lease(lease)));
    return lease;
  }

  @Test
  void crashLoop_withAnIdentity_holdsOneShare() {
    var _ = List.of(group.join("a", a), group.join("b", b));
    for (int i = 0; i < 5; i++) {
      joinAndCrash();
      assertThat(shares()).containsExactly(4, 4, 0);
    }
    long revoked = a.count("revoked");

    var _ = group.join("c", c, o -> o.identity("pod"));

    assertThat(shares()).containsExactly(4, 4, 4);
    assertThat(a.count("revoked")).isEqualTo(revoked);
  }

  @Test
  void brokenInstance_isTriedRarelyWithOnePartition_andShowsInHealth() {
    a.failsFor = partition -> true;
    List<Participation> all = joinAll();
    pass(LONG.multipliedBy(3));
    long revoked = b.count("revoked") + c.count("revoked");
    pass(LONG.multipliedBy(5));
    assertThat(b.count("revoked") + c.count("revoked") - revoked).isBetween(4L, 11L);
    assertThat(b.held.size() + c.held.size()).isBetween(11, 12);
    assertThat(registry.blocked().describe())
        .contains("group \"g\"", "no disk")
        .doesNotContain(";");

    a.failsFor = partition -> false;
    pass(LONG.plusSeconds(10));
    assertThat(shares()).containsExactly(4, 4, 4);
    assertThat(registry.blocked().describe()).isEmpty();
    all.forEach(Participation::close);
    assertNoLeaks();
  }

  @Test
  void partitionThatFailsEverywhere_isRetriedWithoutDisturbingTheOthers() {
    List.of(a, b, c).forEach(one -> one.failsFor = partition -> partition == 2);
    List<Participation> all = joinAll();
    pass(LONG.multipliedBy(3));
    List.of(a, b, c).forEach(one -> one.calls.clear());
    pass(LONG.multipliedBy(3));
    assertThat(shares()).containsExactlyInAnyOrder(4, 4, 3);
    assertThat(List.of(a, b, c))
        .flatMap(one -> one.calls)
        .containsOnly("failed 2")
        .hasSizeLessThan(250);
    assertThat(registry.blocked().describe()).contains("partition 2");

    all.get(2).close();
    assertThat(a.held.size() + b.held.size()).as("the leaver's move at once").isEqualTo(11);

    List.of(a, b).forEach(one -> one.failsFor = partition -> false);
    pass(LONG.plusSeconds(10));
    assertThat(shares()).containsExactly(6, 6, 0);
    assertThat(registry.blocked().describe()).isEmpty();
  }

  @Test
  void alone_keepsWhatWorksAndRetriesTheRest() {
    a.failsFor = partition -> partition < 5;
    Participation alone = group.join("a", a);
    pass(LONG);
    assertThat(a.held).hasSize(7);
    assertThat(a.count("revoked")).isZero();
    assertThat(registry.blocked().describe()).contains("no disk");

    alone.close();
    assertThat(registry.blocked().describe()).isEmpty();
    assertNoLeaks();
  }

  @Test
  void keyThatRelease040HasLeft_countsAsAMemberWithoutALimit() {
    a.failsFor = partition -> true;
    var _ = List.of(group.join("a", a), group.join("b", b));
    pass(Duration.ofSeconds(1));
    assertThat(b.held).hasSize(12);

    store
        .kv()
        .put(layout.members().key("old-1"), Bytes.of((byte) 1, (byte) 0, (byte) 12, (byte) '/'));

    assertThat(b.held).as("half, because the limit of a still applies").hasSize(6);
  }

  @Test
  void callsThatWaitForAThread_showInHealthUntilOneReturns() {
    Queue<Runnable> running = new ArrayDeque<>();
    listeners = running::add;
    Participation joined = recipes.partitions("large", 300).join("a", a);
    assertThat(running).as("as many as block in 0.4.0").hasSize(256);
    clock.advance(LONG);
    assertThat(registry.blocked().describe()).contains("group \"large\"", "256 calls");

    listeners = Runnable::run;
    running.forEach(Runnable::run);
    assertThat(a.held).hasSize(300);
    assertThat(registry.blocked().describe()).isEmpty();
    joined.close();
    assertNoLeaks();
  }

  @Test
  void onAssignedThatDoesTheWorkItself_recoversFromFailures() {
    Queue<Runnable> calls = new ArrayDeque<>();
    List<String> health = new ArrayList<>();
    listeners = calls::add;
    a.failsFor =
        partition -> {
          if (a.count("failed") < 3) {
            return true;
          }
          health.add(registry.blocked().describe());
          pass(LONG.multipliedBy(6));
          health.add(registry.blocked().describe());
          return false;
        };
    var _ = recipes.partitions("one", 1).join("a", a);
    for (int i = 0; i < 4; i++) {
      calls.remove().run();
      pass(Duration.ofSeconds(5));
    }
    listeners = Runnable::run;

    assertThat(health.get(0))
        .startsWith(
            "the listener of group \"one\" is blocked: onAssigned keeps failing for partition 0: ")
        .contains("no disk");
    assertThat(health.get(1)).isEmpty();
  }
}
