package io.replistore.core.internal.frontend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.OverloadedException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class InFlightLimitTest {
  private final InFlightLimit inFlight = new InFlightLimit("limit", 1);

  @Test
  void admit_tooMany_isRejectedUntilOneCompletes() {
    CompletableFuture<String> first = new CompletableFuture<>();
    assertThat(inFlight.admit(() -> first)).isNotDone();

    assertThatThrownBy(inFlight.admit(() -> first)::join)
        .cause()
        .isInstanceOf(OverloadedException.class);
    first.complete("answer");
    assertThat(inFlight.admit(() -> first)).isCompletedWithValue("answer");
  }

  @Test
  void admit_requestThrows_freesItsSlot() {
    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() ->
              inFlight.admit(() -> {
                throw new IllegalStateException("broken");
              }))
          .isInstanceOf(IllegalStateException.class);
    }
  }
}
