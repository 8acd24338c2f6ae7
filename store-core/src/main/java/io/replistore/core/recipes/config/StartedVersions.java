package io.replistore.core.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.recipes.request.RecipeStore;
import io.replistore.core.util.Futures;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the last version with which an application has started in the history, for the Spring Boot
 * starter. An instance belongs to one start.
 */
public final class StartedVersions<T> {
  private static final Logger log = LoggerFactory.getLogger(StartedVersions.class);

  private final StoreConfig<T> view;
  private final RecipeStore store;
  private final boolean isKept;
  private final Bytes withValues;
  private final Bytes withoutValues;
  private final ValidContent<T> starting;

  /** Read in advance, because a start that has failed has closed the store. */
  private final Optional<KeptVersion> last;

  StartedVersions(StoreConfig<T> view, RecipeStore store, String application, boolean isKept) {
    HistoryKeys keys = new HistoryKeys(view.prefix());
    this.view = view;
    this.store = store;
    this.isKept = isKept;
    this.withValues = keys.started(application);
    this.withoutValues = keys.startedWithoutValues(application);
    this.starting = view.valid().orElseThrow();
    this.last = isKept ? read(withValues).or(() -> read(withoutValues)) : Optional.empty();
  }

  private Optional<KeptVersion> read(Bytes key) {
    try {
      return store
          .kv()
          .get(key, o -> o.serializable())
          .find()
          .map(KeyValue::value)
          .flatMap(KeptVersion::decode);
    } catch (StoreException e) {
      return Optional.empty(); // Roles need not include the history.
    }
  }

  /** The version that the view had when this start began. */
  public ConfigVersion<T> starting() {
    return starting.version();
  }

  /** The last version that has started, unless {@code reader} rejects it. */
  public Optional<ConfigVersion<T>> last(ConfigReader<T> reader) {
    try {
      return last.map(kept -> new ConfigVersion<>(kept.content().readBy(reader), kept.revision()));
    } catch (RuntimeException e) {
      return Optional.empty();
    }
  }

  /** Records that {@link #starting} has started. Blocks only if this member has caught up. */
  public void onStarted() {
    if (!isKept || last.filter(kept -> isStarting(kept.content())).isPresent()) {
      return;
    }
    CompletableFuture<Void> ready = view.ready();
    boolean isCaughtUp = view.isLive();
    CompletableFuture<Void> saved =
        ready
            .thenCompose(none -> save())
            .exceptionally(
                failure -> {
                  Throwable cause = Futures.cause(failure);
                  if (!(cause instanceof NotPermittedException
                      || cause instanceof StoreClosedException)) {
                    log.warn(
                        "cannot record the version that has started; a failed start cannot return to it prefix={} reason={}",
                        view.prefix(),
                        StoreException.describe(cause));
                  }
                  return null;
                });
    if (isCaughtUp) {
      saved.join();
    }
  }

  private CompletableFuture<Void> save() {
    // Outdated values may be the defaults of a new member, or a secret that has been erased.
    if (view.valid().filter(now -> isStarting(now.content())).isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    boolean isEmpty = starting.content().isEmpty();
    KeptVersion kept =
        new KeptVersion(starting.version().revision(), Bytes.empty(), starting.content());
    return store
        .async()
        .txn(
            TxnRequest.when()
                .then(
                    Op.put(isEmpty ? withoutValues : withValues, kept.encode()),
                    Op.delete(isEmpty ? withValues : withoutValues)))
        .thenAccept(result -> {});
  }

  private boolean isStarting(ConfigContent content) {
    return content.named().equals(starting.content().named());
  }
}
