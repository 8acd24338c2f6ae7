package io.replistore.gateway.service;

import io.replistore.api.internal.ExtensionNames;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * Asks Replistore's clients to move before the gateway stops. They connect to the next gateway
 * while this one still serves them, so no call waits for a TLS handshake or for a cold JVM.
 */
public final class StopNotice {
  /** A client that has made no call for this long has moved, or is idle. */
  private static final Duration QUIET = Duration.ofMillis(250);

  /** A client may have no other gateway. */
  private static final Duration WAIT_MAX = Duration.ofSeconds(2);

  private volatile boolean isStopping;
  private volatile long quietAtNanos = System.nanoTime();

  /** Adds the notice to the response, if the gateway is stopping. */
  void onCall(Caller caller) {
    AtomicBoolean readsNotice = caller.connection().readsStopNotice();
    boolean isProbe = caller.extensions().get(ExtensionNames.STOPPING) != null;
    if (isProbe) {
      readsNotice.set(true);
    } else if (readsNotice.get()) {
      quietAtNanos = System.nanoTime() + QUIET.toNanos();
    }
    if (isStopping && readsNotice.get()) {
      caller.extensions().reply(ExtensionNames.STOPPING, "1");
    }
  }

  /** Returns when the busy clients have moved, after a limited time, or at an interrupt. */
  public void announceAndWait() {
    if (isStopping) {
      return;
    }
    isStopping = true;
    long endNanos = System.nanoTime() + WAIT_MAX.toNanos();
    while (!Thread.currentThread().isInterrupted()) {
      long now = System.nanoTime();
      long leftNanos = Math.min(quietAtNanos - now, endNanos - now);
      if (leftNanos <= 0) {
        return;
      }
      LockSupport.parkNanos(leftNanos);
    }
  }
}
