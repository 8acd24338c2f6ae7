package io.replistore.core.recipes.config;

import io.replistore.api.cluster.Subscription;
import io.replistore.api.config.ConfigListener;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.error.StoreException;
import io.replistore.core.threads.ListenerNotifier;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Notifies listeners of what has changed since their last call. Each is called separately, one call
 * at a time, so a listener that blocks delays neither the others nor the configuration.
 */
final class ConfigListeners<T> {
  private final Executor executor;
  private final List<Turn> turns = new CopyOnWriteArrayList<>();
  private volatile State<T> newest = new State<>(ConfigState.nothing(), false, null);

  /** The state to report. */
  private record State<T>(
      ConfigState<T> known, boolean isClosed, @Nullable StoreException failure) {}

  /** Calls listeners on {@code executor}. */
  ConfigListeners(Executor executor) {
    this.executor = executor;
  }

  Subscription add(ConfigListener<T> listener) {
    Turn turn = new Turn(listener, newest.known());
    turns.add(turn);
    turn.notifyNews(); // the view may already be closed
    return turn;
  }

  /** Sets the first state, which is not reported. */
  void begin(ConfigState<T> known) {
    newest = new State<>(known, false, null);
  }

  /** Reports a new state. Must not be called concurrently. */
  void tell(ConfigState<T> now) {
    newest = new State<>(now, false, null);
    turns.forEach(Turn::notifyNews);
  }

  /** Reports that the view has ended. */
  void close(@Nullable StoreException failure) {
    newest = new State<>(newest.known(), true, failure);
    turns.forEach(Turn::notifyNews);
  }

  /** One call of {@code add}; the same listener may be added twice. */
  private final class Turn extends ListenerNotifier implements Subscription {
    private final ConfigListener<T> listener;

    /** The state last reported to the listener. Only accessed by the running turn. */
    private ConfigState<T> told;

    Turn(ConfigListener<T> listener, ConfigState<T> told) {
      super("a configuration listener", executor);
      this.listener = listener;
      this.told = told;
    }

    @Override
    protected void tell() {
      State<T> now = newest;
      tell(now.known());
      if (now.isClosed()) {
        call(() -> listener.onClosed(now.failure()));
        close();
      }
    }

    private void tell(ConfigState<T> now) {
      ConfigState<T> before = told;
      told = now;
      T old = before.current().map(ConfigVersion::value).orElse(null);
      now.current()
          .filter(version -> version.value() != old) // equal ones are the same object
          .ifPresent(version -> call(() -> listener.onChanged(version)));
      now.rejected()
          .filter(rejection -> !before.rejected().equals(now.rejected()))
          .ifPresent(rejection -> call(() -> listener.onRejected(rejection)));
    }

    @Override
    public void close() {
      super.close();
      turns.remove(this);
    }
  }
}
