package io.replistore.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import org.junit.jupiter.api.Test;

/** What depends on the history of a JVM must not affect a run. */
@Simulated(seeds = 1)
class JvmStateTest {
  /** A library with a cold cache reads the clock more often than one with a warm cache. */
  @Test
  void clockReads_ofAFrameworksStartup_takeNoTime() {
    Instant first = Instant.now();
    Instant last = first;

    for (int i = 0; i < 100_000; i++) {
      last = Instant.now();
    }

    assertThat(last).isEqualTo(first);
  }

  /** The JVM would call it on a thread that is not simulated. */
  @Test
  void garbageCollectionListener_isNotRegistered() {
    WeakReference<NotificationListener> listener = new WeakReference<>(listenToCollections());

    System.gc();

    assertThat(listener.get()).isNull();
  }

  private static NotificationListener listenToCollections() {
    NotificationListener listener =
        new NotificationListener() {
          @Override
          public void handleNotification(Notification notification, Object handback) {}
        };
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      ((NotificationEmitter) collector).addNotificationListener(listener, null, null);
    }
    return listener;
  }

  @Test
  void reflectedMethods_areSortedByName() {
    assertThat(Stream.of(Duration.class.getDeclaredMethods()).map(Method::getName).toList())
        .isSorted();
    assertThat(Stream.of(Duration.class.getMethods()).map(Method::getName).toList()).isSorted();
  }
}
