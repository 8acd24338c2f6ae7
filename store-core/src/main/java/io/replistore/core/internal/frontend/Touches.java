package io.replistore.core.internal.frontend;

import io.replistore.api.Bytes;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.LeaseId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Rewrites the touches that renew a TTL into operations that every release and etcd can apply. The
 * sender reads the key's TTL linearizably, and the write sets it again only if the key still has
 * the same lease. Otherwise a concurrent write has just chosen the key's lease, which is kept.
 *
 * <p>The ID of a lease shows whether it is a key's TTL, because neither etcd's protocol nor a
 * backup has a field for that.
 */
public final class Touches {
  private static final int RANDOM_BITS = 40;

  /** The other bits of a substitute's ID. The value is arbitrary, but must never change. */
  private static final long SUBSTITUTE = 0x3A7E51;

  /** The bits of a revision that fit into an ID. */
  private static final long REVISION_MASK = (1L << 46) - 1;

  private static final long DISTANCE_MAX = 1L << 30;

  /** The lease that a put with a TTL has given a key. */
  public record OwnLease(LeaseId id, Duration ttl) {}

  private Touches() {}

  /** An ID for an ordinary lease that replaces a TTL, where the store cannot put a key with one. */
  public static LeaseId newSubstitute() {
    return LeaseId.of(
        (SUBSTITUTE << RANDOM_BITS) | ThreadLocalRandom.current().nextLong(1L << RANDOM_BITS));
  }

  public static boolean isSubstitute(LeaseId id) {
    return id.value() >>> RANDOM_BITS == SUBSTITUTE;
  }

  /**
   * Whether {@code id} is the {@code MvccWriter.numberOfNextChange} of one of these revisions. It
   * must be near the first or the last, because a restore skips so many revisions that a random ID
   * would often match.
   */
  public static boolean isGrantedBetween(LeaseId id, long firstRevision, long lastRevision) {
    long revision = id.value() >>> 16;
    long distance =
        Math.min(
            (revision - firstRevision) & REVISION_MASK, (lastRevision - revision) & REVISION_MASK);
    return id.value() >>> 62 == 1
        && distance <= Math.min(lastRevision - firstRevision, DISTANCE_MAX);
  }

  /** The keys whose TTL {@code request} may renew. */
  public static List<Bytes> keys(TxnRequest request) {
    return TxnPuts.all(request).filter(Touches::renews).map(Op.Put::key).distinct().toList();
  }

  public static boolean renews(Op.Put put) {
    return put.options().leaseMode() == PutOptions.LeaseMode.RENEW;
  }

  /** {@code request} without the mode {@code RENEW}, given those of its keys that have a TTL. */
  public static TxnRequest resolve(TxnRequest request, Map<Bytes, OwnLease> leases) {
    return TxnPuts.replace(
        request,
        put -> {
          if (!renews(put)) {
            return put;
          }
          Op keeping = TxnPuts.map(put, PutOptions::keepLease);
          OwnLease own = leases.get(put.key());
          return own == null
              ? keeping
              : Op.nested(
                  TxnRequest.when(Compare.lease(put.key()).isEqualTo(own.id()))
                      .then(TxnPuts.map(put, o -> o.ttl(own.ttl())))
                      .orElse(keeping));
        });
  }

  /** The result of {@code request}, given that of its {@linkplain #resolve resolved} form. */
  public static TxnResult result(TxnRequest request, TxnResult resolved) {
    List<Op> ops = resolved.succeeded() ? request.success() : request.failure();
    List<OpResult> results = new ArrayList<>(resolved.results());
    for (int i = 0; i < results.size(); i++) {
      if (results.get(i) instanceof TxnResult inner) {
        results.set(
            i,
            ops.get(i) instanceof Op.Nested(var nested)
                ? result(nested, inner)
                : inner.results().getFirst());
      }
    }
    return new TxnResult(resolved.header(), resolved.succeeded(), results);
  }
}
