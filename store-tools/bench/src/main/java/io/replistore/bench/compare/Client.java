package io.replistore.bench.compare;

import io.replistore.api.kv.ReadConsistency;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/**
 * The operations that workloads need from a store. Thread-safe; calls block until the response
 * arrives, except those that return a future. Unsupported operations throw {@link
 * UnsupportedOperationException}.
 */
interface Client extends AutoCloseable {
  /** Writes one key, and returns its new revision. */
  long put(byte[] key, byte[] value) throws Exception;

  CompletableFuture<?> putAsync(byte[] key, byte[] value);

  /** Writes one key that expires after an hour. */
  default void putWithTtl(byte[] key, byte[] value) throws Exception {
    throw new UnsupportedOperationException("putWithTtl");
  }

  /** Writes all keys in one transaction. */
  void putAll(List<byte[]> keys, byte[] value) throws Exception;

  /**
   * Compare-and-swap: writes the key if it is at {@code revision}, else throws. Returns the new
   * revision.
   */
  long swap(byte[] key, long revision, byte[] value) throws Exception;

  /** Reads one key, and returns whether it exists. */
  boolean get(byte[] key, ReadConsistency consistency) throws Exception;

  /** Reads one key, linearizably. */
  CompletableFuture<?> getAsync(byte[] key);

  /** Reads the keys that differ from this one only in the last two digits; returns their count. */
  int range(byte[] key, ReadConsistency consistency) throws Exception;

  /** Calls {@code listener} for each change of this key from now on. */
  void watch(byte[] key, Runnable listener) throws Exception;

  /** Like {@link #watch}, for the only watcher of this client, which every system supports. */
  default void watchAlone(byte[] key, Runnable listener) throws Exception {
    watch(key, listener);
  }

  /** Grants a lease of an hour. */
  long grant() throws Exception;

  void keepAlive(long lease) throws Exception;

  CompletableFuture<?> keepAliveAsync(long lease);

  void revoke(long lease) throws Exception;

  /** Acquires and releases a lock. */
  void lockAndUnlock(String name) throws Exception;

  /** Adds one to a counter that all callers share. */
  default void increment() throws Exception {
    throw new UnsupportedOperationException("increment");
  }

  /** Adds an item to a queue that all callers share, then takes and completes one. */
  default void addAndTake(byte[] item) throws Exception {
    throw new UnsupportedOperationException("addAndTake");
  }

  /**
   * Adds an item to a queue with that many background consumers, once its {@link Backlog} allows.
   */
  default void addForWorker(byte[] item, int consumers) throws Exception {
    throw new UnsupportedOperationException("addForWorker");
  }

  /**
   * Creates and deletes {@code count} keys in the {@link #range} of {@code listed}, as many waiters
   * of each of {@link Workload#LOCKS}, and as many items of the queue, which must not have been
   * used yet. It writes their keys in batches, because the recipes would take hours.
   */
  default void age(byte[] listed, long count) throws Exception {
    throw new UnsupportedOperationException("age");
  }

  /** The names for {@link #age}, in batches that fit a transaction. They sort before new items. */
  static List<List<String>> agedNames(long count) {
    int batch = 100;
    return LongStream.iterate(0, from -> from < count, from -> from + batch)
        .mapToObj(from ->
            LongStream.range(from, Math.min(count, from + batch))
                .mapToObj("%032x"::formatted)
                .toList())
        .toList();
  }

  /** Whether this process holds the member that leads. */
  default boolean isOnLeader() {
    return false;
  }

  /** Kills the leader's process, which must not be this one. */
  void killLeader() throws Exception;

  default Maintained maintenance() {
    throw new UnsupportedOperationException("maintenance");
  }

  /** The processes that hold the data. */
  List<ProcessHandle> processes();

  /**
   * Called before each run to restore the setup: asynchronous clients in an earlier run can starve
   * the leader of CPU and so cause an election.
   */
  default void prepare() {}

  @Override
  void close() throws Exception;
}
