package io.replistore.core.internal.recipes.ephemeral;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.EphemeralKey;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.StoreException;
import io.replistore.api.registry.Registration.State;
import io.replistore.api.registry.RegistrationListener;
import io.replistore.api.registry.RegistrationOptions;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.internal.common.threads.ListenerNotifier;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.ListWatch;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The application's handle on a key that a {@link Reconciler} keeps, and the key's watcher. */
final class StoreEphemeralKey implements EphemeralKey {

  private final EphemeralContext context;
  private final Bytes key;
  private final RegistrationEvents events;
  private final Reconciler reconciler;
  private final ListWatch listWatch;
  private final List<StateNotifier> listeners = new CopyOnWriteArrayList<>();

  private final BlockedRecipes.Status watchStatus;
  private final AtomicReference<State> state = new AtomicReference<>(State.REJOINING);

  /** The newest session. Closing it deletes the key. */
  private volatile Optional<Session> session;

  private volatile Bytes value;

  /**
   * A key that is not known to be written.
   *
   * @param session the session to use first, if one is open
   */
  StoreEphemeralKey(
      RecipeStore store,
      EphemeralContext context,
      Bytes key,
      Bytes value,
      RegistrationOptions options,
      Optional<Session> session) {
    this.context = context;
    this.key = key;
    this.value = value;
    this.session = session;
    this.events = new RegistrationEvents(context.recipes().events(), key);
    this.reconciler = new Reconciler(store, context, this, options, events);
    this.watchStatus = context.recipes().blocked().add("the watcher of ephemeral key", key);
    this.listWatch =
        new ListWatch(store::watch, KeyRange.single(key), context.ticker(), new OwnKeyWatch());
  }

  /**
   * Begins to watch the key, which was put in {@code revision} on the lease of {@code opened}.
   * Called once. If it throws, this has ended, and the session is left to the caller.
   */
  void start(Session opened, Revision revision) {
    moveTo(State.REGISTERED);
    reconciler.start(opened, revision);
    try {
      listWatch.watch(WatchOptions.DEFAULT.from(revision.next()));
    } catch (StoreException e) {
      end(State.CLOSED);
      throw e;
    }
  }

  /** Begins to put the key, and to watch it. Called once instead of {@link #start}. */
  void startLater() {
    reconciler.prepare(session);
    listWatch.start();
    reconciler.signal();
  }

  /** Takes charge of closing {@code opened}. */
  Session keep(Session opened) {
    session = Optional.of(opened);
    if (isEnded()) {
      context.callLater(opened::close); // the end may not have seen it
    }
    return opened;
  }

  boolean isEnded() {
    return isLast(state());
  }

  private static boolean isLast(State state) {
    return state == State.REPLACED || state == State.CLOSED;
  }

  /** Another client owns the key. */
  void onTaken() {
    if (end(State.REPLACED)) {
      events.onTaken();
      context.callLater(this::closeSession);
    }
  }

  @Override
  public void close() {
    if (end(State.CLOSED)) {
      closeSession();
    }
  }

  private void closeSession() {
    session.ifPresent(Session::close);
  }

  /** Ends it, if it has not ended; true if this call did it. The session stays open. */
  boolean end(State last) {
    if (!moveTo(last)) {
      return false;
    }
    listWatch.close();
    watchStatus.close();
    reconciler.signal();
    return true;
  }

  /** Returns false if it has ended. */
  boolean moveTo(State next) {
    State before = state.getAndUpdate(now -> isLast(now) ? now : next);
    if (isLast(before)) {
      return false;
    }
    if (before != next) {
      listeners.forEach(StateNotifier::signal);
    }
    return true;
  }

  @Override
  public Bytes key() {
    return key;
  }

  @Override
  public Bytes value() {
    return value;
  }

  @Override
  public State state() {
    return Objects.requireNonNull(state.get());
  }

  @Override
  public void update(Bytes changed) {
    EphemeralKeys.check(key, changed, context.recipes().limits());
    value = changed;
    reconciler.signal();
  }

  @Override
  public Subscription addListener(RegistrationListener listener) {
    StateNotifier turn = new StateNotifier(Objects.requireNonNull(listener, "listener"));
    listeners.add(turn);
    turn.signal();
    return turn;
  }

  /** Watches the key for changes by others. After a gap, the reconciler checks the key. */
  private final class OwnKeyWatch implements ListWatch.Handler {
    private volatile boolean hadGap;

    /** Reads nothing: the key is checked once the watcher runs, so no change falls in between. */
    @Override
    public CompletableFuture<WatchOptions> list() {
      return CompletableFuture.completedFuture(WatchOptions.DEFAULT);
    }

    @Override
    public void onWatching() {
      watchStatus.onWorking();
      if (hadGap) {
        reconciler.onMissing();
      }
    }

    @Override
    public boolean onFailure(StoreException failure) {
      if (RequestFailures.isFinal(failure)) {
        end(State.CLOSED);
        return false;
      }
      watchStatus.onFailure(failure);
      hadGap = true;
      return true;
    }

    @Override
    public void onEvents(WatchSignal.Events signal) {
      for (Event event : signal.events()) {
        if (event.type() == Event.Type.PUT) {
          reconciler.onPut(event.keyValue());
        } else {
          reconciler.onMissing(); // deleted, or its lease has expired
        }
      }
    }

    @Override
    public void onCompacted(WatchSignal.Compacted signal) {
      hadGap = true;
    }

    @Override
    public void onClosed(WatchSignal.Closed signal) {
      if (!signal.isOrderly()) {
        hadGap = true;
        listWatch.restart();
      }
    }
  }

  /**
   * Calls one listener with the newest state, if it differs from the last one that was reported.
   */
  private final class StateNotifier extends ListenerNotifier implements Subscription {
    private final RegistrationListener listener;

    /** The state last reported to the listener. Written by the running turn. */
    private @Nullable State reported;

    StateNotifier(RegistrationListener listener) {
      super("a registration listener", context.recipes().listeners());
      this.listener = listener;
    }

    @Override
    protected void report() {
      State now = state();
      if (now != reported) {
        reported = now;
        call(() -> listener.onState(now));
      }
    }

    @Override
    public void close() {
      super.close();
      listeners.remove(this);
    }
  }
}
