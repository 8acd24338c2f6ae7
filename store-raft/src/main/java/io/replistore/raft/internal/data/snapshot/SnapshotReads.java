package io.replistore.raft.internal.data.snapshot;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.error.StoreException;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Reads all files of a snapshot. This takes minutes for a large store and would delay shutdown, so
 * closing aborts it by interrupting the reading threads.
 */
public final class SnapshotReads implements AutoCloseable {
  private final Executor executor;

  @GuardedBy("this")
  private final Set<Thread> readers = new HashSet<>();

  @GuardedBy("this")
  private boolean closed;

  /** Uses {@code executor} for the reads that the apply thread need not wait for. */
  public SnapshotReads(Executor executor) {
    this.executor = executor;
  }

  /** Reads many files. After an interrupt, it throws instead of beginning the next one. */
  @FunctionalInterface
  interface Reading {
    void run() throws IOException;
  }

  Executor executor() {
    return executor;
  }

  /** Reads on this thread; returns true if completed, false if aborted. */
  boolean complete(Reading reading) throws IOException {
    if (!tryBegin()) {
      return false;
    }
    try {
      reading.run();
      return true;
    } catch (IOException | StoreException e) {
      if (isClosed()) {
        return false;
      }
      throw e;
    } finally {
      end();
    }
  }

  /** Compares all files with their checksums; returns as {@link #complete}. */
  boolean verify(SnapshotReader snapshot) throws IOException {
    return complete(() -> SnapshotFiles.verify(snapshot));
  }

  private synchronized boolean tryBegin() {
    return !closed && readers.add(Thread.currentThread());
  }

  private synchronized void end() {
    readers.remove(Thread.currentThread());
    if (closed) {
      // The interrupt was only meant for the read. The apply thread must still shut down the node.
      Thread.interrupted();
    }
  }

  /** Whether reads are aborted because the member is closing. */
  public synchronized boolean isClosed() {
    return closed;
  }

  /** Aborts current and future reads. Does not wait. */
  @Override
  public synchronized void close() {
    closed = true;
    readers.forEach(Thread::interrupt);
  }
}
