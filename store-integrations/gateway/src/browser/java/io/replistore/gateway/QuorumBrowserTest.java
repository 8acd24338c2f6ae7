package io.replistore.gateway;

import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The console of a member that has no quorum. */
class QuorumBrowserTest extends BrowserFixture {
  private static GatewayConfig.Builder impatient(GatewayConfig.Builder options) {
    return console(options).limits(GatewayLimits.DEFAULT.withRequestTimeout(Duration.ofSeconds(2)));
  }

  /** Restarts {@code member} alone, and serves it. */
  private void restartAlone(TestCluster cluster, TestMember member) {
    cluster.members().stream().filter(TestMember::isUp).forEach(TestMember::stop);
    served.close();
    var store = member.restart();
    EtcdGateway gateway =
        EtcdGateway.open(store, impatient(GatewayConfig.builder().listen("127.0.0.1:0")).build());
    served = new Served(store, gateway, Served.channel(gateway));
  }

  @Test
  void localData_isMarkedAsPossiblyOutdated_untilTheQuorumIsBack() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember behind = cluster.followers().getFirst();
      cluster.leader().store().kv().put("k", "old");
      cluster.leader().store().leases().grant(Duration.ofHours(1));
      cluster.awaitConverged();
      behind.stop();
      cluster.leader().store().kv().put("k", "new");
      restartAlone(cluster, behind);

      go("#/keys/k");
      browser.awaitText(".entry pre", "old");
      browser.awaitText("body", "may be outdated");

      cluster.members().stream().filter(one -> !one.isUp()).forEach(TestMember::restart);
      browser.awaitText(".entry pre", "new");
      browser.awaitText("#outdated[hidden] ~ main", "new");

      cluster.members().stream().filter(one -> !one.equals(behind)).forEach(TestMember::stop);
      browser.awaitText("body", "may be outdated");
      go("#/leases/");
      browser.awaitText(".leases h1", "1 lease");
      browser.awaitText(".leases tbody", "unknown");
    }
  }

  @Test
  void nobodyCanLogIn_theReasonAndTheProbeAreShown() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember member = cluster.leader();
      served.close();
      try (EtcdGateway patient =
          EtcdGateway.open(member.store(), GatewayConfig.builder().listen("127.0.0.1:0").build())) {
        var channel = Served.channel(patient);
        Login.enable(channel);
        channel.shutdownNow();
      }
      served = Served.open(member.store(), QuorumBrowserTest::impatient);
      go("#/");
      browser.awaitText("dialog", "Log in");
      cluster.members().stream().filter(one -> !one.equals(member)).forEach(TestMember::stop);
      logIn("u", "p");
      browser.awaitText("dialog .problem", "/readyz, which needs no login, reports");

      restartAlone(cluster, member);
      go("#/");
      browser.awaitText("#offline", "/readyz, which needs no login, reports");
    }
  }
}
