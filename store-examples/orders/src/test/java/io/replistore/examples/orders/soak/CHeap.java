package io.replistore.examples.orders.soak;

import java.util.Optional;
import java.util.regex.Pattern;

/** The memory of glibc's allocator: what is in use, and what it retains after it was freed. */
record CHeap(double usedMib, double retainedMib) {
  private static final Pattern LINE =
      Pattern.compile("C-Heap outstanding allocations: (\\d+)K, retained: (\\d+)K");

  /** The figures in the output of {@code jcmd VM.info}, which has none with another C library. */
  static Optional<CHeap> in(String info) {
    return LINE.matcher(info)
        .results()
        .findFirst()
        .map(line -> new CHeap(mib(line.group(1)), mib(line.group(2))));
  }

  private static double mib(String kib) {
    return Double.parseDouble(kib) / 1024;
  }
}
