package io.replistore.core.internal.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.config.stored.ConfigContent;
import io.replistore.core.internal.recipes.config.stored.HistoryKeys;
import io.replistore.core.internal.recipes.config.stored.KeptVersion;
import io.replistore.core.internal.recipes.config.stored.StoredValues;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps the last version with which an application has started in the history, for the Spring Boot
 * starter. An instance belongs to one start.
 */
public final class StartedVersions<T> {
  private static final Log log = Slf4jLog.of(StartedVersions.class);

  private final StoreConfig<T> view;
  private final RecipeStore store;
  private final boolean isKept;
  private final Bytes withValues;
  private final Bytes withoutValues;
  private final ValidContent<T> starting;
  private final StoredValues stored;

  /** Read in advance, because a start that has failed has closed the store. */
  private final Optional<KeptVersion> last;

  StartedVersions(
      StoreConfig<T> view,
      ConfigState<T> state,
      RecipeStore store,
      String application,
      boolean isKept) {
    HistoryKeys keys = new HistoryKeys(view.prefix());
    this.view = view;
    this.store = store;
    this.isKept = isKept;
    this.withValues = keys.started(application);
    this.withoutValues = keys.startedWithoutValues(application);
    this.starting = state.valid().orElseThrow();
    this.stored = state.stored();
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

  /** The values of {@link #starting}. */
  public ConfigValues startingValues() {
    return starting.content();
  }

  /** The valid values that the view has now. */
  public ConfigValues currentValues() {
    return view.valid().orElse(starting).content();
  }

  /** When the value with that name was put, as of this start; zero if it is deleted. */
  public Revision putAt(String name) {
    return stored.modRevision(view.prefix().concat(Bytes.utf8(name)));
  }

  /** The values with which the application has last started. */
  public Optional<ConfigVersion<ConfigValues>> last() {
    return last.map(kept -> new ConfigVersion<>(kept.content(), kept.revision()));
  }

  /** {@code values}, except that each name that {@code fallsBack} is as in {@link #last}. */
  public ConfigValues withFallbacks(ConfigValues values, Predicate<String> fallsBack) {
    return mixed(values, fallsBack);
  }

  private ConfigContent mixed(ConfigValues values, Predicate<String> fallsBack) {
    ConfigValues old = last.map(KeptVersion::content).orElse(ConfigContent.EMPTY);
    TreeMap<Bytes, Bytes> mixed = new TreeMap<>();
    for (String name : Stream.concat(values.names().stream(), old.names().stream()).toList()) {
      (fallsBack.test(name) ? old : values)
          .find(name)
          .ifPresent(value -> mixed.put(Bytes.utf8(name), value));
    }
    return new ConfigContent(mixed);
  }

  /**
   * Records that {@link #starting} has started, apart from the names that {@code fallsBack}. Blocks
   * only if this member has caught up.
   */
  public void onStarted(Predicate<String> fallsBack) {
    ConfigContent used = mixed(starting.content(), fallsBack);
    if (!isKept || last.filter(kept -> kept.content().named().equals(used.named())).isPresent()) {
      return;
    }
    boolean isStored = used.equals(mixed(starting.content(), name -> false));
    Revision revision =
        last.filter(kept -> !isStored)
            .map(KeptVersion::revision)
            .orElse(starting.version().revision());
    CompletableFuture<Void> ready = view.ready();
    boolean isCaughtUp = view.isLive();
    CompletableFuture<Void> saved =
        ready
            .thenCompose(none -> save(new KeptVersion(revision, Bytes.empty(), used)))
            .exceptionally(failure -> {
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

  private CompletableFuture<Void> save(KeptVersion kept) {
    // Outdated values may be the defaults of a new member, or a secret that has been erased.
    if (view.valid().filter(now -> isStarting(now.content())).isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    boolean isEmpty = kept.content().isEmpty();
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
