package io.replistore.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.TimingListener.LogStep;
import io.replistore.api.cluster.TimingListener.Operation;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.gateway.translate.EtcdIds;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StoreLatenciesTest {
  private static final MemberId OTHER = MemberId.of("b");

  private final EtcdIds identity = new EtcdIds("c", MemberId.of("a"));
  private final StoreLatencies times = new StoreLatencies(identity);

  private String text() {
    MetricsText text = new MetricsText();
    times.addTo(text);
    return text.toString();
  }

  @Test
  void roundTrips_areLabeledWithThePeerId() {
    times.onRoundTrip(OTHER, true, Duration.ofNanos(150_000).toNanos());
    times.onRoundTrip(OTHER, true, Duration.ofSeconds(2).toNanos());
    times.onRoundTrip(OTHER, false, Duration.ofSeconds(9).toNanos());

    String to = "To=\"" + Long.toHexString(identity.id(OTHER)) + "\"";
    String time = "etcd_network_peer_round_trip_time_seconds";
    assertThat(text().lines())
        .contains(
            "etcd_network_peer_sent_failures_total{" + to + "} 1",
            time + "_bucket{" + to + ",le=\"0.0001\"} 0",
            time + "_bucket{" + to + ",le=\"0.0002\"} 1",
            time + "_bucket{" + to + ",le=\"3.2768\"} 2",
            time + "_count{" + to + "} 2");
  }

  @Test
  void failedProposals_countWritesWithoutConsensus() {
    times.onRequest(Operation.PUT, null, 1);
    times.onRequest(Operation.PUT, new NoSpaceException(2, 1), 1);
    times.onRequest(Operation.GET, new NoLeaderException(), 1);
    assertThat(text().lines()).contains("etcd_server_proposals_failed_total 0");

    times.onRequest(Operation.PUT, new NoLeaderException(), 1);
    times.onRequest(Operation.TXN, new IndeterminateException("lost"), 1);
    assertThat(text().lines()).contains("etcd_server_proposals_failed_total 2");
  }

  @Test
  void requestsAndSlowApplies_areCounted() {
    times.onRequest(Operation.GET, null, 1);
    times.onRequest(Operation.RANGE, new NoLeaderException(), 1);
    times.onRequest(Operation.TXN, null, 1);
    times.onLogStep(LogStep.APPLY, Duration.ofMillis(99).toNanos());
    times.onLogStep(LogStep.APPLY, Duration.ofMillis(101).toNanos());

    assertThat(text().lines())
        .contains(
            "etcd_mvcc_range_total 2",
            "etcd_server_read_indexes_failed_total 1",
            "etcd_mvcc_txn_total 1",
            "etcd_server_slow_apply_total 1");
  }
}
