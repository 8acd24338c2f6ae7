package io.replistore.history;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import java.util.List;
import java.util.function.Predicate;

/**
 * What else uses the store, besides the recorded clients. Its changes are in the log, so reads and
 * watches are checked against them too, but no recorded request explains them.
 *
 * @param owns whether a key belongs to unrecorded clients
 * @param compacts whether revisions may be compacted without a recorded request
 * @param repairs whether members may repair themselves, which ends their watches as compacted
 */
public record Neighbors(Predicate<Bytes> owns, boolean compacts, boolean repairs) {
  /** The recorded clients are alone. */
  public static final Neighbors NONE = new Neighbors(key -> false, false, false);

  List<KeyValue> without(List<KeyValue> entries) {
    return entries.stream().filter(entry -> !owns.test(entry.key())).toList();
  }
}
