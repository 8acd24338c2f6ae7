package io.replistore.simulator.device;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/** Numbers the random faults of a run, so that another run of its seed can leave some out. */
public final class FaultLog {
  /** Begins the line of each fault in the timeline. */
  public static final String MARK = "fault #";

  private final Tally tally;
  private final Timeline timeline;
  private final SortedMap<Integer, String> injected = new TreeMap<>();
  private IntPredicate selection = number -> true;
  private int lastNumber;
  private int lastStream;

  FaultLog(Tally tally, Timeline timeline) {
    this.timeline = timeline;
    this.tally = tally;
  }

  /** Leaves out all other faults. Before the run starts. */
  public void select(IntPredicate numbers) {
    selection = numbers;
  }

  /** Numbers the calls of {@code injectFaults}, each of which has its own random stream. */
  public int nextStream() {
    return ++lastStream;
  }

  /** The number of the next fault, whether it is injected or left out. */
  public int nextNumber() {
    return ++lastNumber;
  }

  public boolean isSelected(int number) {
    return selection.test(number);
  }

  /** Records that a fault takes effect. Only the first call for a number counts. */
  public void add(int number, String kind) {
    if (injected.putIfAbsent(number, kind) == null) {
      tally.addFault(kind);
      timeline.add(MARK + number + ": " + kind);
    }
  }

  /** The kinds of the injected faults, by number. */
  public SortedMap<Integer, String> injected() {
    return new TreeMap<>(injected);
  }
}
