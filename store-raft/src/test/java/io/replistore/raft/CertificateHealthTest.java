package io.replistore.raft;

import static io.replistore.raft.ChangingCluster.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.internal.MonitoringExtensions;
import io.replistore.raft.internal.tls.TestCertificates;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import org.junit.jupiter.api.Test;

class CertificateHealthTest {
  @Test
  void health_expiredCertificateOfOneMember_isReportedByAll() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember member = cluster.followers().get(0);
      ReplicatedStore other = cluster.followers().get(1).store();
      TlsConfig expired = TestCertificates.config("expired", "issuer-of-expired");
      MonitoringExtensions.of(member.store().monitoring())
          .monitorCertificates("gateway", expired::sslContext);

      ClusterHealth health = await().until(other.cluster()::health, h -> hasAlarm(h, member));
      assertThat(health.isHealthy()).isFalse();
    }
  }

  private static boolean hasAlarm(ClusterHealth health, TestMember member) {
    return health.members().stream()
        .filter(m -> m.member().id().equals(id(member.name())))
        .flatMap(m -> m.report().stream())
        .anyMatch(report -> !report.alarms().isEmpty());
  }
}
