package io.replistore.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.watch.Watcher;
import io.replistore.core.testing.TestStore;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The samples of docs/guide/leases.md under faults. */
class LeasesFaultsTest {
  @AutoClose private final TestStore test = TestStore.open();
  private final ReplicatedStore store = test.store();
  @AutoClose private final Printed printed = new Printed();

  @Test
  void keyWithATtl_lostResponse_stillExpires() {
    test.loseNextResponse(KeyRange.prefix("/tokens/"));
    assertThatThrownBy(() -> LeasesGuide.expire(store, test.clock()))
        .isInstanceOf(IndeterminateException.class);
    assertThat(store.kv().get("/tokens/ann").exists()).isTrue();

    test.clock().advance(Duration.ofSeconds(11));

    assertThat(store.kv().get("/tokens/ann").exists()).isFalse();
  }

  @Test
  void refresh_outageBeforeTheTouch_keepsTheFirstTtl() {
    Watcher fault = store.watch().prefix("/carts/", signal -> test.loseQuorum());
    assertThatThrownBy(() -> LeasesGuide.refresh(store)).isInstanceOf(NoLeaderException.class);
    fault.close();
    test.regainQuorum();

    test.clock().advance(Duration.ofMinutes(31));

    assertThat(store.kv().get("/carts/ann").exists()).isFalse();
  }

  @Test
  void hardDeadline_outage_letsTheKeyOutliveItsTtl() {
    LeasesGuide.hardDeadline(store);

    test.loseQuorum();
    test.clock().advance(Duration.ofHours(1));
    test.regainQuorum();
    test.clock().advance(Duration.ofMinutes(14));

    assertThat(store.kv().get("/resets/7f3a").exists()).isTrue();
  }

  @Test
  void renew_partitioned_throwsAndTheLeaseExpires() {
    ReplicatedStore other = test.instance("b").store();
    Watcher fault = other.watch().prefix("/workers/", signal -> test.instance("a").disconnect());
    assertThatThrownBy(() -> LeasesGuide.renew(store, test.clock()))
        .isInstanceOf(NoLeaderException.class);
    fault.close();

    test.clock().advance(Duration.ofSeconds(2));

    assertThat(other.kv().get("/workers/a").exists()).isFalse();
  }

  @Test
  void session_outage_isReportedAsLost() {
    store.watch().prefix("/workers/", signal -> test.loseQuorum());

    assertThatThrownBy(() -> LeasesGuide.session(store, test.clock()))
        .isInstanceOf(NoLeaderException.class);

    assertThat(printed.lines()).containsExactly("session ended: UNCONFIRMED");
  }

  @Test
  void safetyMargin_partitioned_failsTheExportBeforeASuccessorStarts() {
    printed.at(
        "exporting file 0",
        () -> {
          test.instance("a").disconnect();
          test.clock().advance(Duration.ofSeconds(16));
        });

    assertThatThrownBy(() -> LeasesGuide.safetyMargin(store))
        .hasMessage("lost the lock before file 1");

    FencedLock successor = test.instance("b").store().coordination().lock("export");
    assertThat(successor.tryLock()).isEmpty();
    test.clock().advance(Duration.ofSeconds(5));
    assertThat(successor.tryLock()).isPresent();
  }
}
