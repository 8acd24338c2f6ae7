package io.replistore.core.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.config.ConfigEdit;
import io.replistore.api.config.ConfigListener;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigRejection;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.config.ConfigView;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewListener;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.view.ViewUpdate;
import io.replistore.core.recipes.request.RequestFailures;
import io.replistore.core.recipes.session.RecipeContext;
import io.replistore.core.recipes.session.SessionSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A configuration on top of a live view. Several threads may find new content, and each passes it
 * to the reader; the newest content wins.
 */
public final class StoreConfig<T> implements ConfigView<T> {
  private static final Logger log = LoggerFactory.getLogger(StoreConfig.class);

  private static final long ENTRIES_MAX = 10_000;
  private static final long BYTES_MAX = 16L << 20;

  private final Bytes prefix;
  private final ConfigReader<T> reader;
  private final ConfigUpdater<T> updater;
  private final Fallbacks fallbacks;
  private final LastValid<T> lastValid;
  private final RejectedConfigs monitored;
  private final ConfigListeners<T> listeners;
  private final LiveView view;
  private final ConfigHistories histories;
  private final Optional<HistoryRecorder> recorder;
  private final UnreadKeys unread;
  private final ChangeEvents changes;
  private final Object lock = new Object();

  /** Written with the lock held. The reader is called without the lock. */
  private volatile ConfigState<T> known = ConfigState.nothing();

  /** What {@link #known} has accepted or rejected. */
  private volatile ConfigContent knownContent = ConfigContent.EMPTY;

  /** Whether {@link #known} comes from the live view, and not from the local data at startup. */
  private volatile boolean isLive;

  /** Completes when the fallback for {@link #known}, if it needs one, was saved or failed to be. */
  private volatile CompletableFuture<Void> saved = CompletableFuture.completedFuture(null);

  /** Why the live view gave up on content that is too large. */
  private volatile @Nullable ConfigRejection tooLarge;

  /**
   * Reads the configuration from the data of this member, and starts following its changes.
   *
   * @throws InvalidArgumentException if {@code prefix} is empty
   */
  public StoreConfig(
      ReplicatedStore store, Bytes prefix, ConfigReader<T> reader, SessionSource sessions) {
    checkPrefix(prefix);
    RecipeContext context = sessions.context();
    this.prefix = prefix;
    this.reader = Objects.requireNonNull(reader, "reader");
    this.fallbacks =
        new Fallbacks(store, prefix, context.ticker(), reader instanceof RequiredConfigReader);
    this.lastValid = new LastValid<>(store.kv(), prefix, reader, fallbacks);
    this.monitored = RejectedConfigs.of(sessions);
    KeyRange range = KeyRange.prefix(prefix);
    StoredValues local = readLocal(store, range);
    logRejection(known);
    this.listeners = new ConfigListeners<>(context.listeners());
    listeners.begin(known);
    this.view = store.watch().view(range, o -> o.entriesMax(ENTRIES_MAX).bytesMax(BYTES_MAX));
    this.histories = ConfigHistories.of(sessions);
    this.recorder = histories.open(sessions, prefix, local);
    this.updater = new ConfigUpdater<>(store, prefix, reader, view, context.limits(), recorder);
    this.unread =
        new UnreadKeys(
            prefix,
            context,
            () -> known.unread().get(),
            () -> monitored.viewsIn(sessions.store()).stream().map(StoreConfig::unread).toList());
    this.changes = new ChangeEvents(prefix, context.events());
    monitored.add(this, sessions.store());
    view.addListener(new Following());
  }

  static void checkPrefix(Bytes prefix) {
    if (prefix.isEmpty()) {
      throw new InvalidArgumentException("prefix", "", "must have at least 1 byte");
    }
  }

  /** Evaluates this member's data. During a repair it has none, like a new member. */
  private StoredValues readLocal(ReplicatedStore store, KeyRange range) {
    List<KeyValue> entries = List.of();
    Revision revision = Revision.ZERO;
    try {
      RangeResult local = store.kv().range(range, o -> o.serializable());
      entries = local.keyValues();
      revision = local.revision();
    } catch (UnavailableException e) {
      if (!RequestFailures.hasNoResponse(e)) {
        throw e;
      }
    }
    StoredValues stored = StoredValues.of(prefix, revision, entries);
    knownContent = stored.content();
    known = evaluate(knownContent, revision, known, false);
    return stored;
  }

  private ConfigState<T> evaluate(
      ConfigContent content, Revision revision, ConfigState<T> before, boolean wasLive) {
    long number = before.number() + 1;
    try {
      TrackedValues values = new TrackedValues(content);
      ConfigVersion<T> version = new ConfigVersion<>(ConfigContent.read(values, reader), revision);
      return new ConfigState<>(
          number,
          revision,
          Optional.of(new ValidContent<>(version, content)),
          Optional.empty(),
          values.unread());
    } catch (RuntimeException e) {
      boolean isReread =
          before.valid().isPresent()
              && revision.equals(before.revision())
              && content.equals(knownContent);
      return new ConfigState<>(
          number,
          revision,
          isReread || !fallbacks.appliesTo(content)
              ? before.valid()
              : lastValid.before(revision, before, wasLive),
          Optional.of(new ConfigRejection(revision, e)),
          Set::of);
    }
  }

  /**
   * Accepts or rejects the view's current content, unless it has none yet or that was done already.
   * The snapshot is read after the state that it replaces, so it is never the older of the two.
   */
  private void process() {
    while (true) {
      boolean wasLive = isLive; // read before the state, which is written first
      ConfigState<T> before = known;
      ViewSnapshot snapshot = view.snapshot();
      ConfigContent content = ConfigContent.of(prefix, snapshot);
      boolean isNewer =
          !snapshot.revision().equals(before.revision()) || !content.equals(knownContent);
      if ((!isNewer && isLive) || snapshot.revision().equals(Revision.ZERO)) {
        return;
      }
      ConfigState<T> next =
          isNewer
              ? evaluate(content, snapshot.revision(), before, wasLive).reusing(before)
              : before;
      CompletableFuture<Void> saving = new CompletableFuture<>();
      if (install(before, next, content, saving)) {
        if (isNewer) {
          logRejection(next);
        }
        CompletableFuture<?> unused =
            fallbacks.update(next, content).whenComplete((none, never) -> saving.complete(null));
        recorder.ifPresent(one -> one.observe(StoredValues.of(prefix, snapshot)));
        unread.checkLater();
        return;
      }
    }
  }

  /** Replaces the state; false if another thread has done so since {@code before} was read. */
  @SuppressWarnings("ReferenceEquality")
  private boolean install(
      ConfigState<T> before,
      ConfigState<T> next,
      ConfigContent content,
      CompletableFuture<Void> saving) {
    synchronized (lock) {
      if (known != before || (isLive && next == before)) {
        return false;
      }
      saved = next.rejected().isPresent() ? saving : CompletableFuture.completedFuture(null);
      knownContent = content;
      known = next;
      isLive = true;
      return true;
    }
  }

  /**
   * Passes the known content to the reader again. For the Spring Boot starter, whose readers also
   * depend on the application's environment.
   */
  @SuppressWarnings("ReferenceEquality")
  public void reread() {
    while (true) {
      boolean wasLive = isLive;
      ConfigState<T> before = known;
      ConfigContent content =
          knownContent; // if this is newer than the state, the check below fails
      ConfigState<T> next = evaluate(content, before.revision(), before, wasLive).reusing(before);
      synchronized (lock) {
        if (known != before) {
          continue;
        }
        known = next;
      }
      logRejection(next);
      if (wasLive) {
        CompletableFuture<Void> unused = fallbacks.update(next, content);
      }
      listeners.report(next);
      return;
    }
  }

  private CompletableFuture<Void> processAndSave() {
    process();
    return saved;
  }

  private void logRejection(ConfigState<T> state) {
    state
        .rejected()
        .ifPresent(
            rejection ->
                log.warn(
                    "configuration rejected; {} prefix={} revision={} reason={}",
                    state
                        .current()
                        .map(valid -> "that of revision " + valid.revision() + " is in effect")
                        .orElse("no valid one is known, so reading it fails"),
                    prefix,
                    rejection.revision(),
                    RejectionText.of(rejection.cause())));
  }

  private final class Following implements ViewListener {
    @Override
    public void onChanged(ViewUpdate update) {
      follow();
      changes.onChanged(update, known);
    }

    @Override
    public void onReady(ViewSnapshot snapshot) {
      follow(); // onChanged is not called for empty content
    }

    @Override
    public void onRelisted(ViewSnapshot snapshot) {
      process();
    }

    private void follow() {
      process();
      listeners.report(known);
    }

    @Override
    public void onClosed(@Nullable StoreException failure) {
      if (failure instanceof LimitExceededException) {
        tooLarge = new ConfigRejection(known.revision(), failure);
      }
      stopBackgroundWork();
      listeners.close(failure);
    }
  }

  private void stopBackgroundWork() {
    fallbacks.close();
    unread.close();
    recorder.ifPresent(histories::close);
  }

  /**
   * Throws if the reader rejects {@code content}. The message omits values, because it is logged.
   */
  void validate(ConfigContent content) {
    try {
      content.readBy(reader);
    } catch (RuntimeException e) {
      String reason =
          "a view rejects that version; nothing was changed; choose another one: "
              + RejectionText.of(e);
      throw new ConfigRejectedException(
          ConfigUpdater.subject(prefix), new IllegalArgumentException(reason, e));
    }
  }

  Optional<ValidContent<T>> valid() {
    return known.valid();
  }

  Optional<HistoryRecorder> recorder() {
    return recorder;
  }

  UnreadKeys unread() {
    return unread;
  }

  @Override
  public Bytes prefix() {
    return prefix;
  }

  @Override
  public ConfigVersion<T> current() {
    ConfigState<T> now = known;
    return now.current().orElseThrow(() -> unavailable(now));
  }

  private UnavailableException unavailable(ConfigState<?> state) {
    RuntimeException cause = state.rejected().orElseThrow().cause();
    return new UnavailableException(
        "the configuration under "
            + prefix
            + " is invalid, and no earlier valid one is known; correct the stored values: "
            + RejectionText.of(cause),
        cause);
  }

  @Override
  public Optional<ConfigRejection> rejected() {
    return Optional.ofNullable(tooLarge).or(known::rejected);
  }

  @Override
  public CompletableFuture<Void> ready() {
    return view.ready().thenCompose(reached -> processAndSave());
  }

  @Override
  public CompletableFuture<Void> await(Revision revision) {
    return view.await(revision).thenCompose(reached -> processAndSave());
  }

  @Override
  public ConfigVersion<T> change(Consumer<ConfigEdit> edit) {
    return updater.make(Objects.requireNonNull(edit, "edit"));
  }

  @Override
  public Subscription addListener(ConfigListener<T> listener) {
    return listeners.add(Objects.requireNonNull(listener, "listener"));
  }

  @Override
  public void close() {
    monitored.remove(this);
    stopBackgroundWork();
    view.close();
  }
}
