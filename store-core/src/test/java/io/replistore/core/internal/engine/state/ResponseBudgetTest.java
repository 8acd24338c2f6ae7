package io.replistore.core.internal.engine.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.ResponseTooLargeException;
import org.junit.jupiter.api.Test;

class ResponseBudgetTest {
  private static final int STEP = ResponseBudget.STEP;

  private final ResponseBudget space = new ResponseBudget(100L * STEP, 10L * STEP);

  /** Reads entries of one step, and calls {@code meanwhile} before it returns. */
  private int read(int entries, Runnable meanwhile) {
    return space.give(meter -> {
      for (int i = 0; i < entries; i++) {
        meter.add(0, STEP);
      }
      meanwhile.run();
      return entries;
    });
  }

  private int read(int entries) {
    return read(entries, () -> {});
  }

  @Test
  void give_budgetIsInUse_isRejectedUntilOtherResponsesAreDelivered() {
    read(
        8,
        () -> {
          assertThat(read(1)).isEqualTo(1);
          assertThatThrownBy(() -> read(4))
              .isInstanceOfSatisfying(
                  OverloadedException.class, e -> assertThat(e.maximum()).isEqualTo(10L * STEP));
          assertThat(read(1)).isEqualTo(1);
        });
    assertThat(read(9)).isEqualTo(9);
  }

  @Test
  void give_responseIsInUse_keepsItsReservation() {
    space.give(
        meter -> {
          meter.add(0, 8 * STEP);
          return true;
        },
        response -> assertThatThrownBy(() -> read(4)).isInstanceOf(OverloadedException.class));
    assertThat(read(9)).isEqualTo(9);
  }

  @Test
  void give_moreThanTheWholeBudget_isTooLarge() {
    assertThatThrownBy(() -> read(11)).isInstanceOf(ResponseTooLargeException.class);
  }

  @Test
  void give_singleEntry_isAllowedAtAnySize() {
    int bytes = 50 * STEP;
    space.give(meter -> {
      meter.add(0, bytes);
      return bytes;
    });
    assertThat(read(9)).isEqualTo(9);
  }
}
