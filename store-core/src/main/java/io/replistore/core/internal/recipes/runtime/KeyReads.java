package io.replistore.core.internal.recipes.runtime;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.Txn;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Reads many separate keys from local data, in as few requests as their sizes allow. It learns the
 * size of the values from each response, and the server's limits from its rejections. Not
 * thread-safe.
 */
public final class KeyReads {
  /** Half of etcd's default limit, which bounds a response if the values suddenly grow. */
  private static final int BATCH_KEYS_MAX = 64;

  /** A larger response saves no time. */
  private static final int BATCH_BYTES = 1 << 20;

  private final Supplier<Txn> store;
  private final UnaryOperator<RangeOptions> options;
  private int keysMax = BATCH_KEYS_MAX;

  /** Of the last response. The first one has a single key, which no limit rejects. */
  private int largestValueBytes = BATCH_BYTES;

  public KeyReads(Supplier<Txn> store, UnaryOperator<RangeOptions> options) {
    this.store = store;
    this.options = options;
  }

  /** How many keys the next request reads. */
  public int batchSize() {
    return Math.clamp(BATCH_BYTES / largestValueBytes, 1, keysMax);
  }

  /**
   * The results for those of {@code items} whose key exists, in order.
   *
   * @param result is called before the next request, so only one response is held at a time
   */
  public <T, R> List<R> read(
      List<T> items, Function<T, Bytes> key, BiFunction<T, KeyValue, R> result) {
    List<R> results = new ArrayList<>();
    for (int from = 0; from < items.size(); ) {
      TxnResult response = readFirst(items.subList(from, items.size()), key);
      largestValueBytes = 1;
      for (int i = 0; i < response.results().size(); i++, from++) {
        KeyValue found = response.range(i).first();
        if (found != null) {
          largestValueBytes = Math.max(largestValueBytes, found.value().length());
          results.add(result.apply(items.get(from), found));
        }
      }
    }
    return results;
  }

  private <T> TxnResult readFirst(List<T> items, Function<T, Bytes> key) {
    while (true) {
      List<Op> reads =
          items.stream()
              .limit(batchSize())
              .<Op>map(item -> Op.range(KeyRange.single(key.apply(item)), options))
              .toList();
      try {
        return store.get().then(reads).commit(TxnOptions::serializable);
      } catch (ResponseTooLargeException | LimitExceededException | OverloadedException e) {
        if (reads.size() == 1) {
          throw e;
        }
        keysMax = reads.size() / 2;
      }
    }
  }
}
