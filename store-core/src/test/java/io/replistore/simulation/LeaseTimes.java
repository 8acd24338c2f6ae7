package io.replistore.simulation;

import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.command.Command.GrantedLease;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The earliest time at which each lease may expire, under any leader: one full TTL after the
 * application sent the last acknowledged grant or renewal, and after the current leader
 * acknowledged it.
 */
final class LeaseTimes {
  private final Map<GrantedLease, Duration> notBefore = new HashMap<>();
  private final Map<GrantedLease, Duration> promised = new HashMap<>();
  private final Map<GrantedLease, Duration> expiredAt = new HashMap<>();

  /** A lease is granted by a request made at {@code call}. */
  void granted(GrantedLease lease, long ttlMillis, Duration call) {
    notBefore.put(lease, call.plusMillis(ttlMillis));
  }

  /** A renewal requested at {@code call} was acknowledged. */
  void renewed(GrantedLease lease, long ttlMillis, Duration call) {
    extend(notBefore, lease, call.plusMillis(ttlMillis));
  }

  /** The current leader acknowledges a grant or renewal, however long its commit took. */
  void acknowledged(GrantedLease lease, long ttlMillis, Duration now) {
    extend(promised, lease, now.plusMillis(ttlMillis));
  }

  private void extend(Map<GrantedLease, Duration> bounds, GrantedLease lease, Duration until) {
    Duration end = expiredAt.get(lease);
    if (end != null && end.compareTo(until) < 0) {
      throw new AssertionError(lease + " was renewed until " + until + ", but ended at " + end);
    }
    bounds.merge(lease, until, LeaseTimes::later);
  }

  private static Duration later(Duration a, Duration b) {
    return a.compareTo(b) > 0 ? a : b;
  }

  /** An entry that expires {@code leases} is appended to the log. */
  void expired(List<GrantedLease> leases, Duration now) {
    for (GrantedLease lease : leases) {
      Duration earliest =
          later(
              notBefore.getOrDefault(lease, Duration.ZERO),
              promised.getOrDefault(lease, Duration.ZERO));
      if (now.compareTo(earliest) < 0) {
        throw new AssertionError(lease + " ends at " + now + ", not before " + earliest);
      }
      expiredAt.putIfAbsent(lease, now);
    }
  }

  /** Checks that the new leader {@code replica} will expire no lease too early. */
  void checkPromoted(Replica replica) {
    notBefore.forEach((lease, earliest) -> {
      LeaseCodec.Entry entry = replica.lease(lease.id());
      if (entry != null && entry.grantedIndex() == lease.grantedIndex()) {
        long left = replica.remaining(lease.id()).toMillis();
        if (replica.now().plusMillis(left).compareTo(earliest) < 0) {
          throw new AssertionError(
              lease + " has " + left + " left, must not end before " + earliest);
        }
      }
    });
  }
}
