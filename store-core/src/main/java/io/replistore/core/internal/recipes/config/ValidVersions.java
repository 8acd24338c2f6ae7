package io.replistore.core.internal.recipes.config;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.config.stored.HistoryKeys;
import io.replistore.core.internal.recipes.config.stored.KeptVersion;
import io.replistore.core.internal.recipes.config.stored.StoredValues;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Keeps the version that a view uses in the history, for as long as the view rejects the stored
 * values. Readers can disagree, as two versions of an application do during a deployment. So each
 * kept version names the content that it stands in for, and stays until that content has changed.
 * Never blocks.
 */
record ValidVersions(AsyncStore store, HistoryKeys keys) {
  /** Keeps {@code valid}, which stands in for {@code rejected}. */
  CompletableFuture<Void> keep(ValidContent<?> valid, StoredValues rejected) {
    Bytes digest = KeptVersion.digest(rejected.content());
    KeptVersion kept = new KeptVersion(valid.version().revision(), digest, valid.content());
    Bytes name = KeptVersion.digest(valid.content());
    return keepAt(keys.valid().directory().concat(name), kept, rejected)
        // The configuration's own key is as well protected as its values.
        .exceptionallyCompose(failure ->
            isDenial(failure) && !rejected.content().hasUnnamedValue()
                ? keepAt(keys.prefix(), kept, rejected)
                : CompletableFuture.failedFuture(failure));
  }

  private CompletableFuture<Void> keepAt(Bytes key, KeptVersion kept, StoredValues rejected) {
    return store
        .kv()
        .get(key, o -> o.serializable())
        .thenCompose(found ->
            found
                    .find()
                    .filter(old -> KeptVersion.standsInFor(old.value(), kept.rejectedDigest()))
                    // LastValid would take puts of equal values for a gap in the history.
                    .filter(old -> rejected.intermediatePuts(old.modRevision()).isEmpty())
                    .isPresent()
                ? completedFuture(null)
                : commit(rejected, List.of(Op.put(key, kept.encode()))));
  }

  /**
   * Deletes the versions that stand in for other content than {@code accepted}, also those of
   * 0.5.0.
   */
  CompletableFuture<Void> release(StoredValues accepted) {
    return CompletableFuture.allOf(
        Stream.of(keys.valid().all(), keys.unprotected().all(), KeyRange.single(keys.prefix()))
            .map(range -> delete(range, accepted))
            .toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<Void> delete(KeyRange range, StoredValues now) {
    return store
        .kv()
        .range(range, o -> o.serializable())
        .thenCompose(found -> commit(now, deletions(found.keyValues(), now)))
        .exceptionallyCompose(failure ->
            isDenial(failure) ? completedFuture(null) : CompletableFuture.failedFuture(failure));
  }

  /** The operations that delete those of {@code stored} that do not stand in for {@code now}. */
  List<Op> deletions(List<KeyValue> stored, StoredValues now) {
    List<Op> ops = new ArrayList<>();
    for (KeyValue entry : stored) {
      boolean isOwnKey = entry.key().equals(keys.prefix());
      if ((!isOwnKey || KeptVersion.decode(entry.value()).isPresent())
          && !KeptVersion.standsInFor(entry.value(), KeptVersion.digest(now.content()))) {
        // Another view may have just renewed the version for the current content.
        ops.add(
            Op.nested(
                TxnRequest.when(Compare.modRevision(entry.key()).isEqualTo(entry.modRevision()))
                    .then(isOwnKey ? Op.put(entry.key(), Bytes.empty()) : Op.delete(entry.key()))));
      }
    }
    return ops;
  }

  /** After a later put the write has no effect, because the view then decides again. */
  private CompletableFuture<Void> commit(StoredValues seen, List<Op> ops) {
    return ops.isEmpty()
        ? completedFuture(null)
        : store.txn(TxnRequest.when(seen.noPutSince()).then(ops)).thenAccept(result -> {});
  }

  private static boolean isDenial(Throwable failure) {
    return Futures.cause(failure) instanceof NotPermittedException;
  }
}
