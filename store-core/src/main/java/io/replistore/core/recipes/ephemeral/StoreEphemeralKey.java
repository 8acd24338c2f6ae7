package io.replistore.core.recipes.ephemeral;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.EphemeralKey;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.registry.Registration.State;
import io.replistore.api.registry.RegistrationListener;
import io.replistore.api.registry.RegistrationOptions;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.recipes.request.ListWatch;
import io.replistore.core.threads.ListenerNotifier;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A key that is watched, and put again when it is lost. No lock is held while other objects are
 * called.
 */
final class StoreEphemeralKey implements EphemeralKey, Reconciler.Listener {
  private static final Logger log = LoggerFactory.getLogger(StoreEphemeralKey.class);

  private final EphemeralContext context;
  private final Bytes key;
  private final Reconciler reconciler;
  private final ListWatch listWatch;
  private final List<StateNotifier> listeners = new CopyOnWriteArrayList<>();

  private final Object lock = new Object();
  private volatile State state = State.REJOINING; // written with lock held
  private volatile Bytes value;

  /**
   * A key that is not known to be written.
   *
   * @param session the session to use first, if one is open
   */
  StoreEphemeralKey(
      ReplicatedStore store,
      EphemeralContext context,
      Bytes key,
      Bytes value,
      RegistrationOptions options,
      Optional<Session> session) {
    this.context = context;
    this.key = key;
    this.value = value;
    this.reconciler = new Reconciler(store, context, key, this, this::value, options, session);
    this.listWatch =
        new ListWatch(store::watch, KeyRange.single(key), context.ticker(), new OwnKeyWatch());
  }

  /**
   * Begins to watch the key, which was put in {@code revision} on the lease of {@code session}.
   * Called once. If it throws, this has ended, and the session is left to the caller.
   */
  void start(Session session, Revision revision) {
    reconciler.start(session);
    onRegistered();
    try {
      listWatch.watch(WatchOptions.DEFAULT.from(revision.next()));
    } catch (StoreException e) {
      end(State.CLOSED);
      throw e;
    }
  }

  /** Begins to put the key, and to watch it. Called once instead of {@link #start}. */
  void startLater() {
    listWatch.start();
    reconciler.startLater();
  }

  private boolean isEnded() {
    return state == State.REPLACED || state == State.CLOSED;
  }

  private void onPut(KeyValue entry) {
    if (!reconciler.state().isForeign(entry)) {
      if (reconciler.state().onPut(entry)) {
        reconciler.reconcile();
      }
      return;
    }
    if (reconciler.state().overwrites()) {
      reconciler.lose(); // the owner being replaced has come back
    } else {
      onTaken();
    }
  }

  @Override
  public void onRegistered() {
    moveTo(State.REGISTERED);
  }

  @Override
  public void onLost() {
    moveTo(State.REJOINING);
  }

  @Override
  public void onTaken() {
    if (end(State.REPLACED)) {
      log.info("an ephemeral key was taken over by another client key={}", key);
      context.callLater(reconciler::closeSession);
    }
  }

  @Override
  public void onStoreClosed() {
    end(State.CLOSED);
  }

  @Override
  public void close() {
    if (end(State.CLOSED)) {
      reconciler.closeSession();
    }
  }

  /** Ends it, if it has not ended; true if this call did it. */
  private boolean end(State last) {
    if (!moveTo(last)) {
      return false;
    }
    reconciler.end();
    listWatch.close();
    return true;
  }

  private boolean moveTo(State next) {
    synchronized (lock) {
      boolean isOutdated = next == State.REGISTERED && !reconciler.state().isUp();
      if (isEnded() || isOutdated) {
        return false;
      }
      state = next;
    }
    listeners.forEach(StateNotifier::signal);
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
    return state;
  }

  @Override
  public void update(Bytes changed) {
    EphemeralKeys.check(key, changed, context.recipes().limits());
    value = changed;
    reconciler.reconcile();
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
      if (hadGap) {
        reconciler.lose();
      }
    }

    @Override
    public boolean onFailure(StoreException failure) {
      if (!(failure instanceof UnavailableException)) {
        end(State.CLOSED); // the store was closed or has failed
        return false;
      }
      log.warn(
          "cannot watch an ephemeral key; will retry key={} reason={}",
          key,
          StoreException.describe(failure));
      hadGap = true;
      return true;
    }

    @Override
    public void onEvents(WatchSignal.Events signal) {
      for (Event event : signal.events()) {
        if (event.type() == Event.Type.PUT) {
          onPut(event.keyValue());
        } else {
          reconciler.lose(); // deleted, or its lease has expired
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
        listWatch.start();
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
      State now = state;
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
