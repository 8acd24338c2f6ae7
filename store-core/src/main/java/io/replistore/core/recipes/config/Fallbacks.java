package io.replistore.core.recipes.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.recipes.request.RequestFailures;
import io.replistore.core.recipes.session.RecipeKeys;
import io.replistore.core.recipes.session.RecipeKind;
import io.replistore.core.time.Backoff;
import io.replistore.core.time.Ticker;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a copy of the last valid content in the store while the current content is rejected, so
 * that it survives compaction and reaches new members. A configuration that every reader accepts
 * costs no key and no write.
 *
 * <pre>
 *   /coordination/config/PREFIX/DIGEST-OF-THE-COPY
 * </pre>
 *
 * <p>Readers can disagree, as two versions of an application do during a deployment. So there is
 * one key per distinct copy, and each records the content that it stands in for. A view that
 * accepts the current content deletes only copies that stand in for other content.
 */
final class Fallbacks {
  private static final Logger log = LoggerFactory.getLogger(Fallbacks.class);

  private final ReplicatedStore store;
  private final Bytes prefix;
  private final RecipeKeys keys;
  private final Ticker ticker;
  private final boolean isRequired;
  private volatile Update newest =
      new Update(ConfigState.nothing(), new ConfigContent(new TreeMap<>()));
  private volatile boolean isClosed;

  Fallbacks(ReplicatedStore store, Bytes prefix, Ticker ticker, boolean isRequired) {
    this.store = store;
    this.prefix = prefix;
    // Unlike UTF-8, this charset maps distinct prefixes to distinct names.
    this.keys = RecipeKind.CONFIG.keys(new String(prefix.toByteArray(), ISO_8859_1));
    this.ticker = ticker;
    this.isRequired = isRequired;
  }

  /**
   * Whether earlier content replaces {@code rejected}. A configuration whose values were all
   * deleted is gone, and leaves no copy behind, unless it has a {@link RequiredConfigReader}.
   */
  boolean appliesTo(ConfigContent rejected) {
    return isRequired || !rejected.isEmpty();
  }

  /** The copies in this member's data. */
  List<Fallback> read() {
    return store.kv().range(keys.all(), o -> o.serializable()).keyValues().stream()
        .flatMap(entry -> Fallback.decode(entry.value()).stream())
        .toList();
  }

  /**
   * Saves or deletes copies as {@code state} requires, and retries until it is superseded.
   *
   * @param content what was accepted or rejected in {@code state}
   * @return completes after the first attempt, and never fails
   */
  CompletableFuture<Void> update(ConfigState<?> state, ConfigContent content) {
    Update update = new Update(state, content);
    synchronized (this) {
      newest = newest.supersedes(update) ? newest : update;
    }
    // With a prefix such as "/", writing a copy would change the configuration, endlessly.
    return keys.directory().startsWith(prefix)
        ? CompletableFuture.completedFuture(null)
        : update.attempt();
  }

  void close() {
    isClosed = true;
  }

  private final class Update {
    private final ConfigState<?> state;
    private final ConfigContent content;
    private final Backoff delay = new Backoff();
    private volatile boolean hasWarned;

    Update(ConfigState<?> state, ConfigContent content) {
      this.state = state;
      this.content = content;
    }

    boolean supersedes(Update other) {
      return state.number() > other.state.number();
    }

    CompletableFuture<Void> attempt() {
      if (isClosed || newest.supersedes(this)) {
        return CompletableFuture.completedFuture(null);
      }
      CompletableFuture<?> written;
      try {
        written = write();
      } catch (StoreException e) {
        written = CompletableFuture.failedFuture(e);
      }
      return written.handle(
          (result, failure) -> {
            if (failure != null) {
              failed(RequestFailures.asStoreException(failure));
            }
            return null;
          });
    }

    private CompletableFuture<?> write() {
      RangeResult copies = store.kv().range(keys.all(), o -> o.serializable());
      List<Op> ops = needsCopy() ? save(copies.keyValues()) : deleteObsolete(copies.keyValues());
      if (ops.isEmpty()) {
        return CompletableFuture.completedFuture(null);
      }
      Compare noPutSince =
          Compare.modRevision(KeyRange.prefix(prefix)).isLessThan(state.revision().next());
      return store
          .async()
          .txn(TxnRequest.when(noPutSince).then(ops.toArray(Op[]::new)))
          .thenRun(this::repeatNewer);
    }

    /** The condition misses deletes, so this write may have landed after a newer update ran. */
    private void repeatNewer() {
      Update last = newest;
      if (last.supersedes(this)) {
        last.retry();
      }
    }

    private boolean needsCopy() {
      return state.rejected().isPresent() && appliesTo(content);
    }

    private List<Op> save(List<KeyValue> copies) {
      if (state.valid().isEmpty()) {
        return List.of();
      }
      ValidContent<?> valid = state.valid().get();
      Bytes key = keys.directory().concat(Fallback.digest(valid.content()));
      Bytes digest = Fallback.digest(content);
      if (copies.stream().anyMatch(copy -> copy.key().equals(key) && isFor(copy, digest))) {
        return List.of();
      }
      return List.of(
          Op.put(key, new Fallback(valid.version().revision(), digest, valid.content()).encode()));
    }

    private List<Op> deleteObsolete(List<KeyValue> copies) {
      if (copies.isEmpty()) {
        return List.of();
      }
      Bytes digest = Fallback.digest(content);
      return copies.stream()
          .filter(copy -> !isFor(copy, digest))
          // Another view may have just renewed the copy for the current content.
          .map(
              copy ->
                  Op.nested(
                      TxnRequest.when(Compare.modRevision(copy.key()).isEqualTo(copy.modRevision()))
                          .then(Op.delete(copy.key()))))
          .toList();
    }

    private static boolean isFor(KeyValue copy, Bytes digest) {
      return Fallback.decode(copy.value())
          .filter(f -> f.rejectedDigest().equals(digest))
          .isPresent();
    }

    private void failed(StoreException failure) {
      boolean isRetried = RequestFailures.isRetryable(failure);
      boolean isExpected =
          failure instanceof NotPermittedException || RequestFailures.isFinal(failure);
      if (needsCopy() && !isExpected && !hasWarned) {
        hasWarned = true;
        log.warn(
            "cannot save the last valid configuration, so it may not survive a compaction and a"
                + " restart; fix the rejected values prefix={} retrying={} reason={}",
            prefix,
            isRetried,
            StoreException.describe(failure));
      }
      if (isRetried) {
        ticker.schedule(delay.next(), this::retry);
      }
    }

    private void retry() {
      CompletableFuture<Void> unused = attempt();
    }
  }
}
