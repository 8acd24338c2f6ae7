package io.replistore.core.internal.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.config.ConfigEdit;
import io.replistore.api.config.ConfigListener;
import io.replistore.api.config.ConfigOptions;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigRejection;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.config.ConfigView;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.LocalData;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewListener;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.view.ViewUpdate;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.recipes.config.stored.HistoryKeys;
import io.replistore.core.internal.recipes.config.stored.StoredValues;
import io.replistore.core.internal.recipes.runtime.FirstLoad;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A configuration on top of a live view. Several threads may find new content, and each passes it
 * to the reader; the newest content wins.
 */
public final class StoreConfig<T> implements ConfigView<T> {
  private static final long ENTRIES_MAX = 10_000;
  private static final long BYTES_MAX = 16L << 20;

  /** The revision of a store that has never been written to. */
  private static final Revision EMPTY_STORE = Revision.of(1);

  private final Bytes prefix;
  private final ConfigEvaluator<T> evaluator;
  private final ConfigUpdater<T> updater;
  private final ViewStatus<T> status;
  private final OpenConfigViews monitored;
  private final ConfigListeners<T> listeners;
  private final ReplicatedStore store;
  private final LiveView view;
  private final CompletableFuture<?> listed;
  private final FirstLoad firstLoad;
  private final ConfigLoad load;
  private final ConfigHistories histories;
  private final Optional<HistoryRecorder> recorder;
  private final UnreadKeys unread;
  private final ChangeEvents changes;
  private final Executor callbacks;
  private final RecipeStore scope;
  private final ConfigOptions options;
  private final Object lock = new Object();
  private final EvaluationTurns turns = new EvaluationTurns();

  /** Written with the lock held. The reader is called without the lock. */
  private volatile ConfigState<T> known = ConfigState.nothing();

  /** Whether {@link #known} comes from the live view, and not from the local data at startup. */
  private volatile boolean isLive;

  /** What the local data in {@link #known} proves. Written with the lock held. */
  private volatile LocalData source = LocalData.MISSING;

  /** Whether the application has named the prefix without its final slash. */
  private volatile boolean isSlashAppended;

  /**
   * Reads the configuration from the data of this member, and starts following its changes.
   *
   * @throws InvalidArgumentException if {@code prefix} is empty
   */
  public StoreConfig(
      ReplicatedStore store,
      Bytes prefix,
      ConfigReader<T> reader,
      ConfigOptions options,
      SessionSource sessions) {
    checkPrefix(prefix);
    RecipeContext context = sessions.context();
    this.prefix = prefix;
    this.scope = sessions.store();
    this.options = options;
    Objects.requireNonNull(reader, "reader");
    this.callbacks = context.async().threads();
    this.evaluator =
        new ConfigEvaluator<>(
            prefix, reader, new LastValid<>(store.kv(), new HistoryKeys(prefix), reader));
    this.monitored = OpenConfigViews.of(sessions);
    KeyRange range = KeyRange.prefix(prefix);
    this.store = store;
    this.firstLoad =
        new FirstLoad(
            scope::cluster,
            context.requestTimeout(),
            context.async().isInline(),
            context.async().isRemote());
    this.load = new ConfigLoad(prefix, firstLoad);
    readLocal();
    if (source == LocalData.MISSING) {
      // The reader still names its settings, and initializes itself on the caller's thread.
      known =
          evaluator
              .evaluate(StoredValues.of(prefix, Revision.ZERO, List.of()), known, false)
              .unknown();
    }
    this.listeners = new ConfigListeners<>(context.listeners());
    listeners.begin(known);
    StoredValues local = known.stored();
    this.view = store.watch().view(range, o -> o.entriesMax(ENTRIES_MAX).bytesMax(BYTES_MAX));
    this.status = new ViewStatus<>(view, () -> known);
    this.listed = view.ready();
    this.histories = ConfigHistories.of(sessions);
    this.recorder = histories.open(sessions, prefix, options, local);
    this.updater = new ConfigUpdater<>(store, prefix, reader, view, context.limits(), recorder);
    this.unread =
        new UnreadKeys(
            prefix,
            context,
            () -> known.unread(),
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

  /** Evaluates the data of this member or of a client's server, if that proves anything. */
  @SuppressWarnings("ReferenceEquality")
  private void readLocal() {
    LocalData data = firstLoad.isRemote() ? LocalData.PRESENT : firstLoad.localData();
    if (data == LocalData.MISSING) {
      return;
    }
    ConfigState<T> before = known;
    RangeResult local;
    try {
      local = store.kv().range(KeyRange.prefix(prefix), o -> o.serializable());
      if (firstLoad.isRemote() && !local.revision().isAfter(EMPTY_STORE)) {
        local = store.kv().range(KeyRange.prefix(prefix)); // The server may be joining.
      }
    } catch (UnavailableException e) {
      if (RequestFailures.hasNoResponse(e)) {
        return; // An outage or a repair.
      }
      throw e;
    }
    StoredValues stored = StoredValues.of(prefix, local.revision(), local.keyValues());
    ConfigState<T> next = evaluator.evaluate(stored, before, false).reusing(before);
    synchronized (lock) {
      if (known != before || isLive) {
        return;
      }
      known = next;
      source = data;
    }
    evaluator.logRejection(next);
  }

  /**
   * Waits until the content is known, as a read does.
   *
   * @return whether a leader has confirmed it
   */
  public boolean awaitLoad() {
    load.await(listed, this::isKnown);
    return isLive;
  }

  /** Does not rely on the view's listener, because the caller may occupy its thread. */
  private boolean isKnown() {
    process();
    if (isLive || source == LocalData.PRESENT) {
      return true;
    }
    LocalData data = firstLoad.localData();
    if (data != source) {
      readLocal();
      listeners.report(known);
    }
    boolean isKnown = isLive || (data == source && data != LocalData.MISSING);
    if (!isKnown && listed.isDone()) {
      var _ = view.snapshot(); // throws why the listing has failed
    }
    return isKnown;
  }

  /**
   * Accepts or rejects the view's current content, unless it has none yet or that was done already.
   * The snapshot is read after the state that it replaces, so it is never the older of the two.
   */
  private void process() {
    while (true) {
      boolean wasLive = isLive; // read before the state, which is written first
      ConfigState<T> before = known;
      Optional<ViewSnapshot> snapshot = listedSnapshot();
      if (snapshot.isEmpty()) {
        return;
      }
      StoredValues stored = StoredValues.of(prefix, snapshot.get());
      boolean isNewer = !stored.isSameAs(before.stored());
      if (!isNewer && isLive) {
        return;
      }
      ConfigState<T> next =
          isNewer ? evaluator.evaluate(stored, before, wasLive).reusing(before) : before;
      if (install(before, next)) {
        if (isNewer) {
          evaluator.logRejection(next);
        }
        keepValidVersion(next);
        recorder.ifPresent(history -> history.observe(stored));
        unread.checkLater();
        return;
      }
    }
  }

  /** Never waits. */
  private Optional<ViewSnapshot> listedSnapshot() {
    try {
      return view.state() == LiveView.State.STARTING
          ? Optional.empty()
          : Optional.of(view.snapshot());
    } catch (StoreException _) {
      return Optional.empty(); // The view is too large, or has ended before it loaded.
    }
  }

  /** Replaces the state; false if another thread has done so since {@code before} was read. */
  @SuppressWarnings("ReferenceEquality")
  private boolean install(ConfigState<T> before, ConfigState<T> next) {
    synchronized (lock) {
      if (known != before || (isLive && next == before)) {
        return false;
      }

      known = next;
      isLive = true;
      return true;
    }
  }

  /**
   * Passes the known content to the reader again. For the Spring Boot starter, whose readers also
   * depend on the application's environment.
   */
  public void reread() {
    reread(UnaryOperator.identity());
  }

  /** The search for a valid version ends at the state that {@code floor} returns. */
  @SuppressWarnings("ReferenceEquality")
  private void reread(UnaryOperator<ConfigState<T>> floor) {
    while (isLive || source != LocalData.MISSING) {
      boolean wasLive = isLive;
      ConfigState<T> before = known;
      ConfigState<T> next =
          evaluator.evaluate(before.stored(), floor.apply(before), wasLive).reusing(before);
      synchronized (lock) {
        if (known != before) {
          continue;
        }
        known = next;
      }
      evaluator.logRejection(next);
      if (wasLive) {
        keepValidVersion(next);
      }
      listeners.report(next);
      return;
    }
  }

  /**
   * Continues the history of the shorter prefix {@code former}, once the view is ready. For the
   * Spring Boot starter, which appends a slash to that prefix.
   */
  public CompletableFuture<Void> inheritHistory(Bytes former) {
    isSlashAppended = true;
    if (recorder.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    HistoryImport copy =
        new HistoryImport(
            scope.withReserve(),
            recorder.get().sessions().context().limits(),
            new HistoryKeys(former),
            new HistoryKeys(prefix));
    CompletableFuture<Void> copied =
        view.ready()
            .thenRunAsync(copy::run, task -> Tasks.executeOrRun(callbacks, task))
            .thenRun(() -> {
              if (known.valid().isEmpty()) {
                reread(state -> state.valid().isEmpty() ? state.forgotten() : state);
              }
            })
            .exceptionally(closedMeanwhile -> null);
    recorder.get().recordAfter(copied);
    return copied;
  }

  private void keepValidVersion(ConfigState<T> state) {
    boolean isNeeded =
        state.rejected().isPresent() && !evaluator.isDeleted(state.stored().content());
    if (!isNeeded || state.valid().isPresent()) {
      Optional<ValidContent<?>> substitute =
          isNeeded ? Optional.of(state.valid().orElseThrow()) : Optional.empty();
      recorder.ifPresent(history -> history.judge(state.stored(), substitute));
    }
  }

  /** A caller that has awaited a rejection may compact or restart next. */
  private CompletableFuture<Void> processAndSave() {
    turns.run(this::process);
    ConfigState<T> state = known;
    if (state.rejected().isEmpty() || recorder.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    keepValidVersion(state); // The thread that has installed the state may not have done so yet.
    return recorder
        .get()
        .flush()
        .thenRunAsync(() -> {}, task -> Tasks.executeOrRun(callbacks, task));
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
      turns.run(StoreConfig.this::process);
      listeners.report(known);
    }

    @Override
    public void onClosed(@Nullable StoreException failure) {
      stopBackgroundWork();
      listeners.close(failure);
    }
  }

  private void stopBackgroundWork() {
    unread.close();
    recorder.ifPresent(histories::close);
  }

  Optional<ValidContent<T>> valid() {
    return known.valid();
  }

  /** Completes when the view has accepted or rejected {@code stored}. */
  CompletableFuture<Void> catchUp(StoredValues stored) {
    return stored.prefix().equals(prefix) && stored.content().equals(known.stored().content())
        ? CompletableFuture.completedFuture(null)
        : await(stored.revision());
  }

  /** Begins a start of {@code application}. The view must have a valid version. */
  public StartedVersions<T> startedVersions(String application) {
    return new StartedVersions<>(
        this, known, scope, application, recorder.isPresent() && options.historyVersions() > 0);
  }

  public ReplicatedStore store() {
    return store;
  }

  public ViewStatus<T> status() {
    return status;
  }

  ConfigEvaluator<T> evaluator() {
    return evaluator;
  }

  boolean isLive() {
    return isLive;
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
    if (isLive || awaitLoad() || (listed.isDone() && status.tooLarge().isPresent())) {
      var _ = view.snapshot(); // throws while the content is too large
    }
    ConfigState<T> now = known;
    return now.current().orElseThrow(() -> evaluator.unavailable(now));
  }

  /** The last valid configuration, if one is known. Does not wait or throw. */
  public Optional<ConfigVersion<T>> lastValid() {
    return known.current();
  }

  @Override
  public Optional<ConfigRejection> rejected() {
    return status.rejected();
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
    Objects.requireNonNull(edit, "edit");
    return updater.make(change -> {
      edit.accept(change);
      change.edits.keySet().forEach(this::checkName);
    });
  }

  /** Under "/shop", "/rate" meant "/shop/rate". That key would now hide "/shop//rate". */
  private void checkName(Bytes name) {
    if (isSlashAppended && name.startsWith(Bytes.utf8("/"))) {
      throw new InvalidArgumentException(
          "name",
          name.utf8(),
          "must not begin with a slash, because one is appended to the prefix: " + prefix);
    }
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
