package io.replistore.history;

import io.replistore.api.KeyValue;
import java.util.concurrent.TimeUnit;

/** Short descriptions for reports, with durations. */
final class Shown {
  private static final int CHARACTERS_MAX = 700;

  private Shown() {}

  static String of(Object what) {
    String text;
    if (what instanceof Operation operation) {
      text = operation(operation);
    } else if (what instanceof WatchRecord watch) {
      text = watch(watch);
    } else if (what instanceof KeyValue entry) {
      text = entry.key() + "=" + entry.value() + "@" + entry.modRevision();
    } else {
      text = String.valueOf(what);
    }
    return text.length() > CHARACTERS_MAX ? text.substring(0, CHARACTERS_MAX) + "..." : text;
  }

  private static String operation(Operation operation) {
    return "operation "
        + operation.id()
        + " of "
        + operation.client()
        + " at "
        + operation.incarnation().member()
        + "#"
        + operation.incarnation().number()
        + " in ["
        + millis(operation.call())
        + ", "
        + (operation.returned() == Operation.NEVER ? "..." : millis(operation.returned()))
        + "] ms: "
        + operation.request()
        + " -> "
        + operation.outcome();
  }

  private static String watch(WatchRecord watch) {
    return "watch "
        + watch.id()
        + " at "
        + watch.incarnation()
        + " of "
        + watch.range()
        + " "
        + watch.options()
        + " registered between revisions "
        + watch.before()
        + " and "
        + watch.after()
        + ", "
        + watch.deliveries().size()
        + " signals";
  }

  private static String millis(long nanos) {
    return String.valueOf(TimeUnit.NANOSECONDS.toMicros(nanos) / 1000.0);
  }
}
