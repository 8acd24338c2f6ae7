package io.replistore.core.internal.recipes.job.ownership;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.internal.common.threads.ListenerCall;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Holds events back, in order, until the application's listeners exist. */
final class DeferredEvents {
  @GuardedBy("this")
  private final Queue<Runnable> deferred = new ArrayDeque<>();

  @GuardedBy("this")
  private boolean released;

  @GuardedBy("this")
  private boolean direct;

  void publish(Runnable event) {
    synchronized (this) {
      if (!direct) {
        deferred.add(event);
        return;
      }
    }
    event.run();
  }

  /** Publishes the deferred events on another thread, because a listener may block. */
  synchronized void release() {
    direct |= !released && deferred.isEmpty();
    if (!released && !direct) {
      Thread thread = new Thread(this::publishDeferred, "replistore-leader-events");
      thread.setDaemon(true);
      thread.start();
    }
    released = true;
  }

  private void publishDeferred() {
    for (Runnable event = next(); event != null; event = next()) {
      ListenerCall.run("a leadership listener", event);
    }
  }

  private synchronized @Nullable Runnable next() {
    direct = deferred.isEmpty();
    return deferred.poll();
  }
}
