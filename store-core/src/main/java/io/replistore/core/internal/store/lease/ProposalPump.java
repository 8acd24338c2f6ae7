package io.replistore.core.internal.store.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Sends proposals in the order in which they were decided, on one thread at a time. If {@link #run}
 * is called while another call is sending, the new proposals are left to that call. This is also
 * the case if a proposal is applied immediately and leads to the next one, so the stack does not
 * grow with the number of proposals.
 */
final class ProposalPump {
  private final ReentrantLock lock;
  private final Source source;

  @GuardedBy("lock")
  private boolean running;

  ProposalPump(ReentrantLock lock, Source source) {
    this.lock = lock;
    this.source = source;
  }

  /** Where proposals come from. */
  @FunctionalInterface
  interface Source {
    /**
     * Returns the action that sends the next proposal, or null if there is none. Called with the
     * lock held; the action is run without it.
     */
    @Nullable Runnable next();
  }

  /** Sends all proposals, unless another call is already doing so. The lock must not be held. */
  void run() {
    Runnable send = first();
    try {
      for (; send != null; send = next()) {
        send.run();
      }
    } finally {
      if (send != null) {
        stop();
      }
    }
  }

  /** An error ended the loop: the next call must not wait for this one. */
  private void stop() {
    lock.lock();
    try {
      running = false;
    } finally {
      lock.unlock();
    }
  }

  private @Nullable Runnable first() {
    lock.lock();
    try {
      return running ? null : next();
    } finally {
      lock.unlock();
    }
  }

  private @Nullable Runnable next() {
    lock.lock();
    try {
      Runnable send = source.next();
      // Both under the same lock, so that a later call sees that no thread is sending.
      running = send != null;
      return send;
    } finally {
      lock.unlock();
    }
  }
}
