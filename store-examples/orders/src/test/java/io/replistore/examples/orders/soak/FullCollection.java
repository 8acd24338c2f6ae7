package io.replistore.examples.orders.soak;

import java.util.Optional;
import java.util.regex.Pattern;

/** A forced garbage collection. Without one, the old generation keeps garbage until it is full. */
record FullCollection(double heapMib, long pauseMillis) {
  private static final Pattern LINE =
      Pattern.compile("Pause Full \\(Diagnostic Command\\) \\d+M->(\\d+)M\\S+ (\\d+)");

  /** The last forced collection in the output of {@code -Xlog:gc}. */
  static Optional<FullCollection> lastIn(String log) {
    return LINE.matcher(log)
        .results()
        .reduce((earlier, later) -> later)
        .map(line ->
            new FullCollection(Double.parseDouble(line.group(1)), Long.parseLong(line.group(2))));
  }
}
