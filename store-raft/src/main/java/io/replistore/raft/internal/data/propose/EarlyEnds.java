package io.replistore.raft.internal.data.propose;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.raft.internal.data.propose.ForwardQueue.Forwarded;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * Limits the writes that have ended on this follower, but that the leader has not responded to.
 *
 * <p>Such a write still counts against the leader's limits, while its caller sends the next one.
 * Without this limit, a leader whose apply stalls would reject writes instead of slowing their
 * callers down. Thread-safe.
 */
final class EarlyEnds {
  /** The writes may take one in this many of the free pending requests. */
  private static final int SHARE = 32;

  private final IntSupplier freeRequests;

  @GuardedBy("this")
  private int count;

  @GuardedBy("this")
  private long bytes;

  /** {@code freeRequests} is the unused part of this member's {@code pendingRequestsMax}. */
  EarlyEnds(IntSupplier freeRequests) {
    this.freeRequests = freeRequests;
  }

  /** Returns false if {@code batch} must wait for its response. */
  synchronized boolean tryAdd(List<Forwarded> batch) {
    if (count + batch.size() > freeRequests.getAsInt() / SHARE || bytes >= Batcher.BYTES_MAX) {
      return false;
    }
    count += batch.size();
    bytes += lengthOf(batch);
    return true;
  }

  synchronized void remove(List<Forwarded> batch) {
    count -= batch.size();
    bytes -= lengthOf(batch);
  }

  private static long lengthOf(List<Forwarded> batch) {
    return batch.stream().mapToLong(Forwarded::length).sum();
  }
}
