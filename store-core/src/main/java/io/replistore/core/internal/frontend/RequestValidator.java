package io.replistore.core.internal.frontend;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.internal.MessageText;
import io.replistore.api.internal.WriteCondition;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.frontend.scope.BoundParts;
import io.replistore.core.internal.recipes.runtime.Origin.Bound;
import io.replistore.core.internal.recipes.runtime.StoreIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks everything about a request that does not depend on the state, before the request is
 * proposed.
 */
public final class RequestValidator {
  /**
   * A condition does not count against {@code requestBytesMax}, so conditions have their own limit.
   */
  private static final int CONDITION_BYTES_MAX = 64 * 1024;

  /** How much an operation or compare counts in addition to its keys and values. */
  private static final long OP_OVERHEAD_BYTES = 16;

  /** How deep transactions can be nested. Limits the recursion when they are processed. */
  private static final int TXN_DEPTH_MAX = 256;

  private final StoreLimits limits;
  private final long txnBytesMax;

  /** What the condition leaves of its share of a log entry. */
  private final long spareBytes;

  public RequestValidator(StoreLimits limits) {
    this(limits, limits.requestBytesMax(), CONDITION_BYTES_MAX);
  }

  private RequestValidator(StoreLimits limits, long txnBytesMax, long spareBytes) {
    this.limits = limits;
    this.txnBytesMax = txnBytesMax;
    this.spareBytes = spareBytes;
  }

  /**
   * For recipes that move a stored value, which takes more operations than storing it did. Their
   * transactions may use the spare bytes.
   */
  public RequestValidator withReserve() {
    return new RequestValidator(limits, txnBytesMax + spareBytes, 0);
  }

  public void checkPut(Op.Put put) {
    checkLimit("requestBytesMax", opBytes(put), limits.requestBytesMax());
  }

  /** Internally, a put without a value keeps the current one. Applications must use touch. */
  public static void checkValueIsGiven(Bytes value) {
    Objects.requireNonNull(value, "value must not be null; use touch to keep the current value");
  }

  /** Checks the ID of a lease to grant. */
  public static void checkLeaseId(LeaseId id) {
    if (id.isNone()) {
      throw new InvalidArgumentException("lease", id.toString(), "must not be LeaseId.NONE");
    }
  }

  public void checkRange(KeyRange range) {
    rangeBytes(range);
  }

  /** Checks the key of a get. */
  public void checkGet(Bytes key) {
    if (key.isEmpty()) {
      throw new EmptyKeyException();
    }
    checkKey(key);
  }

  private void checkKey(Bytes key) {
    checkLimit("keyBytesMax", key.length(), limits.keyBytesMax());
  }

  /**
   * Checks both branches, including all nested transactions, and returns the request to send to
   * {@code store}: one without {@link BoundParts}.
   */
  public TxnRequest checkTxn(TxnRequest request, StoreIdentity store) {
    return checkAndResolve(request, new BoundParts(store::isSameStore));
  }

  /**
   * Whether {@code store} must learn its cluster before {@link #checkTxn} can judge a guard or
   * operation from another member or client. Throws if the request is invalid in any cluster.
   */
  public boolean needsCluster(TxnRequest request, StoreIdentity store) {
    if (store.history() != 0) {
      return false;
    }
    List<StoreIdentity> origins = new ArrayList<>();
    checkAndResolve(request, new BoundParts(origins::add)); // accepts every origin
    return !origins.stream().allMatch(store::isSameStore);
  }

  private TxnRequest checkAndResolve(TxnRequest request, BoundParts parts) {
    TxnWalk walk = new TxnWalk();
    walk.add(request, 1, limits.txnOpsMax());
    if (walk.hasBoundParts) {
      return checkAndResolve(parts.resolve(request), parts);
    }
    TxnFootprint.check(request);
    return request;
  }

  /**
   * Checks the size of a transaction, and stops as soon as a limit is exceeded. This is important
   * because nested transactions can share objects: a small request could otherwise take practically
   * for ever to check.
   */
  private final class TxnWalk {
    private long bytes;
    private boolean hasBoundParts;

    void add(TxnRequest request, int depth, int budget) {
      checkLimit("txnDepthMax", depth, TXN_DEPTH_MAX);
      int ops =
          Math.max(
              request.compares().size(),
              Math.max(request.success().size(), request.failure().size()));
      int used = limits.txnOpsMax() - budget;
      checkLimit("txnOpsMax", (long) used + ops, limits.txnOpsMax());
      addBytes(request.compares().stream().mapToLong(RequestValidator.this::compareBytes).sum());
      for (Compare compare : request.compares()) {
        hasBoundParts |= compare instanceof Compare.Guard;
      }
      addAll(request.success(), depth, budget - ops);
      addAll(request.failure(), depth, budget - ops);
    }

    private void addAll(List<Op> ops, int depth, int budget) {
      addBytes(ops.stream().mapToLong(RequestValidator.this::opBytes).sum());
      for (Op op : ops) {
        if (Bound.in(op) != null) {
          hasBoundParts = true;
        } else if (op instanceof Op.Nested nested) {
          add(nested.request(), depth + 1, budget);
        }
      }
    }

    private void addBytes(long added) {
      bytes += added;
      checkLimit("requestBytesMax", bytes, txnBytesMax);
    }
  }

  /** Checks {@code condition}, and returns the validator for the writes with that condition. */
  public RequestValidator when(WriteCondition condition) {
    long bytes = (long) Long.BYTES * condition.leases().size();
    for (Compare compare : condition.compares()) {
      bytes += compareBytes(compare);
    }
    for (KeyRange range : condition.excluded()) {
      bytes += rangeBytes(range);
    }
    checkLimit("conditionBytesMax", bytes, CONDITION_BYTES_MAX);
    return new RequestValidator(limits, txnBytesMax, CONDITION_BYTES_MAX - bytes);
  }

  private long compareBytes(Compare compare) {
    long bytes = rangeBytes(compare.range());
    return compare instanceof Compare.OfValue value
        ? bytes + valueBytes(compare.range().start(), value.operand())
        : bytes;
  }

  private long opBytes(Op op) {
    return switch (op) {
      case Op.Put put -> {
        checkKey(put.key());
        put.options().ttl().ifPresent(this::leaseTtlMillis);
        yield OP_OVERHEAD_BYTES + put.key().length() + valueBytes(put.key(), put.value());
      }
      case Op.Range range -> rangeBytes(range.range());
      case Op.Delete delete -> rangeBytes(delete.range());
      case Op.Nested _ -> OP_OVERHEAD_BYTES;
    };
  }

  private long rangeBytes(KeyRange range) {
    if (!startsAfterALongestKey(range)) {
      checkKey(range.start());
    }
    Bytes end = range.endExclusive();
    // The end of a single key is one byte longer than the key itself.
    if (end != null && !range.isSingle()) {
      checkKey(end);
    }
    return OP_OVERHEAD_BYTES + range.start().length() + (end == null ? 0 : end.length());
  }

  /** The next page starts at the previous page's last key followed by a zero byte. */
  private boolean startsAfterALongestKey(KeyRange range) {
    Bytes start = range.start();
    int longest = limits.keyBytesMax();
    return start.length() - 1 == longest
        && !range.isSingle()
        && Objects.equals(KeyRange.single(start.slice(0, longest)).endExclusive(), start);
  }

  private long valueBytes(Bytes key, @Nullable Bytes value) {
    if (value == null) {
      return 0;
    }
    if (value.length() > limits.valueBytesMax()) {
      throw new LimitExceededException(
          "the value of key " + MessageText.quoted(key.toString()),
          "valueBytesMax",
          value.length(),
          limits.valueBytesMax());
    }
    return value.length();
  }

  /** The TTL that is granted for {@code requested}, in milliseconds. */
  public long leaseTtlMillis(Duration requested) {
    if (requested.isNegative()
        || requested.isZero()
        || requested.compareTo(limits.leaseTtlMax()) > 0) {
      throw new InvalidDurationException("ttl", requested, limits.leaseTtlMax());
    }
    Duration raised =
        requested.compareTo(limits.leaseTtlMin()) < 0 ? limits.leaseTtlMin() : requested;
    return raised.plusNanos(999_999).toMillis();
  }

  private static void checkLimit(String limit, long actual, long maximum) {
    if (actual > maximum) {
      throw new LimitExceededException(limit, actual, maximum);
    }
  }
}
