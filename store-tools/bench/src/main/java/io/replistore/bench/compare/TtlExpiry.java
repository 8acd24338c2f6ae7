package io.replistore.bench.compare;

import io.replistore.bench.compare.TtlMember.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;

/** A third of a cluster's keys expire together, while each member puts and holds a session. */
final class TtlExpiry {
  static final String NAME = "TTL_EXPIRY";

  private TtlExpiry() {}

  /**
   * Returns a table in Markdown.
   *
   * @param afterMillis when the keys expire; all must be loaded by then
   */
  static String measure(long keys, long afterMillis) throws IOException, InterruptedException {
    long due = keys / 3;
    try (TtlCluster cluster = new TtlCluster()) {
      long dueNanos = System.nanoTime() + afterMillis * 1_000_000;
      cluster.on(0, Request.FILL_TOGETHER, "/together/", due, afterMillis);
      cluster.on(0, Request.FILL, "/seen/", keys - due, Duration.ofDays(1).toMillis());
      long leftMillis = (dueNanos - System.nanoTime()) / 1_000_000;
      if (leftMillis < 0) {
        throw new IllegalStateException("loading took too long; raise " + NAME + ".after");
      }
      System.out.println("loaded; the keys expire in " + leftMillis + " ms");
      Thread.sleep(Math.max(0, leftMillis - 2_000));
      long longest =
          cluster.onEach(Request.PUT_WHILE_EXPIRING, keys - due + TtlCluster.SIZE + 1).getMax();
      return "| keys due together | expired within, s | longest put, ms | lost sessions |\n|--:|--:|--:|--:|\n"
          + String.format(
              Locale.ROOT,
              "| %,d of %,d | %.0f | %d | %d of %d |\n",
              due,
              keys,
              (System.nanoTime() - dueNanos) / 1e9,
              longest,
              cluster.onEach(Request.LOST_SESSIONS).getSum(),
              TtlCluster.SIZE);
    }
  }
}
