package io.replistore.core.internal.common.memory;

import io.replistore.api.error.InvalidConfigException;
import java.util.OptionalLong;

/**
 * The memory limits of one store, all derived from {@code memoryBytes}. No other class looks at the
 * size of the heap or of the container.
 *
 * @param heapBytes the part on the heap, which the {@link Row}s divide
 * @param cacheBytes the key cache; the range cache takes as much, and the write cache half
 * @param rocksDbBytes native: the block cache and write buffers of the state
 * @param logBytes native: the write buffers of the Raft log
 */
public record MemoryBudget(long heapBytes, long cacheBytes, long rocksDbBytes, long logBytes) {
  /** The approximate heap size of an entry or an event, in addition to its keys and values. */
  public static final int ENTRY_OVERHEAD_BYTES = 200;

  /** The heap that a tracked lease is counted with: what it needs in the worst case. */
  public static final int LEASE_BYTES = 300;

  private static final long HEAP = Runtime.getRuntime().maxMemory();
  private static final long MIB = 1 << 20;
  private static final long UNLIMITED = Long.MAX_VALUE / MIB;

  /** The heap part is 3/4 of the heap by default, so a share is then 1/64 of the heap. */
  private static final int SHARES = 48;

  private static final int CACHE_SHARES = 10;
  private static final long HEAP_BYTES_MIN = 48 * MIB;
  private static final long MEMBER_BYTES_MIN = 128 * MIB;

  public static final long ROCKSDB_BYTES_MIN = 16 * MIB;
  private static final long ROCKSDB_BYTES = 128 * MIB;
  private static final long LOG_BYTES_MIN = 12 * MIB;
  private static final long LOG_BYTES = 48 * MIB;

  /**
   * What a JVM with a member needs besides the heap and the budget: libraries, classes, code and
   * stacks, and the memory that the C library retains after RocksDB has freed it.
   */
  private static final long JVM_BYTES_MIN = 80 * MIB;

  /** The uses of the heap besides the caches: their shares, and their bounds in MiB. */
  public enum Row {
    /** Responses being built, and therefore the largest response. */
    RESPONSES(8, 0, UNLIMITED),
    /** The payload of large writes that were proposed and are not yet applied. */
    PENDING_WRITES(4, 4, UNLIMITED),
    /** Log entries waiting to be applied. */
    UNAPPLIED_LOG(4, 8, 64),
    /** Log entries in flight to the other members. */
    REPLICATION(3, 0, 64),
    /** The events of one commit; those of a larger one are read from the storage. */
    COMMIT_EVENTS(1, 1, 64),
    /** Half for the events queued for watchers, half for the history that listeners hold. */
    WATCH_EVENTS(4, 4, UNLIMITED),
    /** A running backup. */
    BACKUP(2, 4, 64),
    /** A gateway's requests, responses, watches and watch events. */
    GATEWAY(12, 0, UNLIMITED);

    private final int shares;
    private final long min;
    private final long max;

    Row(int shares, long minMib, long maxMib) {
      this.shares = shares;
      this.min = minMib * MIB;
      this.max = maxMib * MIB;
    }

    private long of(long heapBytes) {
      return clamp(heapBytes * shares / SHARES, min, max);
    }
  }

  /** The default budget of a store without native memory. */
  public static MemoryBudget onHeap() {
    return onHeap(OptionalLong.empty());
  }

  /** The budget of a store without native memory. It is at most 3/4 of the heap. */
  public static MemoryBudget onHeap(OptionalLong memoryBytes) {
    long most = heapPart(HEAP);
    long wanted = memoryBytes.orElse(most);
    requireAtLeast(wanted, Math.min(most, HEAP_BYTES_MIN));
    return divide(Math.min(wanted, most), 0, 0);
  }

  /** The budget of a member that has its state and its log in RocksDB. */
  public static MemoryBudget ofMember(OptionalLong memoryBytes) {
    MemoryBudget budget = ofMember(memoryBytes, HEAP, ContainerLimit.CURRENT);
    // Only the native part: the heap may be overcommitted, and the default must always be accepted.
    if (memoryBytes.isPresent() && budget.rocksDbBytes > ContainerLimit.MACHINE) {
      throw new InvalidConfigException(
          "memoryBytes",
          Long.toString(memoryBytes.getAsLong()),
          "exceeds the machine's memory of " + ContainerLimit.MACHINE + " bytes");
    }
    return budget;
  }

  /** The budget of a member whose configuration has {@code memoryBytes}. */
  public static MemoryBudget ofMember(long memoryBytes) {
    return ofMember(OptionalLong.of(memoryBytes));
  }

  static MemoryBudget ofMember(OptionalLong memoryBytes, long heap, long container) {
    long heapMost = heapPart(Math.min(heap, container));
    long offHeap = offHeap(heap, container);
    // Independent of memoryBytes, because jraft has one set of log options for the whole JVM.
    long log = Math.max(LOG_BYTES_MIN, offHeap * LOG_BYTES / (ROCKSDB_BYTES + LOG_BYTES));
    long rocksDb = Math.max(ROCKSDB_BYTES_MIN, offHeap - log);
    long byDefault = heapMost + rocksDb + log;

    long total = memoryBytes.orElse(byDefault);
    requireAtLeast(total, Math.min(byDefault, MEMBER_BYTES_MIN));
    if (total > Math.max(container, byDefault)) {
      throw new InvalidConfigException(
          "memoryBytes", Long.toString(total), "exceeds the container's limit of " + container);
    }
    // RocksDB gets a quarter of a small budget, and all that the heap cannot take of a large one.
    long onHeap = Math.min(heapMost, total - log - clamp(total / 4, ROCKSDB_BYTES_MIN, rocksDb));
    return divide(onHeap, total - log - onHeap, log);
  }

  /** The native part by default, before its minimums apply. */
  private static long offHeap(long heap, long container) {
    long besideHeap = container - heap;
    long inContainer = besideHeap - Math.max(JVM_BYTES_MIN, besideHeap / 2);
    // A small heap suggests a small machine whose limit is no cgroup's: a virtual machine, or
    // -XX:MaxRAM. There the JVM gives half of the memory to the heap, so as much again is left.
    long onSmallMachine = heap - JVM_BYTES_MIN;
    return clamp(Math.min(inContainer, onSmallMachine), 0, ROCKSDB_BYTES + LOG_BYTES);
  }

  private static long heapPart(long heap) {
    return Math.min(heap, UNLIMITED) / 4 * 3;
  }

  /** In a small budget, the caches give up what the minimums of the rows take. */
  private static MemoryBudget divide(long heapBytes, long rocksDbBytes, long logBytes) {
    long left = heapBytes;
    for (Row row : Row.values()) {
      left -= row.of(heapBytes);
    }
    long caches = clamp(left, 0, heapBytes * CACHE_SHARES / SHARES);
    return new MemoryBudget(heapBytes, caches * 2 / 5, rocksDbBytes, logBytes);
  }

  private static void requireAtLeast(long memoryBytes, long min) {
    if (memoryBytes < min) {
      throw new InvalidConfigException(
          "memoryBytes",
          Long.toString(memoryBytes),
          "must be at least " + min + " bytes (" + min / MIB + " MiB)");
    }
  }

  private static long clamp(long value, long min, long max) {
    return Math.max(min, Math.min(max, value));
  }

  /** The limit of {@code row}. */
  public long bytes(Row row) {
    return row.of(heapBytes);
  }

  /** The limit of each view. Views are the application's data, so they are not in the sum. */
  public long viewBytes() {
    return heapBytes / 3 * 2;
  }

  /** The limit of each queue's index in a consuming process; like views, not in the sum. */
  public long queueIndexBytes() {
    return heapBytes / 12;
  }

  /** How many leases a leader takes onto its heap to renew them without a write; not in the sum. */
  public long renewedLeases() {
    return heapBytes / 8 / LEASE_BYTES;
  }

  /**
   * The limit of the leases that a leader has no choice but to hold, such as those of sessions. It
   * follows the heap and not the budget, so that it only reports what would soon have exhausted the
   * heap.
   */
  public static long leaseBytes() {
    return Math.min(HEAP, UNLIMITED) / 5 * 4;
  }

  /**
   * The heap that in-memory stores may fill with data and history. Like {@link #leaseBytes} it
   * follows the heap, so that only history that would soon have exhausted the heap is compacted.
   */
  public static long inMemoryBytes() {
    return heapPart(HEAP);
  }

  /** The limit of a list of all leases. Any number that {@link #leaseBytes} allows fits. */
  public static long leaseListBytes() {
    return HEAP / 8;
  }

  /** The whole budget, on the heap and native. */
  public long totalBytes() {
    return heapBytes + rocksDbBytes + logBytes;
  }

  /** Overrides the size of the key cache; the other rows stay as they are. */
  public MemoryBudget withCacheBytes(long bytes) {
    return new MemoryBudget(heapBytes, bytes, rocksDbBytes, logBytes);
  }
}
