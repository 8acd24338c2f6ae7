package io.replistore.spring.internal.jobs.ownership;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.internal.MessageText;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;

/** Holds events back, in order, until the application's listeners exist. */
final class DeferredEvents implements ApplicationEventPublisher {
  private static final Logger log = LoggerFactory.getLogger(DeferredEvents.class);

  private final ApplicationEventPublisher target;

  @GuardedBy("this")
  private final Queue<Object> deferred = new ArrayDeque<>();

  @GuardedBy("this")
  private boolean released;

  @GuardedBy("this")
  private boolean direct;

  DeferredEvents(ApplicationEventPublisher target) {
    this.target = target;
  }

  @Override
  public void publishEvent(Object event) {
    synchronized (this) {
      if (!direct) {
        deferred.add(event);
        return;
      }
    }
    target.publishEvent(event);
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
    for (Object event = next(); event != null; event = next()) {
      try {
        target.publishEvent(event);
      } catch (RuntimeException e) {
        log.warn(
            "a leadership listener failed event={}", MessageText.line(event.toString(), 1_000), e);
      }
    }
  }

  private synchronized @Nullable Object next() {
    direct = deferred.isEmpty();
    return deferred.poll();
  }
}
