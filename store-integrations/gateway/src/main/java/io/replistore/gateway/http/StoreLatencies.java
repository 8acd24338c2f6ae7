package io.replistore.gateway.http;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.gateway.service.Histogram;
import io.replistore.gateway.translate.EtcdIds;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Latencies of log sync, apply and peer round trips, which are the first things to check on a slow
 * store, and counts of requests and failures.
 */
public final class StoreLatencies implements TimingListener {
  private static final double[] DISK_BOUNDS = doubling(0.001, 14);
  private static final double[] NETWORK_BOUNDS = doubling(0.0001, 16);

  /** etcd's threshold. */
  private static final long SLOW_APPLY_NANOS = 100_000_000;

  private final EtcdIds identity;
  private final Histogram syncs = new Histogram(DISK_BOUNDS);
  private final Histogram applies = new Histogram(DISK_BOUNDS);
  private final LongAdder failedChanges = new LongAdder();
  private final LongAdder failedReads = new LongAdder();
  private final LongAdder slowApplies = new LongAdder();
  private final LongAdder ranges = new LongAdder();
  private final LongAdder transactions = new LongAdder();
  private final Map<MemberId, Peer> peers = new ConcurrentHashMap<>();

  /** Statistics of the connection to a peer. */
  private record Peer(Histogram roundTrips, LongAdder failures) {
    Peer() {
      this(new Histogram(NETWORK_BOUNDS), new LongAdder());
    }
  }

  /**
   * Starts empty.
   *
   * @param identity provides the member IDs
   */
  public StoreLatencies(EtcdIds identity) {
    this.identity = identity;
  }

  /** etcd's bucket bounds in seconds; each is twice the previous one. */
  private static double[] doubling(double first, int count) {
    return IntStream.range(0, count).mapToDouble(bucket -> first * (1 << bucket)).toArray();
  }

  @Override
  public void onRequest(Operation operation, @Nullable Throwable failure, long nanos) {
    if (failure != null && isProposed(operation) && isOfProposal(failure)) {
      failedChanges.increment();
    }
    if (operation == Operation.TXN) {
      transactions.increment();
    } else if (operation == Operation.GET || operation == Operation.RANGE) {
      ranges.increment();
      if (failure instanceof NoLeaderException || failure instanceof DeadlineExceededException) {
        failedReads.increment();
      }
    }
  }

  private static boolean isProposed(Operation operation) {
    return switch (operation) {
      case PUT, DELETE, TXN, COMPACT, LEASE_GRANT, LEASE_REVOKE -> true;
      case GET, RANGE, LEASE_KEEP_ALIVE, LEASE_TIME_TO_LIVE -> false;
    };
  }

  /** Whether the proposal failed to commit in time, as opposed to committing with a rejection. */
  private static boolean isOfProposal(Throwable failure) {
    return failure instanceof NoLeaderException
        || failure instanceof DeadlineExceededException
        || failure instanceof IndeterminateException;
  }

  @Override
  public void onLogStep(LogStep step, long nanos) {
    if (step == LogStep.SYNC) {
      syncs.add(nanos);
    } else if (step == LogStep.APPLY) {
      applies.add(nanos);
      if (nanos > SLOW_APPLY_NANOS) {
        slowApplies.increment();
      }
    }
  }

  @Override
  public void onRoundTrip(MemberId other, boolean responded, long nanos) {
    Peer peer = peers.computeIfAbsent(other, key -> new Peer());
    if (responded) {
      peer.roundTrips.add(nanos);
    } else {
      peer.failures.increment();
    }
  }

  void addTo(MetricsText text) {
    text.histogram("etcd_disk_wal_fsync_duration_seconds", syncs);
    text.histogram("etcd_disk_backend_commit_duration_seconds", applies);
    text.counter("etcd_server_proposals_failed_total", failedChanges.sum());
    text.counter("etcd_server_read_indexes_failed_total", failedReads.sum());
    text.counter("etcd_server_slow_apply_total", slowApplies.sum());
    text.counter("etcd_mvcc_range_total", ranges.sum());
    text.counter("etcd_mvcc_txn_total", transactions.sum());
    text.type("etcd_network_peer_sent_failures_total", "counter");
    peers.forEach((member, peer) ->
        text.line(
            "etcd_network_peer_sent_failures_total{" + label(member) + "}", peer.failures.sum()));
    text.type("etcd_network_peer_round_trip_time_seconds", "histogram");
    peers.forEach((member, peer) ->
        text.lines("etcd_network_peer_round_trip_time_seconds", label(member), peer.roundTrips));
  }

  private String label(MemberId member) {
    return "To=\"" + Long.toHexString(identity.id(member)) + "\"";
  }
}
