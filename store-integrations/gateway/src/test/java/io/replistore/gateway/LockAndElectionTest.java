package io.replistore.gateway;

import static io.replistore.gateway.AuthTest.assertRejected;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.WatchSignal.Compacted;
import io.replistore.api.watch.Watcher;
import io.replistore.gateway.shaded.etcd.ElectionGrpc;
import io.replistore.gateway.shaded.etcd.ElectionGrpc.ElectionBlockingStub;
import io.replistore.gateway.shaded.etcd.ElectionPb.CampaignRequest;
import io.replistore.gateway.shaded.etcd.ElectionPb.LeaderKey;
import io.replistore.gateway.shaded.etcd.ElectionPb.LeaderRequest;
import io.replistore.gateway.shaded.etcd.ElectionPb.LeaderResponse;
import io.replistore.gateway.shaded.etcd.ElectionPb.ProclaimRequest;
import io.replistore.gateway.shaded.etcd.ElectionPb.ResignRequest;
import io.replistore.gateway.shaded.etcd.LockGrpc;
import io.replistore.gateway.shaded.etcd.LockPb.LockRequest;
import io.replistore.gateway.shaded.etcd.LockPb.LockResponse;
import io.replistore.gateway.shaded.etcd.LockPb.UnlockRequest;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Locks and elections whose queues are keys in the store. */
class LockAndElectionTest {
  private static LockRequest lock(String name) {
    return LockRequest.newBuilder().setName(Served.bytes(name)).build();
  }

  private static long waiting(Served served) {
    return served.store().kv().range(KeyRange.prefix("l/")).count();
  }

  @Test
  void lock_secondWaits_untilTheFirstUnlocks() {
    try (Served served = Served.open()) {
      LockResponse first = LockGrpc.newBlockingStub(served.channel()).lock(lock("l"));
      Received<LockRequest, LockResponse> second = new Received<>(1);
      LockGrpc.newStub(served.channel()).lock(lock("l"), second);
      await().until(() -> waiting(served) == 2);
      assertThat(second.responses()).isEmpty();

      LockGrpc.newBlockingStub(served.channel())
          .unlock(UnlockRequest.newBuilder().setKey(first.getKey()).build());
      assertThat(second.await(response -> true).getKey()).isNotEqualTo(first.getKey());
    }
  }

  @Test
  void lock_waitingClientDisconnects_leavesTheQueue() {
    try (Served served = Served.open()) {
      LockGrpc.newBlockingStub(served.channel()).lock(lock("l"));
      Received<LockRequest, LockResponse> second = new Received<>(1);
      LockGrpc.newStub(served.channel()).lock(lock("l"), second);
      await().until(() -> waiting(served) == 2);

      second.cancel();
      await().until(() -> waiting(served) == 1);
    }
  }

  @Test
  void lock_negativeLeaseId_keyMatchesEtcdsClients() {
    try (Served served = Served.open()) {
      served.store().leases().grant(LeaseId.of(-31), Duration.ofMinutes(1));
      LockRequest lock = lock("l").toBuilder().setLease(-31).build();
      assertThat(LockGrpc.newBlockingStub(served.channel()).lock(lock).getKey())
          .isEqualTo(Served.bytes("l/-1f"));
    }
  }

  @Test
  void rejections_haveNoSpecificStatusCode() {
    try (Served served = Served.open()) {
      assertRejected(
          () ->
              LockGrpc.newBlockingStub(served.channel()).unlock(UnlockRequest.getDefaultInstance()),
          "UNKNOWN: etcdserver: key is not provided");
      String rejection = "UNKNOWN: etcdserver: requested lease not found";
      LockRequest lock = lock("l").toBuilder().setLease(7).build();
      assertRejected(() -> LockGrpc.newBlockingStub(served.channel()).lock(lock), rejection);
      CampaignRequest campaign =
          CampaignRequest.newBuilder().setName(Served.bytes("e")).setLease(7).build();
      assertRejected(
          () -> ElectionGrpc.newBlockingStub(served.channel()).campaign(campaign), rejection);
    }
  }

  @Test
  void election_observed_proclaimedAndResigned() {
    try (Served served = Served.open()) {
      ElectionBlockingStub client = ElectionGrpc.newBlockingStub(served.channel());
      LeaderRequest name = LeaderRequest.newBuilder().setName(Served.bytes("e")).build();
      assertThatThrownBy(() -> client.leader(name)).hasMessageContaining("election: no leader");
      Received<LeaderRequest, LeaderResponse> seen = new Received<>(10);
      ElectionGrpc.newStub(served.channel()).observe(name, seen);

      LeaderKey leader =
          client
              .campaign(
                  CampaignRequest.newBuilder()
                      .setName(Served.bytes("e"))
                      .setValue(Served.bytes("a"))
                      .build())
              .getLeader();
      seen.await(response -> response.getKv().getValue().equals(Served.bytes("a")));
      ProclaimRequest other =
          ProclaimRequest.newBuilder().setLeader(leader).setValue(Served.bytes("b")).build();
      client.proclaim(other);
      seen.await(response -> response.getKv().getValue().equals(Served.bytes("b")));

      client.resign(ResignRequest.newBuilder().setLeader(leader).build());
      assertThatThrownBy(() -> client.proclaim(other)).hasMessageContaining("election: not leader");
    }
  }

  @Test
  void election_changesAreCompactedBeforeTheyAreSeen_observerChecksAgain() {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    try (Served served =
        Served.open(options ->
            options.viewFor((store, shown) ->
                TestWatches.in(
                    store,
                    (range, chosen, listener) -> {
                      if (isFirst.getAndSet(false)) {
                        listener.onSignal(new Compacted(Revision.of(1), Revision.of(2)));
                        return ended(store);
                      }
                      return store.watch().watch(range, chosen, listener);
                    })))) {
      served.store().kv().put("e/1", "a");
      Received<LeaderRequest, LeaderResponse> seen = new Received<>(10);
      ElectionGrpc.newStub(served.channel())
          .observe(LeaderRequest.newBuilder().setName(Served.bytes("e")).build(), seen);
      seen.await(response -> response.getKv().getValue().equals(Served.bytes("a")));

      served.store().kv().put("e/1", "b");
      seen.await(response -> response.getKv().getValue().equals(Served.bytes("b")));
    }
  }

  private static Watcher ended(ReplicatedStore store) {
    Watcher watcher = store.watch().key("e", signal -> {});
    watcher.close();
    return watcher;
  }
}
