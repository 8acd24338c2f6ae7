package io.replistore.core.internal.recipes.config;

import io.replistore.api.cluster.Subscription;
import io.replistore.api.config.ConfigListener;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.threads.ListenerNotifier;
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
  private final List<Notification> turns = new CopyOnWriteArrayList<>();
  private volatile State<T> newest = new State<>(ConfigState.nothing(), false, null);

  /** The state to report. */
  private record State<T>(
      ConfigState<T> known, boolean isClosed, @Nullable StoreException failure) {}

  ConfigListeners(Executor executor) {
    this.executor = executor;
  }

  Subscription add(ConfigListener<T> listener) {
    Notification turn = new Notification(listener, newest.known());
    turns.add(turn);
    turn.signal(); // the view may already be closed
    return turn;
  }

  /** Sets the first state, which is not reported. */
  void begin(ConfigState<T> known) {
    newest = new State<>(known, false, null);
  }

  /** Reports {@code now}, unless a later state was reported or the view is closed. */
  void report(ConfigState<T> now) {
    synchronized (this) {
      if (!newest.isClosed() && now.number() >= newest.known().number()) {
        newest = new State<>(now, false, null);
      }
    }
    turns.forEach(Notification::signal);
  }

  void close(@Nullable StoreException failure) {
    synchronized (this) {
      newest = new State<>(newest.known(), true, failure);
    }
    turns.forEach(Notification::signal);
  }

  /** One call of {@code add}; the same listener may be added twice. */
  private final class Notification extends ListenerNotifier implements Subscription {
    private final ConfigListener<T> listener;

    /** The state last reported to the listener. Only accessed by the running turn. */
    private ConfigState<T> reported;

    Notification(ConfigListener<T> listener, ConfigState<T> reported) {
      super("a configuration listener", executor);
      this.listener = listener;
      this.reported = reported;
    }

    @Override
    protected void report() {
      State<T> now = newest;
      report(now.known());
      if (now.isClosed()) {
        call(() -> listener.onClosed(now.failure()));
        close();
      }
    }

    @SuppressWarnings("ReferenceEquality")
    private void report(ConfigState<T> now) {
      ConfigState<T> before = reported;
      reported = now;
      T old = before.current().map(ConfigVersion::value).orElse(null);
      now.current()
          .filter(version -> version.value() != old) // equal ones are the same object
          .ifPresent(version -> call(() -> listener.onChanged(version)));
      now.masked()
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
