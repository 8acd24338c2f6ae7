package io.replistore.api;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.ResponseTooLargeException;
import java.time.Duration;

/**
 * The limits of a store. Immutable. Each option of the {@link Builder} documents its unit, its
 * default and what happens when the limit is reached. Unless documented otherwise, a request that
 * exceeds a limit throws {@link io.replistore.api.error.LimitExceededException} and changes
 * nothing.
 *
 * <pre>{@code
 * StoreLimits limits = StoreLimits.builder().txnOpsMax(512).build();
 * }</pre>
 *
 * <p>Give every member of a cluster the same limits; this is not checked. A request is checked
 * against the limits of the member that receives it from the application. So a member with higher
 * limits admits larger requests, and all members then apply them.
 */
public final class StoreLimits {
  /** The longest TTL that the lease clock can represent in nanoseconds. */
  private static final Duration LEASE_TTL_LONGEST = Duration.ofHours(2_500_000);

  /** The default limits. */
  public static final StoreLimits DEFAULT = builder().build();

  private final int keyBytesMax;
  private final int valueBytesMax;
  private final int requestBytesMax;
  private final int txnOpsMax;
  private final long responseBytesMax;
  private final int pageBytesMax;
  private final int pageEntriesMax;
  private final long quotaBytes;
  private final Duration leaseTtlMin;
  private final Duration leaseTtlMax;
  private final int leasesPerExpiryMax;
  private final int pendingRequestsMax;
  private final int waitingReadsMax;
  private final int watchersMax;
  private final int watcherBacklogEventsMax;

  private StoreLimits(Builder builder) {
    this.keyBytesMax = builder.keyBytesMax;
    this.valueBytesMax = builder.valueBytesMax;
    this.requestBytesMax = builder.requestBytesMax;
    this.txnOpsMax = builder.txnOpsMax;
    this.responseBytesMax = builder.responseBytesMax;
    this.pageBytesMax = builder.pageBytesMax;
    this.pageEntriesMax = builder.pageEntriesMax;
    this.quotaBytes = builder.quotaBytes;
    this.leaseTtlMin = builder.leaseTtlMin;
    this.leaseTtlMax = builder.leaseTtlMax;
    this.leasesPerExpiryMax = builder.leasesPerExpiryMax;
    this.pendingRequestsMax = builder.pendingRequestsMax;
    this.waitingReadsMax = builder.waitingReadsMax;
    this.watchersMax = builder.watchersMax;
    this.watcherBacklogEventsMax = builder.watcherBacklogEventsMax;
  }

  /** Returns a builder initialized with the default limits. */
  public static Builder builder() {
    return new Builder();
  }

  /** Returns a builder initialized with these limits. */
  public Builder toBuilder() {
    Builder builder = new Builder();
    builder.keyBytesMax = keyBytesMax;
    builder.valueBytesMax = valueBytesMax;
    builder.requestBytesMax = requestBytesMax;
    builder.txnOpsMax = txnOpsMax;
    builder.responseBytesMax = responseBytesMax;
    builder.pageBytesMax = pageBytesMax;
    builder.pageEntriesMax = pageEntriesMax;
    builder.quotaBytes = quotaBytes;
    builder.leaseTtlMin = leaseTtlMin;
    builder.leaseTtlMax = leaseTtlMax;
    builder.leasesPerExpiryMax = leasesPerExpiryMax;
    builder.pendingRequestsMax = pendingRequestsMax;
    builder.waitingReadsMax = waitingReadsMax;
    builder.watchersMax = watchersMax;
    builder.watcherBacklogEventsMax = watcherBacklogEventsMax;
    return builder;
  }

  /** Returns the maximum key size, in bytes. */
  public int keyBytesMax() {
    return keyBytesMax;
  }

  /** Returns the maximum value size, in bytes. */
  public int valueBytesMax() {
    return valueBytesMax;
  }

  /** Returns the maximum request size, in bytes. */
  public int requestBytesMax() {
    return requestBytesMax;
  }

  /** Returns the maximum number of compares and operations in a transaction. */
  public int txnOpsMax() {
    return txnOpsMax;
  }

  /** Returns the maximum response size, in bytes. */
  public long responseBytesMax() {
    return responseBytesMax;
  }

  /** Returns the maximum page size of a stream, in bytes. */
  public int pageBytesMax() {
    return pageBytesMax;
  }

  /** Returns the maximum page size of a stream, in entries. */
  public int pageEntriesMax() {
    return pageEntriesMax;
  }

  /** Returns the storage quota, in bytes; 0 for no quota. */
  public long quotaBytes() {
    return quotaBytes;
  }

  /** Returns the minimum TTL of a lease. */
  public Duration leaseTtlMin() {
    return leaseTtlMin;
  }

  /** Returns the maximum TTL of a lease. */
  public Duration leaseTtlMax() {
    return leaseTtlMax;
  }

  /** Returns the maximum number of expired leases that one proposal revokes. */
  public int leasesPerExpiryMax() {
    return leasesPerExpiryMax;
  }

  /** Returns the maximum number of pending writes on one member. */
  public int pendingRequestsMax() {
    return pendingRequestsMax;
  }

  /** Returns the maximum number of waiting reads on one member. */
  public int waitingReadsMax() {
    return waitingReadsMax;
  }

  /** Returns the maximum number of watchers on one member. */
  public int watchersMax() {
    return watchersMax;
  }

  /** Returns the maximum number of events that are buffered in memory for one slow watcher. */
  public int watcherBacklogEventsMax() {
    return watcherBacklogEventsMax;
  }

  /** Returns all limits as text, for logs. */
  @Override
  public String toString() {
    return "StoreLimits["
        + String.join(
            ", ",
            "keyBytesMax=" + keyBytesMax,
            "valueBytesMax=" + valueBytesMax,
            "requestBytesMax=" + requestBytesMax,
            "txnOpsMax=" + txnOpsMax,
            "responseBytesMax=" + responseBytesMax,
            "pageBytesMax=" + pageBytesMax,
            "pageEntriesMax=" + pageEntriesMax,
            "quotaBytes=" + quotaBytes,
            "leaseTtlMin=" + leaseTtlMin,
            "leaseTtlMax=" + leaseTtlMax,
            "leasesPerExpiryMax=" + leasesPerExpiryMax,
            "pendingRequestsMax=" + pendingRequestsMax,
            "waitingReadsMax=" + waitingReadsMax,
            "watchersMax=" + watchersMax,
            "watcherBacklogEventsMax=" + watcherBacklogEventsMax)
        + "]";
  }

  /** A builder for limits. Not thread-safe. */
  public static final class Builder {
    private int keyBytesMax = 32 * 1024;
    private int valueBytesMax = 1536 * 1024;
    private int requestBytesMax = 1536 * 1024;
    private int txnOpsMax = 128;
    private long responseBytesMax = 64L << 20;
    private int pageBytesMax = 1 << 20;
    private int pageEntriesMax = 256;
    private long quotaBytes = 2L << 30;
    private Duration leaseTtlMin = Duration.ofMillis(1500);
    private Duration leaseTtlMax = LEASE_TTL_LONGEST;
    private int leasesPerExpiryMax = 500;
    private int pendingRequestsMax = 10_000;
    private int waitingReadsMax = 10_000;
    private int watchersMax = 1_000_000;
    private int watcherBacklogEventsMax = 4_096;

    private Builder() {}

    /** Sets the maximum key size, in bytes. Default 32 KiB. */
    public Builder keyBytesMax(int bytes) {
      keyBytesMax = bytes;
      return this;
    }

    /** Sets the maximum value size, in bytes. Default 1.5 MiB, as in etcd. */
    public Builder valueBytesMax(int bytes) {
      valueBytesMax = bytes;
      return this;
    }

    /**
     * Sets the maximum request size, in bytes: the sum of its keys, range ends and values, plus 16
     * bytes for each operation and compare. Default 1.5 MiB, as in etcd. That equals the default
     * for a value, so the largest value that can be put is smaller than that by the key and these
     * 16 bytes. A replicated store accepts no limit above 8 MiB.
     */
    public Builder requestBytesMax(int bytes) {
      requestBytesMax = bytes;
      return this;
    }

    /**
     * Sets the maximum number of compares and operations in a transaction. What counts is the
     * longest of its three lists (compares, {@code then}, {@code orElse}), plus the count of its
     * largest nested transaction, which is determined in the same way. Default 128, as in etcd.
     * Independently of this limit, transactions can be nested at most 256 levels deep.
     */
    public Builder txnOpsMax(int count) {
      txnOpsMax = count;
      return this;
    }

    /**
     * Sets the maximum response size, in bytes: the keys and values of its entries, plus 128 bytes
     * for each entry. Everything that has to be in memory to build the response counts: the best
     * entries so far of a sorted read, deleted entries that were requested, values that the puts of
     * a transaction keep, and values that a transaction puts and then reads. A response with a
     * single entry is always allowed; any other that exceeds the limit is rejected with {@link
     * ResponseTooLargeException}. {@code stream} has no such limit. Default 64 MiB.
     *
     * <p>All responses that a member is building share a budget of 1/8 of its heap, which therefore
     * also limits a single response; the response to a write is limited to 1/16. A read that does
     * not fit in the remaining budget is rejected with {@link OverloadedException}. While a
     * response is sent from one member to another, it briefly takes a few times as much memory.
     */
    public Builder responseBytesMax(long bytes) {
      responseBytesMax = bytes;
      return this;
    }

    /**
     * Sets the maximum size of the keys and values, in bytes, that a range stream holds in memory
     * at a time. It always holds at least one entry, however large. Default 1 MiB.
     */
    public Builder pageBytesMax(int bytes) {
      pageBytesMax = bytes;
      return this;
    }

    /** Sets the maximum number of entries that a range stream holds in memory. Default 256. */
    public Builder pageEntriesMax(int count) {
      pageEntriesMax = count;
      return this;
    }

    /**
     * Sets the storage quota, in bytes. Each version that can still be read counts with its key,
     * its value and 256 bytes; a deletion with its key and 256 bytes; a lease with 64 bytes. A put,
     * a transaction that could put, or a lease grant that would exceed the quota is rejected with
     * {@link NoSpaceException}, and raises {@link Alarm#NO_SPACE}. From then on all such requests
     * are rejected until usage is down to 90 % of the quota, through deletes followed by a
     * compaction, or through a larger quota. All other requests are still served. 0 means no quota.
     * Default 2 GiB, as in etcd.
     */
    public Builder quotaBytes(long bytes) {
      quotaBytes = bytes;
      return this;
    }

    /** Sets the minimum TTL of a lease; a shorter one is raised to it. Default 1.5 s. */
    public Builder leaseTtlMin(Duration ttl) {
      leaseTtlMin = ttl;
      return this;
    }

    /**
     * Sets the maximum TTL of a lease; a longer one is rejected. At most, and by default, 2,500,000
     * hours.
     */
    public Builder leaseTtlMax(Duration ttl) {
      leaseTtlMax = ttl;
      return this;
    }

    /**
     * Sets the maximum number of expired leases that one proposal revokes. At most four such
     * proposals are in flight at once; other expired leases are queued, and their keys exist until
     * they are revoked. Default 500.
     */
    public Builder leasesPerExpiryMax(int count) {
      leasesPerExpiryMax = count;
      return this;
    }

    /**
     * Sets the maximum number of pending writes on one member, including those that other members
     * have forwarded to it. Further writes are rejected with {@link OverloadedException}. Default
     * 10,000.
     */
    public Builder pendingRequestsMax(int count) {
      pendingRequestsMax = count;
      return this;
    }

    /**
     * Sets the maximum number of waiting linearizable reads on one member. The same limit applies
     * separately to reads that wait for a revision, and to keep-alives and status requests of
     * leases. Further requests of that kind are rejected with {@link OverloadedException}. Default
     * 10,000.
     */
    public Builder waitingReadsMax(int count) {
      waitingReadsMax = count;
      return this;
    }

    /**
     * Sets the maximum number of watchers on one member; further ones are rejected with {@link
     * OverloadedException}. Default 1,000,000.
     */
    public Builder watchersMax(int count) {
      watchersMax = count;
      return this;
    }

    /**
     * Sets the maximum number of events that are buffered in memory for one slow watcher. When it
     * lags by more than that, or by more than 8 MiB of keys and values, it reads the events from
     * storage instead, and loses none. Default 4,096.
     */
    public Builder watcherBacklogEventsMax(int count) {
      watcherBacklogEventsMax = count;
      return this;
    }

    /**
     * Validates and builds the limits.
     *
     * @throws InvalidConfigException if the quota is negative, another limit is not positive, the
     *     minimum lease TTL exceeds the maximum, or the maximum exceeds 2,500,000 hours
     */
    public StoreLimits build() {
      requirePositive("watchersMax", watchersMax);
      requirePositive("waitingReadsMax", waitingReadsMax);
      requirePositive("leasesPerExpiryMax", leasesPerExpiryMax);
      requirePositive("pageEntriesMax", pageEntriesMax);
      requirePositive("pageBytesMax", pageBytesMax);
      requirePositive("responseBytesMax", responseBytesMax);
      requirePositive("keyBytesMax", keyBytesMax);
      requirePositive("valueBytesMax", valueBytesMax);
      requirePositive("requestBytesMax", requestBytesMax);
      requirePositive("txnOpsMax", txnOpsMax);
      requirePositive("pendingRequestsMax", pendingRequestsMax);
      requirePositive("watcherBacklogEventsMax", watcherBacklogEventsMax);
      if (quotaBytes < 0) {
        throw new InvalidConfigException(
            "quotaBytes", Long.toString(quotaBytes), "must be 0 or more");
      }
      requireLeaseTimes();
      return new StoreLimits(this);
    }

    private void requireLeaseTimes() {
      if (leaseTtlMin.isNegative() || leaseTtlMin.isZero()) {
        throw InvalidConfigException.ofDuration("leaseTtlMin", leaseTtlMin, "must be positive");
      }
      if (leaseTtlMax.compareTo(leaseTtlMin) < 0) {
        throw InvalidConfigException.ofDuration(
            "leaseTtlMax", leaseTtlMax, "must not be below leaseTtlMin");
      }
      if (leaseTtlMax.compareTo(LEASE_TTL_LONGEST) > 0) {
        throw InvalidConfigException.ofDuration(
            "leaseTtlMax", leaseTtlMax, "must not be above 2500000 hours");
      }
    }

    private static void requirePositive(String name, long value) {
      if (value <= 0) {
        throw new InvalidConfigException(name, Long.toString(value), "must be positive");
      }
    }
  }
}
