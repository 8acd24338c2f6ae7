package io.replistore.examples.demo;

import java.io.PrintStream;
import java.util.Locale;

/** Prints one line per step of the demo: its name, its duration and its result. */
final class Narrator {
  private static final double NANOS_PER_MILLI = 1e6;
  private static final double NANOS_PER_SECOND = 1e9;
  private static final long WITH_FRACTION_NANOS_MAX = 100_000_000;
  private static final long IN_MILLIS_NANOS_MAX = 10_000_000_000L;

  private final PrintStream out;

  Narrator(PrintStream out) {
    this.out = out;
  }

  void say(String sentence) {
    out.println(sentence);
  }

  /** Prints a step; {@code format} and {@code values} are as in {@link String#format}. */
  @SuppressWarnings("AnnotateFormatMethod") // the examples depend on no annotation library
  void tell(String what, long nanos, String format, Object... values) {
    String sentence = String.format(Locale.ROOT, format, values);
    out.println(String.format(Locale.ROOT, "  %-10s%9s  %s", what, time(nanos), sentence));
  }

  static String time(long nanos) {
    if (nanos < WITH_FRACTION_NANOS_MAX) {
      return String.format(Locale.ROOT, "%.1f ms", nanos / NANOS_PER_MILLI);
    }
    if (nanos < IN_MILLIS_NANOS_MAX) {
      return String.format(Locale.ROOT, "%.0f ms", nanos / NANOS_PER_MILLI);
    }
    return String.format(Locale.ROOT, "%.1f s", nanos / NANOS_PER_SECOND);
  }
}
