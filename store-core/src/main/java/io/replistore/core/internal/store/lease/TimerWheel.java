package io.replistore.core.internal.store.lease;

import org.jspecify.annotations.Nullable;

/**
 * A hierarchical timer wheel. Adding, moving and removing a node takes constant time, however many
 * nodes there are.
 *
 * <p>Time is counted in ticks, written as digits of base 64. There is a wheel for each digit, with
 * a slot for each of its values. A node is in the wheel of the highest digit in which its tick
 * differs from the current one, in the slot of that digit. At tick {@code 0:5:10},
 *
 * <ul>
 *   <li>a node for {@code 0:5:12} is in slot 12 of the lowest wheel;
 *   <li>one for {@code 0:7:3} is in slot 7 of the second; when the time gets to {@code 0:7:0}, it
 *       moves to slot 3 of the lowest.
 * </ul>
 *
 * <p>So everything in a lower wheel comes before everything in a higher one, and the first slot in
 * use of the lowest wheel in use is the next to look at. Not thread-safe.
 */
final class TimerWheel {
  /** A tick that is never reached. */
  static final long NEVER = Long.MAX_VALUE;

  private static final int DIGIT_BITS = 6;
  private static final int SLOTS = 1 << DIGIT_BITS;
  // Enough digits for every long that is not negative.
  private static final int WHEELS = (Long.SIZE - 1 + DIGIT_BITS - 1) / DIGIT_BITS;

  private final Node[] slots = new Node[WHEELS * SLOTS];
  private final long[] slotsInUse = new long[WHEELS];
  private final Node due = new Head();
  private long now;

  TimerWheel(long now) {
    this.now = now;
    for (int i = 0; i < slots.length; i++) {
      slots[i] = new Head();
    }
  }

  /** Schedules or reschedules {@code node} for {@code tick}; {@link #NEVER} cancels it. */
  void schedule(Node node, long tick) {
    cancel(node);
    node.tick = tick;
    if (tick != NEVER) {
      place(node);
    }
  }

  void cancel(Node node) {
    if (!node.isScheduled()) {
      return;
    }
    node.unlink();
    int place = node.place;
    node.place = Node.NOWHERE;
    if (place >= 0 && !slots[place].isLinked()) {
      slotsInUse[place / SLOTS] &= ~(1L << (place % SLOTS));
    }
  }

  /**
   * A tick at or before the first at which something is due, and not before now; or {@link #NEVER}.
   */
  long nextTick() {
    if (due.isLinked()) {
      return now;
    }
    int wheel = lowestWheelInUse();
    return wheel == WHEELS ? NEVER : startOfFirstSlot(wheel);
  }

  /** Removes and returns a node that is due at or before {@code tick}; null if there is none. */
  @Nullable Node poll(long tick) {
    while (!due.isLinked()) {
      int wheel = lowestWheelInUse();
      if (wheel == WHEELS || startOfFirstSlot(wheel) > tick) {
        now = Math.max(now, tick);
        return null;
      }
      emptyFirstSlot(wheel);
    }
    Node first = due.next;
    cancel(first);
    return first;
  }

  private int lowestWheelInUse() {
    int wheel = 0;
    while (wheel < WHEELS && slotsInUse[wheel] == 0) {
      wheel++;
    }
    return wheel;
  }

  private long startOfFirstSlot(int wheel) {
    int shift = wheel * DIGIT_BITS;
    long slot = Long.numberOfTrailingZeros(slotsInUse[wheel]);
    // Two shifts, because for the highest wheel their sum is 64, and Java shifts modulo 64.
    return ((now >>> shift >>> DIGIT_BITS << DIGIT_BITS) | slot) << shift;
  }

  /** Moves the time to the start of the slot, and moves its nodes to lower wheels. */
  private void emptyFirstSlot(int wheel) {
    int slot = Long.numberOfTrailingZeros(slotsInUse[wheel]);
    now = startOfFirstSlot(wheel);
    slotsInUse[wheel] &= ~(1L << slot);
    Node head = slots[wheel * SLOTS + slot];
    while (head.isLinked()) {
      Node node = head.next;
      node.unlink();
      place(node);
    }
  }

  private void place(Node node) {
    if (node.tick <= now) {
      node.place = Node.DUE;
      node.linkBefore(due);
      return;
    }
    int wheel = (Long.SIZE - 1 - Long.numberOfLeadingZeros(node.tick ^ now)) / DIGIT_BITS;
    int slot = (int) (node.tick >>> (wheel * DIGIT_BITS)) & (SLOTS - 1);
    slotsInUse[wheel] |= 1L << slot;
    node.place = wheel * SLOTS + slot;
    node.linkBefore(slots[node.place]);
  }

  /** A schedulable entry. It is in at most one wheel, linked into the circular list of its slot. */
  abstract static class Node {
    private static final int NOWHERE = -1;
    private static final int DUE = -2;

    private Node previous = this;
    private Node next = this;
    private int place = NOWHERE;
    private long tick;

    final boolean isScheduled() {
      return place != NOWHERE;
    }

    /** Whether it is scheduled for {@code latest} or before. */
    final boolean isScheduledBy(long latest) {
      return isScheduled() && tick <= latest;
    }

    private boolean isLinked() {
      return !equals(next);
    }

    private void linkBefore(Node other) {
      previous = other.previous;
      next = other;
      previous.next = this;
      other.previous = this;
    }

    private void unlink() {
      previous.next = next;
      next.previous = previous;
      previous = this;
      next = this;
    }
  }

  /** The sentinel of a circular list. */
  private static final class Head extends Node {}
}
