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

/** The samples of docs/guide/errors.md under faults. */
class ErrorsFaultsTest {
  private static final KeyRange ORDERS = KeyRange.prefix("/orders/");

  @AutoClose private final TestStore test = TestStore.open();
  private final ReplicatedStore store = test.store();
  @AutoClose private final Printed printed = new Printed();

  @Test
  void put_reportsWhetherItMayBeApplied() {
    test.loseNextResponse(KeyRange.prefix("/config/"));
    ErrorsGuide.put(store);
    test.loseQuorum();
    ErrorsGuide.put(store);

    assertThat(printed.lines())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("possibly applied"),
            line -> assertThat(line).startsWith("not applied; safe to retry"));
  }

  @Test
  void pay_lostWriteAndLostResponse_isAppliedOnce() throws InterruptedException {
    test.loseNextWrite(ORDERS);
    test.loseNextResponse(ORDERS);

    assertThat(ErrorsGuide.pay(store, "7f3a").succeeded()).isFalse();

    assertThat(store.kv().get("/orders/7/state").find().orElseThrow().version()).isEqualTo(1);
  }

  @Test
  void pay_lostResponseAndThenAShutdown_reportsTheUnknownOutcome() {
    test.loseNextResponse(ORDERS);
    test.instance("b").store().watch().watch(ORDERS, signal -> store.close());

    assertThatThrownBy(() -> ErrorsGuide.pay(store, "7f3a"))
        .isInstanceOf(IndeterminateException.class);
  }

  @Test
  void retry_lostResponseAndThenAnOutage_reportsTheUnknownOutcome() {
    test.loseNextResponse(ORDERS);
    store.watch().watch(ORDERS, signal -> test.loseQuorum());

    assertThatThrownBy(() -> ErrorsGuide.retry(2, () -> store.kv().put("/orders/7/state", "paid")))
        .isInstanceOf(IndeterminateException.class);

    assertThat(store.kv().get("/orders/7/state", o -> o.serializable()).exists()).isTrue();
  }

  @Test
  void retry_onlyAnOutage_reportsThatNothingWasApplied() {
    test.loseQuorum();

    assertThatThrownBy(() -> ErrorsGuide.retry(2, () -> store.kv().put("/orders/7/state", "paid")))
        .isInstanceOf(NoLeaderException.class);
  }
}
