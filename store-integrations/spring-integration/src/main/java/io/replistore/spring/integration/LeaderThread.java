package io.replistore.spring.integration;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.coordination.Leadership;
import io.replistore.spring.integration.ReplistoreLeaderInitiator.LeadershipContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.springframework.core.log.LogAccessor;
import org.springframework.integration.leader.Candidate;
import org.springframework.integration.leader.event.LeaderEventPublisher;

/**
 * Makes all calls to the application for one leadership, and resigns after the last one. It uses a
 * dedicated thread because {@link Candidate#onGranted} may block until it is interrupted.
 */
final class LeaderThread {
  private static final LogAccessor log = new LogAccessor(ReplistoreLeaderInitiator.class);

  /** Keeps a candidate that always fails from being re-elected in a tight loop. */
  private static final long FAILURE_BACKOFF_SECONDS = 1;

  private final Object source;
  private final Candidate candidate;
  private final LeaderEventPublisher events;
  private final LeadershipContext context;
  private final Thread thread;
  private final CountDownLatch ending = new CountDownLatch(1);
  private final CompletableFuture<Void> revoked = new CompletableFuture<>();

  /** Guarded so that an interrupt reaches {@code onGranted} and nothing else. */
  @GuardedBy("this")
  private boolean inOnGranted;

  LeaderThread(
      Object source, Candidate candidate, LeaderEventPublisher events, Leadership leadership) {
    this.source = source;
    this.candidate = candidate;
    this.events = events;
    this.context = new LeadershipContext(leadership, this);
    this.thread = new Thread(this::run, "replistore-leader-" + candidate.getRole());
  }

  void start() {
    thread.setDaemon(true);
    thread.setContextClassLoader(candidate.getClass().getClassLoader());
    thread.start();
  }

  /** Interrupts {@code onGranted} and triggers the revocation. Does not block. */
  synchronized void end() {
    boolean interrupts = inOnGranted && !isEnding();
    ending.countDown();
    if (interrupts) {
      thread.interrupt();
    }
  }

  LeadershipContext context() {
    return context;
  }

  boolean isEnding() {
    return ending.getCount() == 0;
  }

  boolean isCurrentThread() {
    return thread == Thread.currentThread();
  }

  /** Completes when the last call to the application has returned, before resigning. */
  CompletableFuture<Void> revoked() {
    return revoked;
  }

  /** Blocks until {@link #revoked} completes, unless this thread would wait for itself. */
  void awaitRevoked() {
    try {
      if (!isCurrentThread()) {
        revoked.get();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The store is closing.
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  private void run() {
    String role = candidate.getRole();
    call("a listener of OnGrantedEvent", () -> events.publishOnGranted(source, context, role));
    boolean granted = enterOnGranted();
    boolean failed = granted && !call("Candidate.onGranted", this::grant);
    if (failed) {
      end(); // Otherwise this instance would lead without doing the leader's work.
    }
    awaitQuietly(ending, Long.MAX_VALUE);
    end();
    if (granted) {
      call("Candidate.onRevoked", () -> candidate.onRevoked(context));
    }
    call("a listener of OnRevokedEvent", () -> events.publishOnRevoked(source, context, role));
    revoked.complete(null);
    if (failed) {
      awaitQuietly(new CountDownLatch(1), FAILURE_BACKOFF_SECONDS);
    }
    context.leadership().resign();
  }

  private synchronized boolean enterOnGranted() {
    inOnGranted = context.isLeader();
    if (!inOnGranted) {
      ending.countDown();
    }
    return inOnGranted;
  }

  private void grant() throws InterruptedException {
    try {
      candidate.onGranted(context);
    } catch (InterruptedException e) {
      if (!isEnding()) {
        throw e;
      }
    } finally {
      synchronized (this) {
        inOnGranted = false;
      }
    }
  }

  private interface Call {
    void run() throws InterruptedException;
  }

  /** Returns whether it succeeded. A failure must not keep the remaining calls from being made. */
  private boolean call(String callee, Call call) {
    try {
      call.run();
      return true;
    } catch (Throwable e) {
      log.warn(e, callee + " failed role=" + candidate.getRole());
      return false;
    } finally {
      Thread.interrupted(); // It would fail the next call's requests.
    }
  }

  private static void awaitQuietly(CountDownLatch latch, long seconds) {
    try {
      latch.await(seconds, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      // By Candidate's contract an interrupt ends the leadership, which the caller does next.
    }
  }
}
