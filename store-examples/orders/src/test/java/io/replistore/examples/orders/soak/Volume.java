package io.replistore.examples.orders.soak;

import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;

/** The size of each member's volume, which is meant to be too small for the whole history. */
record Volume(long mib) {
  private static final long DEFAULT_MIB = 192;

  /** A member raises LOW_DISK_SPACE with less than 64 MiB free. */
  private static final long MIB_MIN = 96;

  /** An estimate of the orders whose history exceeds its share of the default volume. */
  private static final long FILLING_ORDERS = 50_000;

  private static final String COMPACTION = "compacted the oldest history because disk space";

  Volume {
    if (mib < MIB_MIN) {
      throw new IllegalArgumentException(
          "soak.volume must be at least " + MIB_MIN + " MiB: " + mib);
    }
  }

  static Volume configured() {
    return new Volume(
        Long.parseLong(System.getProperty("soak.volume", Long.toString(DEFAULT_MIB))));
  }

  long bytes() {
    return mib << 20;
  }

  /** Space was reclaimed if a member compacted for lack of it, and the disk usage then fell. */
  void judge(
      List<LogLine> log,
      NavigableMap<Instant, Double> usedMib,
      long ordersInHistory,
      Verdict verdict) {
    List<Instant> compactions =
        log.stream()
            .filter(line -> line.message().startsWith(COMPACTION))
            .map(LogLine::time)
            .sorted()
            .toList();
    double peak = 0;
    double drop = 0;
    if (!compactions.isEmpty()) {
      Instant first = compactions.get(0);
      Instant sampleBefore = Optional.ofNullable(usedMib.floorKey(first)).orElse(first);
      for (double used : usedMib.tailMap(sampleBefore).values()) {
        peak = Math.max(peak, used);
        drop = Math.max(drop, peak - used);
      }
    }
    String figure =
        "volumes of %d MiB: %d compactions for space; usage then fell by up to %d MiB"
            .formatted(mib, compactions.size(), (long) drop);
    boolean isJudged = mib <= DEFAULT_MIB && ordersInHistory >= FILLING_ORDERS;
    verdict.report(isJudged ? figure : figure + "; not judged, because the history may fit");
    if (isJudged && drop < 1) {
      verdict.fail("no space was reclaimed", figure + "; if the history fits, lower soak.volume");
    }
  }
}
