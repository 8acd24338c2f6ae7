package io.replistore.core.testing;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.kv.Op;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.view.LiveView;
import io.replistore.api.watch.WatchSignal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A lost quorum, and watchers behind a compaction. */
@Timeout(60)
class OutagesTest {
  private final TestStore test = TestStore.open();
  private final ReplicatedStore store = test.store();

  @AfterEach
  void close() {
    Thread.interrupted();
    test.close();
  }

  @Test
  void loseQuorum_failsWhatNeedsALeader_untilItIsRegained() {
    store.kv().put("/a", "1");
    LeaseId lease = store.leases().grant(ofSeconds(10)).id();
    List<Optional<MemberId>> leaders = new ArrayList<>();
    store.cluster().addListener((leader, term) -> leaders.add(leader));
    List<Boolean> healthy = new ArrayList<>();
    store.cluster().addHealthListener(health -> healthy.add(health.isHealthy()));

    test.loseQuorum();

    assertThatThrownBy(() -> store.kv().put("/a", "2")).isInstanceOf(NoLeaderException.class);
    assertThatThrownBy(() -> store.kv().get("/a")).isInstanceOf(NoLeaderException.class);
    assertThatThrownBy(() -> store.leases().keepAlive(lease)).isInstanceOf(NoLeaderException.class);
    assertThat(store.kv().get("/a", o -> o.serializable()).utf8()).isEqualTo("1");
    assertThat(store.cluster().localHealth().state()).isEqualTo("NO_QUORUM");
    LiveView view = store.watch().view(KeyRange.all());

    test.regainQuorum();

    store.kv().put("/b", "");
    test.clock().advance(ofSeconds(1)); // the view retries after a pause
    assertThat(view.snapshot().size()).isEqualTo(2);
    assertThat(leaders).extracting(Optional::isPresent).containsExactly(true, false, true);
    assertThat(healthy).containsExactly(true, false, true);
    assertThat(store.status().term()).isEqualTo(new Term(2));
  }

  @ParameterizedTest
  @MethodSource("io.replistore.core.testing.RecipeCalls#all")
  void loseQuorum_failsEachBlockingCallOfARecipe_withoutTheClock(Consumer<ReplicatedStore> call) {
    ReplicatedStore withSession = test.instance("b").store();
    assertThat(withSession.coordination().lock("opens the session").tryLock()).isPresent();
    test.loseQuorum();

    assertThatThrownBy(() -> call.accept(store)).isInstanceOf(NoLeaderException.class);
    assertThatThrownBy(() -> call.accept(withSession)).isInstanceOf(NoLeaderException.class);
  }

  @Test
  void loseQuorum_stopsTheTimeOfLeases() {
    store.kv().put("/token", "", o -> o.ttl(ofSeconds(100)));
    test.clock().advance(ofSeconds(60));

    test.loseQuorum();
    test.clock().advance(ofDays(1));
    test.regainQuorum();

    test.clock().advance(ofSeconds(40));
    assertThat(store.kv().get("/token").exists()).isTrue();
    test.clock().advance(ofSeconds(2));
    assertThat(store.kv().get("/token").exists()).isFalse();
  }

  @Test
  void loseQuorum_losesSessionsBeforeTheirTtl_whoseLocksAreFreeSoonAfterTheOutage() {
    var hold = store.coordination().lock("l").tryLock().orElseThrow();
    test.loseQuorum();
    test.clock().advance(ofSeconds(11));
    assertThat(hold.isHeld()).isTrue();
    test.clock().advance(ofSeconds(1));
    assertThat(hold.isHeld()).isFalse();

    test.clock().advance(ofSeconds(3));
    test.regainQuorum();
    test.clock().advance(ofSeconds(1));

    assertThat(test.instance("b").store().coordination().lock("l").tryLock()).isPresent();
  }

  @Test
  void sessions_afterAShortOutage_lastForYearsWithoutRunningEachRenewal() {
    var hold = store.coordination().lock("l").tryLock().orElseThrow();
    test.loseQuorum();
    test.clock().advance(ofSeconds(6));
    test.regainQuorum();

    test.clock().advance(ofDays(100 * 365)); // 630 million renewals

    assertThat(hold.isHeld()).isTrue();
  }

  @Test
  void instance_openedDuringAnOutage_hasOnlyItsOwnData() {
    store.kv().put("/a", "1");
    test.loseQuorum();
    test.instance("a").crash();

    ReplicatedStore restarted = test.instance("a").restart();
    ReplicatedStore added = test.instance("b").store();

    assertThat(restarted.kv().get("/a", o -> o.serializable()).exists()).isTrue();
    assertThat(added.kv().get("/a", o -> o.serializable()).exists()).isFalse();
    test.regainQuorum();
    assertThat(added.kv().get("/a").exists()).isTrue();
  }

  @Test
  void compactBehindWatchers_endsWatchers_andReloadsViews() {
    store.kv().put("/config/old", "1");
    List<WatchSignal> signals = new ArrayList<>();
    store.watch().watch(KeyRange.prefix("/config/"), signals::add);
    LiveView view = test.instance("b").store().watch().view(KeyRange.all());

    test.compactBehindWatchers(
        other -> other.txn().then(Op.delete("/config/old"), Op.put("/config/new", "2")).commit());

    assertThat(signals).singleElement().isInstanceOf(WatchSignal.Compacted.class);
    assertThat(view.snapshot().asMap().keySet()).containsExactly(Bytes.utf8("/config/new"));
  }

  @Test
  void compactBehindWatchers_withoutWrites_reachesADisconnectedInstanceWhenItReconnects() {
    List<WatchSignal> signals = new ArrayList<>();
    store.watch().watch(KeyRange.all(), signals::add);
    test.instance("a").disconnect();

    test.compactBehindWatchers(other -> {});
    assertThat(signals).isEmpty();
    test.instance("a").reconnect();

    assertThat(signals).singleElement().isInstanceOf(WatchSignal.Compacted.class);
  }

  @Test
  void compactBehindWatchers_writeThroughAnInstance_namesTheRemedyAndReconnects() {
    assertThatThrownBy(() -> test.compactBehindWatchers(other -> store.kv().put("/a", "")))
        .isInstanceOf(NoLeaderException.class)
        .hasMessageContaining("use the store that the lambda receives");

    assertThat(store.kv().get("/a").exists()).isFalse();
  }
}
