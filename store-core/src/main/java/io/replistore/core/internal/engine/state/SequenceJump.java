package io.replistore.core.internal.engine.state;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.recipes.number.StoreSequence;
import io.replistore.core.internal.store.backup.KeyRewrite;
import io.replistore.core.internal.store.storage.OrderedStorage;

/**
 * Advances the sequences in restored or recovered data past the numbers that the old cluster may
 * have issued since. The result depends only on the arguments, so restored members agree.
 */
public final class SequenceJump {
  private static final Log log = Slf4jLog.of(SequenceJump.class);

  private SequenceJump() {}

  /**
   * Adds {@code amount} to each sequence in {@code storage}, and returns how many have changed.
   *
   * @param revision see {@link KeyRewrite#apply}
   */
  public static int make(OrderedStorage storage, long revision, long amount) {
    if (amount == 0) {
      return 0;
    }
    int sequences =
        KeyRewrite.apply(
            storage, revision, (key, value) -> StoreSequence.advanced(key, value, amount));
    if (sequences > 0) {
      log.warn("preparing the data of a new cluster: {}", describe(sequences, amount));
    }
    return sequences;
  }

  public static String describe(int sequences, long amount) {
    return "advanced " + sequences + " sequences by " + amount + ", so that they repeat no ID";
  }
}
