package io.replistore.simulator.device;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** The faults, leaders and lock holders of a run, for the report of a failure. */
public final class Timeline {
  /** Of consecutive lock holders, only this many at each end are shown. */
  private static final int HOLDERS_SHOWN = 2;

  private record Event(long nanos, String text, boolean isHolder) {}

  private final LongSupplier clock;
  private final List<Event> events = new ArrayList<>();

  Timeline(LongSupplier clock) {
    this.clock = clock;
  }

  /** Two events that alternate, as in a crash loop, would push everything else out of a report. */
  public void add(String text) {
    events.add(new Event(clock.getAsLong(), text, false));
    int size = events.size();
    if (size >= 6 && IntStream.range(size - 4, size).allMatch(this::repeatsSecondLast)) {
      events.subList(size - 4, size - 2).clear();
    }
  }

  private boolean repeatsSecondLast(int index) {
    return events.get(index).text.equals(events.get(index - 2).text);
  }

  void addHolder(String text) {
    events.add(new Event(clock.getAsLong(), text, true));
  }

  /** One line per event. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    int next = 0;
    while (next < events.size()) {
      int end = next + 1;
      while (end < events.size() && events.get(next).isHolder && events.get(end).isHolder) {
        end++;
      }
      int omitted = end - next - 2 * HOLDERS_SHOWN;
      for (int i = next; i < end; i++) {
        if (omitted > 1 && i == next + HOLDERS_SHOWN) {
          lines.add(" ".repeat(12) + "... " + omitted + " more acquisitions");
          i += omitted;
        }
        lines.add(format(events.get(i).nanos) + "  " + events.get(i).text);
      }
      next = end;
    }
    return lines;
  }

  /** Simulated time in a column of fixed width. */
  public static String format(long nanos) {
    return String.format(Locale.ROOT, "%8.3f s", nanos / 1e9);
  }
}
