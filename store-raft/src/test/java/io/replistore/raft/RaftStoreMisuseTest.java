package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.NeedsSockets;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** API misuse is reported to the caller and does not harm the store. */
@NeedsSockets
class RaftStoreMisuseTest {
  /** The minimum duration of a close that waits for itself. */
  private static final Duration SELF_WAIT = Duration.ofSeconds(5);

  @TempDir Path root;

  private static TestCluster alone() {
    return TestCluster.open(o -> o.size(1));
  }

  @Test
  void revoke_noLeaseOnLeaderAndFollower_isRejectedAndNoMemberStops() {
    try (TestCluster cluster = TestCluster.open()) {
      List<ReplicatedStore> stores = cluster.members().stream().map(TestMember::store).toList();
      for (ReplicatedStore store : stores) {
        assertThatThrownBy(() -> store.leases().revoke(LeaseId.NONE))
            .isInstanceOf(LeaseNotFoundException.class);
        assertThatThrownBy(() -> store.async().leases().revoke(LeaseId.NONE).join())
            .hasCauseInstanceOf(LeaseNotFoundException.class);
      }
      for (ReplicatedStore store : stores) {
        store.kv().put("k", "v");
        assertThat(store.status().failure()).isEmpty();
      }
    }
  }

  @Test
  void put_invalidOptions_isRejectedAndNoMemberStops() {
    try (TestCluster cluster = alone()) {
      ReplicatedStore store = cluster.leader().store();
      for (PutOptions.LeaseMode mode : PutOptions.LeaseMode.values()) {
        LeaseId wrong = mode == PutOptions.LeaseMode.ATTACH ? LeaseId.NONE : LeaseId.of(7);
        assertThatThrownBy(() ->
                store
                    .kv()
                    .put(
                        "k",
                        "v",
                        o ->
                            new PutOptions(mode, wrong, false, Optional.empty(), Optional.empty())))
            .isInstanceOf(InvalidArgumentException.class);
      }
      store.kv().put("k", "v");
    }
  }

  @Test
  @SuppressWarnings("NullAway") // simulates a caller without null checks
  void put_null_isRejectedAndNotTreatedAsATouch() {
    try (TestCluster cluster = alone()) {
      ReplicatedStore store = cluster.leader().store();
      store.kv().put("k", "v");
      assertThatThrownBy(() -> store.kv().put(Bytes.utf8("k"), null))
          .isInstanceOf(NullPointerException.class);
      assertThat(store.kv().get("k").keyValue().version()).isEqualTo(1);
    }
  }

  @Test
  void failures_onOtherThreads_includeTheCallersStack() {
    try (TestCluster cluster =
        TestCluster.open(o -> o.config(c -> c.requestTimeout(Duration.ofSeconds(1))))) {
      ReplicatedStore store = cluster.member("a").store();
      store.kv().put("k", "v", o -> o.timeout(Duration.ofMinutes(1)));
      assertShowsThisClass(() -> store.kv().put("k", "v", o -> o.lease(LeaseId.of(7))));

      cluster.member("b").kill();
      cluster.member("c").kill();
      assertShowsThisClass(() -> store.kv().put("k", "v"));
      assertShowsThisClass(() -> store.kv().get("k"));
      assertShowsThisClass(() -> store.coordination().lock("l").lock(Duration.ofMillis(100)));
      assertShowsThisClass(() -> store.cluster().membership().list());
    }
  }

  private static void assertShowsThisClass(ThrowingCallable call) {
    assertThat(catchThrowableOfType(StoreException.class, call).getStackTrace())
        .extracting(StackTraceElement::getClassName)
        .contains(RaftStoreMisuseTest.class.getName());
  }

  @Test
  void close_inAFutureOfTheStore_doesNotWaitForItself() {
    assertDoesNotWaitForItself((store, closed) -> {
      Revision next = store.status().revision().next();
      // If the future were already complete, this thread would run the action.
      var _ =
          store
              .async()
              .kv()
              .get(Bytes.utf8("k"), o -> o.notOlderThan(next))
              .thenAccept(read -> close(store, closed));
      store.async().kv().put(Bytes.utf8("k"), Bytes.utf8("v"), o -> o);
    });
  }

  @Test
  void close_inALeadershipListener_doesNotWaitForItself() {
    assertDoesNotWaitForItself(
        (store, closed) -> store.cluster().addListener((leader, term) -> close(store, closed)));
  }

  @Test
  void close_inAWatchListener_doesNotWaitForItself() {
    assertDoesNotWaitForItself((store, closed) -> {
      store.watch().key("k", signal -> close(store, closed));
      store.async().kv().put(Bytes.utf8("k"), Bytes.utf8("v"), o -> o);
    });
  }

  /** Closes {@code store} and completes {@code closed} with the duration. */
  private static void close(ReplicatedStore store, CompletableFuture<Duration> closed) {
    long begin = System.nanoTime();
    store.close();
    closed.complete(Duration.ofNanos(System.nanoTime() - begin));
  }

  /** One fast close suffices: on a busy machine any single attempt may be slow. */
  private static void assertDoesNotWaitForItself(
      BiConsumer<ReplicatedStore, CompletableFuture<Duration>> begin) {
    await().until(() -> closingTime(begin).compareTo(SELF_WAIT) < 0);
  }

  private static Duration closingTime(
      BiConsumer<ReplicatedStore, CompletableFuture<Duration>> begin) {
    try (TestCluster cluster = alone()) {
      cluster.leader().store().kv().put("k", "v");
      CompletableFuture<Duration> closed = new CompletableFuture<>();
      begin.accept(cluster.leader().store(), closed);
      Duration time = closed.join();

      assertThat(cluster.member("a").restart().kv().get("k").exists()).isTrue();
      return time;
    }
  }

  @Test
  void addListener_afterClose_isNeverCalledAndDoesNotThrow() {
    TestCluster cluster = alone();
    ReplicatedStore store = cluster.leader().store();
    cluster.close();
    AtomicInteger calls = new AtomicInteger();

    store.cluster().addListener((leader, term) -> calls.incrementAndGet()).close();

    assertThat(calls).hasValue(0);
  }

  @Test
  void open_fileInPlaceOfTheLogDirectory_isCorruptionAndReleasesResources() throws IOException {
    TcpCluster cluster = new TcpCluster(root, 1, o -> o);
    cluster.start("a").close();
    Path log = cluster.directory("a").resolve("log");
    Path kept = log.resolveSibling("kept");
    Files.move(log, kept);
    Files.createFile(log);

    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> cluster.start("a")).isInstanceOf(CorruptionException.class);
    }

    Files.delete(log);
    Files.move(kept, log);
    try (ReplicatedStore store = cluster.start("a")) {
      store.kv().put("k", "v");
    }
  }

  @Test
  void close_interrupted_closesAndKeepsTheFlag() {
    TestCluster cluster = alone();
    ReplicatedStore store = cluster.leader().store();
    store.kv().put("k", "v");
    Thread.currentThread().interrupt();

    store.close();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(cluster.member("a").restart().kv().get("k").exists()).isTrue();
    cluster.close();
  }

  @Test
  void open_interrupted_throwsAndReleasesResources() {
    TcpCluster cluster = new TcpCluster(root, 1, o -> o);
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> cluster.start("a"))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("interrupted");

    assertThat(Thread.interrupted()).isTrue();
    try (ReplicatedStore store = cluster.start("a")) {
      store.kv().put("k", "v");
    }
  }

  @Test
  @SuppressWarnings("NullAway") // simulates a caller without null checks
  void addListener_null_isRejected() {
    try (TestCluster cluster = alone()) {
      assertThatThrownBy(() -> cluster.leader().store().cluster().addListener(null))
          .isInstanceOf(NullPointerException.class)
          .hasMessage("listener");
    }
  }
}
