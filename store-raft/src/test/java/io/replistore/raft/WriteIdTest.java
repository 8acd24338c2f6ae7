package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.ConditionFailedException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.MemberExtensions;
import io.replistore.api.internal.WriteCondition;
import io.replistore.api.internal.WriteId;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.PutResult;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.store.mvcc.dedup.OutcomeTable;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Writes whose caller retries them; see {@link MemberExtensions#once}. */
class WriteIdTest {
  private static final Duration TTL = Duration.ofMinutes(5);

  private final ReplicatedStore store =
      InMemoryStore.create(o ->
          o.autoCompaction(AutoCompaction.nearQuota())
              .limits(o.limits().toBuilder().quotaBytes(50_000).build()));

  @AfterEach
  void close() {
    store.close();
  }

  /** A new cluster has no IDs until its first leader has stored the cluster's own ID. */
  private static WriteId newId(ReplicatedStore of) {
    MemberExtensions extensions = MemberExtensions.of(of.async());
    return extensions
        .writeId(UUID.randomUUID())
        .or(() -> await().until(() -> extensions.writeId(UUID.randomUUID()), Optional::isPresent))
        .orElseThrow();
  }

  private AsyncStore once() {
    return MemberExtensions.of(store.async(Runnable::run)).once(newId(store));
  }

  @Test
  void attemptsOnAllMembers_shareOneOutcome_andNoMemberRenewsTheId() {
    try (TestCluster cluster = TestCluster.open()) {
      ReplicatedStore leader = cluster.leader().store();
      leader.kv().put("/app/k", "old");
      cluster.awaitConverged();
      WriteId put = newId(leader);
      WriteId grant = newId(leader);
      WriteId outsideWindow = new WriteId(put.history(), Long.MAX_VALUE, UUID.randomUUID());

      for (TestMember member : cluster.members()) {
        AsyncStore view = member.store().namespace("/app/").async();
        AsyncStore fenced =
            MemberExtensions.of(MemberExtensions.of(view).once(put))
                .when(new WriteCondition(List.of(), List.of(), List.of()))
                .orElse(MemberExtensions.of(view).once(put));
        PutResult result =
            fenced.kv().put(Bytes.utf8("k"), Bytes.utf8("new"), PutOptions::withPrevious).join();

        assertThat(result.previous().version()).isOne();
        assertThat(MemberExtensions.of(view).once(grant).leases().grant(TTL).join().id())
            .isEqualTo(leader.leases().list().leases().get(0));
        assertThatThrownBy(
                MemberExtensions.of(view).once(outsideWindow).kv().put("k", "never")::join)
            .hasCauseInstanceOf(UnavailableException.class);
      }
      assertThat(leader.kv().get("/app/k").find().orElseThrow().version()).isEqualTo(2);
    }
  }

  @Test
  void outcomeIsEvicted_theRetryIsNotApplied() {
    AsyncStore once = once();
    once.kv().put("k", "v").join();
    for (int i = 0; i < OutcomeTable.OUTCOMES_MAX; i++) {
      once().kv().delete("absent").join();
    }

    assertThatThrownBy(once.kv().put("k", "v")::join)
        .hasCauseInstanceOf(UnavailableException.class);
    assertThat(store.kv().get("k").find().orElseThrow().version()).isOne();
  }

  @Test
  void idOfAnotherHistory_isRejected() {
    try (ReplicatedStore other = InMemoryStore.create()) {
      assertThatThrownBy(
              MemberExtensions.of(other.async()).once(newId(store)).kv().put("k", "v")::join)
          .hasMessageContaining("another cluster");
    }
  }

  @Test
  void responseIsCompacted_theRetryReportsTheRevision() {
    store.kv().put("k", "v");
    AsyncStore once = once();
    var deleted = once.kv().delete("k").join().revision();
    store.kv().compact(deleted);

    assertThatThrownBy(once.kv().delete("k")::join)
        .cause()
        .isInstanceOfSatisfying(
            IndeterminateException.class, e -> assertThat(e.appliedAt()).contains(deleted));
  }

  @Test
  void writeNeedsACompaction_onlyANewIdSucceeds() {
    for (int i = 0; i < 5; i++) {
      store.kv().put("k", "v".repeat(5_000));
    }
    AsyncStore first = once();
    String large = "v".repeat(26_000);

    assertThatThrownBy(first.kv().put("large", large)::join)
        .hasCauseInstanceOf(ConditionFailedException.class);
    once().kv().put("large", large).join();
  }

  @Test
  void idIsReusedForOtherRequests_theStoreKeepsRunning() {
    AsyncStore once = once();
    assertThatThrownBy(once.kv().touch(Bytes.utf8("absent"), o -> o.keepLease())::join)
        .hasCauseInstanceOf(KeyNotFoundException.class);
    once.leases().grant(TTL).join();
    assertThatThrownBy(once.kv().put(Bytes.utf8("k"), Bytes.utf8("v"), o -> o.ttl(TTL))::join)
        .hasCauseInstanceOf(UnavailableException.class);

    assertThat(store.kv().get("k").exists()).isFalse();
    assertThat(store.status().failure()).isEmpty();
  }
}
