package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.ConditionFailedException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.internal.MemberExtensions;
import io.replistore.api.internal.WriteCondition;
import io.replistore.api.kv.Compare;
import io.replistore.api.lease.LeaseId;
import io.replistore.raft.testing.TestCluster;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Writes through {@link MemberExtensions#when}, forwarded by a follower in a namespace. */
class ConditionalWritesTest {
  private static final TestCluster CLUSTER = TestCluster.open();

  private final ReplicatedStore store = CLUSTER.followers().get(0).store().namespace("n/");

  @AfterAll
  static void close() {
    CLUSTER.close();
  }

  private AsyncStore when(WriteCondition condition) {
    return await()
        .until(() -> MemberExtensions.of(store.async()).when(condition), Optional::isPresent)
        .orElseThrow();
  }

  private static void assertRejected(CompletableFuture<?> write) {
    assertThatThrownBy(write::join).hasCauseInstanceOf(ConditionFailedException.class);
  }

  @Test
  void writes_areCommittedOnlyWhileTheCompareHolds() {
    AsyncStore open =
        when(new WriteCondition(List.of(Compare.notExists("closed")), List.of(), List.of()));
    LeaseId lease = open.leases().grant(Duration.ofHours(1)).join().id();
    open.kv().put(Bytes.utf8("k"), Bytes.utf8("1"), o -> o.lease(lease)).join();

    store.kv().put("closed", "");

    assertRejected(open.kv().put("k", "2"));
    assertRejected(open.kv().delete("k"));
    assertRejected(open.leases().grant(Duration.ofHours(1)));
    assertRejected(open.leases().revoke(lease));
    assertThat(open.kv().get("k").join().utf8()).isEqualTo("1");
  }

  @Test
  void revoke_seesAKeyThatIsAttachedInTheSameBatch() {
    for (int i = 0; i < 20; i++) {
      LeaseId lease = store.leases().grant(Duration.ofHours(1)).id();
      AsyncStore own =
          when(new WriteCondition(List.of(), List.of(lease), List.of(KeyRange.prefix("other/"))));

      CompletableFuture<Boolean> attached =
          store
              .async()
              .kv()
              .put(Bytes.utf8("other/" + i), Bytes.empty(), o -> o.lease(lease))
              .handle((put, e) -> e == null);
      CompletableFuture<Boolean> revoked =
          own.leases().revoke(lease).handle((done, e) -> e == null);

      assertThat(revoked.join()).isNotEqualTo(attached.join());
    }
  }

  @Test
  void when_conditionIsTooLarge_throws() {
    List<KeyRange> many = Collections.nCopies(10_000, KeyRange.prefix("other/"));

    assertThatThrownBy(() ->
            MemberExtensions.of(store.async()).when(new WriteCondition(List.of(), List.of(), many)))
        .isInstanceOf(LimitExceededException.class);
  }
}
