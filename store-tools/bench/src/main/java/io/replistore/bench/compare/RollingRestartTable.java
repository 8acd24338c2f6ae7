package io.replistore.bench.compare;

import io.replistore.bench.compare.Deployment.Kind;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The longest calls during a {@link RollingRestart} of each system.
 *
 * @param perSecond the rate of each caller
 */
record RollingRestartTable(long turns, long perSecond) {
  static final String NAME = "ROLLING_RESTART";

  /** Returns the tables in Markdown. */
  String measure(List<Kind> kinds) throws Exception {
    Map<Kind, RollingRestart> running = new EnumMap<>(Kind.class);
    try {
      for (Kind kind : kinds) {
        running.put(kind, new RollingRestart(kind, perSecond));
      }
      Turns results = new Turns(kinds);
      results.take(turns, "", running, RollingRestart::measure);
      return results.markdown("%,.0f");
    } finally {
      for (RollingRestart system : running.values()) {
        system.close();
      }
    }
  }
}
