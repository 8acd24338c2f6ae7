package io.replistore.raft.internal.data.space;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Bounds what a member with limited space accepts of a log whose length the leader has not reported
 * yet. The entries can fill a small volume faster than the report arrives.
 */
final class UnreportedLog {
  /** A leader of an older release never reports, and its entries must not wait forever. */
  private static final int REQUESTS_MAX = 3;

  @GuardedBy("this")
  private CompletableFuture<?> request = CompletableFuture.completedFuture(true);

  @GuardedBy("this")
  private int requests;

  /** The term whose leader got those requests. */
  @GuardedBy("this")
  private long requestedTerm;

  @GuardedBy("this")
  private long acceptedBytes;

  /**
   * Whether to accept entries of {@code bytes} now.
   *
   * @param ask requests the report without blocking; empty while the leader is unknown
   */
  synchronized boolean admits(
      long term, long bytes, long freeBytes, Supplier<Optional<CompletableFuture<?>>> ask) {
    if (term != requestedTerm) {
      requestedTerm = term;
      onReported();
    }
    if (request.isDone()) {
      if (requests == REQUESTS_MAX) {
        return true;
      }
      Optional<CompletableFuture<?>> sent = ask.get();
      if (sent.isPresent()) {
        request = sent.get();
        requests++;
      }
    }
    boolean fits = acceptedBytes + bytes <= freeBytes / 8;
    acceptedBytes += fits ? bytes : 0;
    return fits;
  }

  synchronized void onReported() {
    requests = 0;
    acceptedBytes = 0;
  }
}
