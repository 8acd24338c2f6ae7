package io.replistore.core.internal.store.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimerWheelTest {
  private final TimerWheel wheel = new TimerWheel(0);

  @Test
  void nextTick_empty_isNever() {
    assertThat(wheel.nextTick()).isEqualTo(TimerWheel.NEVER);
    assertThat(wheel.poll(1_000_000)).isNull();
  }

  @ParameterizedTest
  @ValueSource(
      longs = {1, 63, 64, 65, 4_095, 4_096, 262_143, 1L << 42, (1L << 62) + 1, Long.MAX_VALUE - 1})
  void poll_oneNode_isReturnedAtItsTickAndNotBefore(long tick) {
    Node node = new Node("a");
    wheel.schedule(node, tick);
    assertThat(wheel.poll(tick - 1)).isNull();
    assertThat(wheel.nextTick()).isLessThanOrEqualTo(tick);
    assertThat(wheel.poll(tick)).isSameAs(node);
    assertThat(node.isScheduled()).isFalse();
    assertThat(wheel.nextTick()).isEqualTo(TimerWheel.NEVER);
  }

  @Test
  void schedule_nowOrBefore_isDueAtOnce() {
    wheel.poll(100);
    Node now = new Node("now");
    Node past = new Node("past");
    wheel.schedule(now, 100);
    wheel.schedule(past, 7);
    assertThat(wheel.nextTick()).isEqualTo(100);
    assertThat(pollAll(100)).containsExactlyInAnyOrder("now", "past");
  }

  @Test
  void schedule_again_countsOnlyTheLastTick() {
    Node node = new Node("a");
    wheel.schedule(node, 5);
    wheel.schedule(node, 500);
    assertThat(wheel.poll(499)).isNull();
    assertThat(wheel.poll(500)).isSameAs(node);
  }

  @Test
  void schedule_never_removesTheNode() {
    Node node = new Node("a");
    wheel.schedule(node, 5);
    wheel.schedule(node, TimerWheel.NEVER);
    assertThat(node.isScheduled()).isFalse();
    assertThat(wheel.nextTick()).isEqualTo(TimerWheel.NEVER);
  }

  @Test
  void cancel_oneOfTwoInASlot_leavesTheOther() {
    Node gone = new Node("gone");
    Node stays = new Node("stays");
    wheel.schedule(gone, 70);
    wheel.schedule(stays, 70);
    wheel.cancel(gone);
    wheel.cancel(gone);
    assertThat(pollAll(70)).containsExactly("stays");
  }

  @Test
  void cancel_dueNode_isNotPolled() {
    Node a = new Node("a");
    Node b = new Node("b");
    wheel.schedule(a, 3);
    wheel.schedule(b, 3);
    TimerWheel.Node first = wheel.poll(3);
    wheel.cancel(first == a ? b : a);
    assertThat(wheel.poll(3)).isNull();
  }

  @Test
  void isScheduledBy_comparesTicks() {
    Node node = new Node("a");
    assertThat(node.isScheduledBy(TimerWheel.NEVER)).isFalse();
    wheel.schedule(node, 9);
    assertThat(node.isScheduledBy(8)).isFalse();
    assertThat(node.isScheduledBy(9)).isTrue();
  }

  @Test
  void poll_digitsCarry_keepsOrder() {
    wheel.poll(63);
    for (long tick : new long[] {4_096, 64, 4_095, 128, 4_097}) {
      wheel.schedule(new Node(Long.toString(tick)), tick);
    }
    assertThat(pollAll(5_000)).containsExactly("64", "128", "4095", "4096", "4097");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 20_260_101})
  void poll_randomUse_agreesWithAPriorityQueue(long seed) {
    Random random = new Random(seed);
    PriorityQueue<Long> expected = new PriorityQueue<>();
    Map<Node, Long> scheduled = new HashMap<>();
    long now = 0;
    for (int i = 0; i < 8_000; i++) {
      int choice = random.nextInt(10);
      if (choice < 6) {
        add(random, now, expected, scheduled);
      } else if (choice < 8 && !scheduled.isEmpty()) {
        Node node = scheduled.keySet().iterator().next();
        expected.remove(scheduled.remove(node));
        wheel.cancel(node);
      } else {
        now += 1L << random.nextInt(random.nextInt(40) + 1);
        check(seed, now, expected, scheduled);
      }
      assertThat(wheel.nextTick())
          .as("seed %d step %d", seed, i)
          .isLessThanOrEqualTo(expected.isEmpty() ? TimerWheel.NEVER : expected.peek())
          .isGreaterThanOrEqualTo(now);
    }
  }

  private void add(Random random, long now, PriorityQueue<Long> expected, Map<Node, Long> all) {
    long tick = now + (random.nextLong() >>> (24 + random.nextInt(40)));
    Node node = new Node("n");
    wheel.schedule(node, tick);
    expected.add(tick);
    all.put(node, tick);
  }

  private void check(long seed, long now, PriorityQueue<Long> expected, Map<Node, Long> all) {
    for (TimerWheel.Node node = wheel.poll(now); node != null; node = wheel.poll(now)) {
      assertThat(all.remove(node)).as("seed %d at %d", seed, now).isEqualTo(expected.poll());
    }
    assertThat(expected.isEmpty() || expected.peek() > now).as("seed %d at %d", seed, now).isTrue();
  }

  private List<String> pollAll(long tick) {
    List<String> names = new ArrayList<>();
    for (TimerWheel.Node node = wheel.poll(tick); node != null; node = wheel.poll(tick)) {
      names.add(((Node) node).name);
    }
    return names;
  }

  private static final class Node extends TimerWheel.Node {
    private final String name;

    Node(String name) {
      this.name = name;
    }
  }
}
