package io.replistore.simulation;

import io.replistore.core.codec.LeaseCodec;
import io.replistore.core.command.Command;
import io.replistore.core.command.Command.GrantedLease;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The earliest time at which each lease may expire, under any leader: one full TTL after the
 * application sent the last acknowledged grant or renewal.
 */
final class LeaseTimes {
  private final Map<GrantedLease, Duration> notBefore = new HashMap<>();
  private final Set<GrantedLease> expired = new HashSet<>();

  /** A lease is granted by a request made at {@code call}. */
  void granted(GrantedLease lease, long ttlMillis, Duration call) {
    notBefore.put(lease, call.plusMillis(ttlMillis));
  }

  /** A renewal requested at {@code call} was acknowledged. */
  void renewed(GrantedLease lease, long ttlMillis, Duration call) {
    if (expired.contains(lease)) {
      throw new AssertionError(lease + " was renewed after its end was committed");
    }
    notBefore.merge(lease, call.plusMillis(ttlMillis), (a, b) -> a.compareTo(b) > 0 ? a : b);
  }

  /** A lessor's {@code command} is appended to the log. */
  void appended(Command.LeaseExpire command, Duration now) {
    for (GrantedLease lease : command.leases()) {
      Duration earliest = notBefore.getOrDefault(lease, Duration.ZERO);
      if (now.compareTo(earliest) < 0) {
        throw new AssertionError(lease + " ends at " + now + ", not before " + earliest);
      }
      expired.add(lease);
    }
  }

  /** Checks that the new leader {@code replica} will expire no lease too early. */
  void checkPromoted(Replica replica) {
    notBefore.forEach(
        (lease, earliest) -> {
          LeaseCodec.Entry entry = replica.lease(lease.id());
          if (entry != null && entry.grantedIndex() == lease.grantedIndex()) {
            long left = replica.lessor().remainingMillis(lease.id()).orElse(0);
            if (replica.now().plusMillis(left).compareTo(earliest) < 0) {
              throw new AssertionError(
                  lease + " has " + left + " left, must not end before " + earliest);
            }
          }
        });
  }
}
