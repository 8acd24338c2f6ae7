package io.replistore.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.core.testing.TestStore;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The samples of docs/guide/async.md under faults. */
class AsyncFaultsTest {
  @AutoClose private final TestStore test = TestStore.open();
  private final ReplicatedStore store = test.store();
  @AutoClose private final Printed printed = new Printed();

  @Test
  void chain_lostResponse_skipsTheRead() {
    test.loseNextResponse(KeyRange.prefix("/config/"));

    assertThatThrownBy(() -> AsyncGuide.chain(store))
        .hasCauseInstanceOf(IndeterminateException.class);

    assertThat(printed.lines()).isEmpty();
  }

  @Test
  void pipeline_outageInTheMiddle_appliesAPartOfTheBatch() {
    store.watch().key("/items/99", signal -> test.loseQuorum());

    assertThatThrownBy(() -> AsyncGuide.pipeline(store))
        .hasCauseInstanceOf(NoLeaderException.class);

    assertThat(store.kv().range(KeyRange.prefix("/items/"), o -> o.serializable()).count())
        .isEqualTo(100);
  }

  @Test
  void withLock_outage_failsWithoutWorkingOrKeepingTheLock() {
    test.loseQuorum();
    assertThatThrownBy(() -> AsyncGuide.recipes(store)).hasCauseInstanceOf(NoLeaderException.class);
    test.regainQuorum();

    AsyncGuide.recipes(test.instance("b").store());

    assertThat(store.coordination().counter("runs").get().value()).isEqualTo(1);
  }
}
