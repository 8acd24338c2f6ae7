package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.internal.AttachedKeys;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.Lease;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The store's guarantees, on the leader and on followers. */
class RaftStoreTest {
  /** For tests without faults: avoids elections on a busy machine. */
  private static TestCluster calm() {
    return TestCluster.open(o ->
        o.config(c ->
            c.electionTimeout(Duration.ofSeconds(5))
                .requestTimeout(Duration.ofSeconds(30))
                .limits(shortLeases())));
  }

  private static StoreLimits shortLeases() {
    return StoreLimits.builder().leaseTtlMin(Duration.ofMillis(100)).build();
  }

  @Test
  void commit_onAFollower_respondsAsOnTheLeader() {
    try (TestCluster cluster = calm()) {
      ReplicatedStore follower = cluster.followers().get(0).store();

      TxnResult first = lock(follower, "me");
      TxnResult second = lock(follower, "you");

      assertThat(first.succeeded()).isTrue();
      assertThat(second.succeeded()).isFalse();
      assertThat(second.range(0).first().valueUtf8()).isEqualTo("me");
      assertThat(second.header().member().name()).isEqualTo(cluster.leader().name());
      assertThatThrownBy(() -> follower.kv().touch(Bytes.utf8("none"), o -> o))
          .isInstanceOf(KeyNotFoundException.class);
    }
  }

  private static TxnResult lock(ReplicatedStore store, String owner) {
    return store
        .txn()
        .when(Compare.version("/lock/x").isEqualTo(0))
        .then(Op.put("/lock/x", owner))
        .orElse(Op.get("/lock/x"))
        .commit();
  }

  /** Hessian writes bytes in chunks of 32 KiB and has several encodings for the remainder. */
  @Test
  void put_valueLengthsAroundChunkBoundaries_areReadBackFromTheLog() {
    try (TestCluster cluster = calm()) {
      ReplicatedStore store = cluster.leader().store();
      for (int chunks : new int[] {1, 2, 31}) {
        for (int rest = -1; rest <= 17; rest += 2) {
          byte[] value = new byte[chunks * 32 * 1024 + rest];
          Arrays.fill(value, (byte) rest);
          store.kv().put(Bytes.utf8("k"), Bytes.of(value));
          assertThat(store.kv().get("k").value()).isEqualTo(Bytes.of(value));
        }
      }
    }
  }

  @Test
  void close_ofTheLeader_writesResumeAndItCatchesUpLater() {
    try (TestCluster cluster = calm()) {
      TestMember first = cluster.leader();
      first.store().kv().put("before", "1");
      first.stop();

      cluster.leader().store().kv().put("after", "2");
      assertThat(cluster.leader()).isNotEqualTo(first);

      ReplicatedStore back = first.restart();
      assertThat(back.kv().get("before").utf8()).isEqualTo("1");
      assertThat(back.kv().get("after").utf8()).isEqualTo("2");
      assertThat(back.status().role()).isEqualTo(Role.FOLLOWER);
    }
  }

  @Test
  void close_ofAll_nothingIsLostOrAppliedTwice() {
    try (TestCluster cluster = TestCluster.open()) {
      for (int i = 0; i < 100; i++) {
        cluster.member("a").store().kv().put("counter", Integer.toString(i));
      }
      long revision = cluster.member("a").store().kv().get("counter").revision().value();
      cluster.members().forEach(TestMember::stop);
      cluster.members().forEach(TestMember::restart);

      for (TestMember member : cluster.members()) {
        ReplicatedStore store = member.store();
        assertThat(store.kv().get("counter").utf8()).isEqualTo("99");
        assertThat(store.kv().get("counter").keyValue().version()).isEqualTo(100);
        assertThat(store.kv().get("counter").revision().value()).isEqualTo(revision);
      }
      assertThat(cluster.leader().store().kv().put("counter", "x").revision().value())
          .isEqualTo(revision + 1);
    }
  }

  @Test
  void request_withoutQuorum_isCertainlyNotApplied() {
    try (TestCluster cluster =
        TestCluster.open(o -> o.config(c -> c.requestTimeout(Duration.ofMillis(200))))) {
      cluster.members().forEach(TestMember::kill);
      ReplicatedStore alone = cluster.member("a").restart();

      assertThatThrownBy(() -> alone.kv().put("k", "v")).isInstanceOf(NoLeaderException.class);
      assertThatThrownBy(() -> alone.kv().get("k")).isInstanceOf(NoLeaderException.class);
      assertThat(alone.kv().get("k", o -> o.serializable()).exists()).isFalse();
      assertThat(alone.status().leader()).isEmpty();
    }
  }

  @Test
  void grant_onAFollower_isKeptAliveAndExpiresEverywhere() {
    try (TestCluster cluster = calm()) {
      ReplicatedStore follower = cluster.followers().get(0).store();
      Lease _ = grantAndKeepAlive(follower, Duration.ofSeconds(30));
      // On a busy machine this lease may expire meanwhile.
      Lease brief =
          await()
              .ignoreExceptionsInstanceOf(LeaseNotFoundException.class)
              .until(() -> grantAndKeepAlive(follower, Duration.ofMillis(100)), Objects::nonNull);

      await()
          .until(
              () -> cluster.members().stream().noneMatch(m -> m.store().kv().get("live").exists()));
      assertThatThrownBy(() -> follower.leases().keepAlive(brief.id()))
          .isInstanceOf(LeaseNotFoundException.class);
    }
  }

  private static Lease grantAndKeepAlive(ReplicatedStore store, Duration ttl) {
    Lease lease = store.leases().grant(ttl);
    store.kv().put("live", "up", o -> o.lease(lease.id()));

    assertThat(store.leases().keepAlive(lease.id()).ttl()).isEqualTo(lease.ttl());
    assertThat(store.leases().timeToLive(lease.id()).keys()).hasSize(1);
    assertThat(
            AttachedKeys.of(store.async().leases())
                .hasKeyIn(lease.id(), List.of(KeyRange.single("live")))
                .join())
        .isTrue();
    return lease;
  }

  @Test
  void lease_leaderCrashes_survives() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember first = cluster.leader();
      Lease lease = first.store().leases().grant(Duration.ofSeconds(30));
      first.store().kv().put("live", "up", o -> o.lease(lease.id()));
      first.kill();

      ReplicatedStore next = cluster.leader().store();
      assertThat(next.leases().keepAlive(lease.id()).ttl()).isEqualTo(Duration.ofSeconds(30));
      assertThat(next.kv().get("live").exists()).isTrue();
    }
  }

  @Test
  void transferLeadership_fromAFollower_succeedsAndNotifiesListeners() {
    try (TestCluster cluster = calm()) {
      TestMember leader = cluster.leader();
      leader.store().kv().put("k", "v");
      ReplicatedStore querying = cluster.followers().get(0).store();
      TestMember target = cluster.followers().get(1);
      List<Optional<MemberId>> received = new CopyOnWriteArrayList<>();
      querying.cluster().addListener((who, term) -> received.add(who));
      await().until(() -> !received.isEmpty());

      querying.cluster().transferLeadership(MemberId.of(target.name()));

      assertThat(cluster.leader()).isEqualTo(target);
      assertThat(received.get(0)).contains(MemberId.of(leader.name()));
      await()
          .until(() ->
              received.get(received.size() - 1).equals(Optional.of(MemberId.of(target.name()))));
      querying.kv().put("k", "w");
      assertThatThrownBy(() -> querying.cluster().transferLeadership(MemberId.of("stranger")))
          .isInstanceOf(InvalidConfigException.class);
    }
  }

  @Test
  void put_manyConcurrentlyOnAllMembers_allAreApplied() {
    try (TestCluster cluster = calm()) {
      List<CompletableFuture<?>> puts = new ArrayList<>();
      for (int i = 0; i < 1_000; i++) {
        TxnRequest request = TxnRequest.when().then(Op.put("k" + i, "v"));
        puts.add(cluster.members().get(i % 3).store().async().txn(request, o -> o));
      }
      puts.forEach(CompletableFuture::join);

      for (TestMember member : cluster.members()) {
        assertThat(member.store().kv().range(KeyRange.prefix("k")).count()).isEqualTo(1_000);
      }
    }
  }

  @Test
  void close_laterRequests_areRejected() {
    TestCluster cluster = TestCluster.open(o -> o.size(1));
    ReplicatedStore store = cluster.leader().store();
    store.kv().put("k", "v");
    cluster.close();
    store.close();

    assertThatThrownBy(() -> store.kv().put("k", "v")).isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(() -> store.kv().get("k")).isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(store::status).isInstanceOf(StoreClosedException.class);
  }
}
