package io.replistore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.NeedsSockets;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Real connections to three members. {@code SimulatedFaultsTest} has the exact times. */
@NeedsSockets
class FailoverTest {
  private final ServedCluster served = new ServedCluster();

  @AfterEach
  void close() {
    served.close();
  }

  /** The revision of a put, which must neither fail nor be applied twice. */
  private static long putOnce(ReplicatedStore store, String key) {
    PutResult put = store.kv().put(key, "v", o -> o.timeout(Duration.ofMinutes(1)));
    assertThat(
            store
                .kv()
                .get(key, o -> o.timeout(Duration.ofMinutes(1)))
                .find()
                .orElseThrow()
                .version())
        .isOne();
    return put.revision().value();
  }

  @Test
  void responsesAreLost_writesOfAllKindsReturnTheirFirstOutcome() {
    ReplicatedStore client = served.client(o -> o.requestTimeout(Duration.ofMinutes(1)));
    AtomicInteger responses = new AtomicInteger();
    served
        .cluster()
        .members()
        .forEach(member ->
            served.proxy(member).loseResponses(() -> responses.incrementAndGet() % 23 == 0));

    for (int i = 0; i < 30; i++) {
      LeaseId lease = client.leases().grant(Duration.ofMinutes(5)).id();
      assertThat(
              client.txn().when(Compare.notExists("k")).then(Op.put("k", "v")).commit().succeeded())
          .isTrue();
      Revision put = client.kv().put("k", "v", o -> o.lease(lease)).revision();
      assertThat(client.kv().get("k").find().orElseThrow().version()).isEqualTo(2);
      assertThat(client.kv().delete("k").deleted()).isOne();
      client.leases().revoke(lease);
      client.kv().compact(put);
    }
    served.cluster().awaitConverged();
    assertThat(served.cluster().leader().store().leases().list().leases()).isEmpty();
  }

  @Test
  void endpointIsPaused_requestsMove_sessionAndWatchSurvive() {
    Duration ttl = Duration.ofSeconds(30); // A busy machine has time for the failover.
    ReplicatedStore client =
        served.client(o -> o.requestTimeout(Duration.ofMinutes(1)).sessionTtl(ttl));
    HeldLock lock = client.coordination().lock("l").lock(Duration.ofMinutes(1));
    Received received = new Received();
    var _ = client.watch().prefix("/k/", received);
    long first = putOnce(client, "/k/1");
    TestMember used = served.memberOf(client);

    served.proxy(used).pause();
    long missed = putOnce(used.store(), "/k/2");

    assertThat(served.memberOf(client)).isNotSameAs(used);
    received.awaitRevisions(List.of(first, missed, putOnce(client, "/k/3")));
    await().during(ttl).until(lock::isHeld);
    await()
        .untilAsserted(() ->
            assertThat(client.cluster().health().members())
                .filteredOn(member -> member.condition() == MemberHealth.Condition.UNREACHABLE)
                .singleElement()
                .matches(member -> member.member().id().name().equals(used.name())));
  }

  @Test
  void rollingRestart_losesNoSessionAndNoEvent() {
    ReplicatedStore client = served.client(o -> o);
    HeldLock lock = client.coordination().lock("l").lock(Duration.ofMinutes(1));
    Received received = new Received();
    var _ = client.watch().prefix("/k/", received);
    List<Long> written = new ArrayList<>();

    for (TestMember member : served.cluster().members()) {
      served.stop(member);
      written.add(putOnce(client, "/k/" + member.name()));
      served.restart(member);
      served.cluster().awaitConverged();
    }

    received.awaitRevisions(written);
    assertThat(client.txn().when(lock.guard()).commit().succeeded()).isTrue();
  }

  @Test
  void sessionSafetyMargin_appliesToTheSessionsOfAClient() {
    Coordination recipes =
        served.client(o -> o.sessionSafetyMargin(Duration.ofSeconds(4))).coordination();

    assertThatThrownBy(() -> recipes.openSession(o -> o.ttl(Duration.ofSeconds(5))))
        .hasMessageContainingAll("safetyMargin", "4 s");
  }

  @Test
  void quorumIsLost_watchResumes_sessionIsLostOnce() {
    ReplicatedStore client = served.client(o -> o.sessionTtl(Duration.ofSeconds(3)));
    List<LossReason> losses = new CopyOnWriteArrayList<>();
    var _ = client.coordination().lock("l").lock(Duration.ofMinutes(1)).onLost(losses::add);
    Received received = new Received();
    var _ = client.watch().prefix("/k/", received);
    long before = putOnce(client, "/k/1");
    TestMember survivor = served.memberOf(client);
    List<TestMember> others =
        served.cluster().members().stream().filter(member -> !member.equals(survivor)).toList();

    others.forEach(served::kill);
    await()
        .until(
            () -> client.cluster().localHealth().state().equals("NO_QUORUM") && !losses.isEmpty());

    assertThat(client.cluster().leader()).isEmpty();
    assertThat(client.status().failure()).isEmpty();
    assertThat(client.kv().get("/k/1", GetOptions::serializable).exists()).isTrue();
    assertThatThrownBy(
            () -> client.kv().put("/k/never", "v", o -> o.timeout(Duration.ofMillis(100))))
        .isInstanceOf(NoLeaderException.class);
    others.forEach(served::restart);
    received.awaitRevisions(List.of(before, putOnce(client, "/k/2")));
    assertThat(losses).containsExactly(LossReason.UNCONFIRMED);
  }

  @Test
  void endpointIsPartitionedFromItsPeers_requestsMove() {
    ReplicatedStore client = served.client(o -> o);
    TestMember used = served.memberOf(client);

    served.cluster().network().isolate(used);

    putOnce(client, "k");
    assertThat(served.memberOf(client)).isNotSameAs(used);
    await()
        .until(() ->
            client
                .cluster()
                .leader()
                .equals(Optional.of(MemberId.of(served.cluster().leader().name()))));
  }
}
