package io.replistore.core.internal.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import org.junit.jupiter.api.Test;

class DeliveriesTest {
  /** How 0.5.0 and 0.6.0 read the value. Anything else would be a new item to them. */
  private static final String RELEASED_FORMAT = "(?s)(\\d{1,18})(?: (-?\\d{1,18}))?(?:\n(.*))?";

  @Test
  void forgivenDeliveries_surviveTheStore_andEarlierReleasesReadTheBudget() {
    Deliveries released = Deliveries.NONE.next().nextForgiven().nextForgiven().releasedUntil(7);

    for (Deliveries state : new Deliveries[] {released, released.next()}) {
      assertThat(Deliveries.of(state.toBytes())).isEqualTo(state);
      assertThat(state.toBytes().utf8()).matches(RELEASED_FORMAT);
    }
    assertThat(released.toBytes()).isEqualTo(Bytes.utf8("1 7\n+2"));
    assertThat(released.count()).isEqualTo(3);
  }

  @Test
  void forgivenDeliveryOfADeadLetter_keepsItsRecordAndItsCount() {
    DeadLetterRecord record = DeadLetterRecord.of(5, 1, "an error", "");

    Deliveries read = Deliveries.of(Deliveries.of(record).nextForgiven().toBytes());

    assertThat(read.record()).isEqualTo(record);
    assertThat(read.count()).isOne();
  }
}
