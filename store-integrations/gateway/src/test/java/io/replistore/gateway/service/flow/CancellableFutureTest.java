package io.replistore.gateway.service.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Cancelling a future cancels the steps behind it. */
class CancellableFutureTest {
  @Test
  void each_cancelled_runsNoFurtherStep() {
    List<Integer> begun = new ArrayList<>();
    CompletableFuture<Boolean> second = new CompletableFuture<>();
    CancellableFuture<Boolean> whole =
        CancellableFuture.each(
            List.of(1, 2, 3),
            one -> {
              begun.add(one);
              return one == 2 ? second : CompletableFuture.completedFuture(true);
            });
    whole.cancel(false);
    second.complete(true);
    assertThat(begun).containsExactly(1, 2);
  }

  @Test
  void each_takesAnItemOnlyAfterThePreviousStep() {
    Iterator<Integer> items = Collections.nCopies(100_000, 1).iterator();
    CompletableFuture<Boolean> step = new CompletableFuture<>();
    CompletableFuture<Boolean> whole = CancellableFuture.each(() -> items, one -> step);
    assertThat(items).hasNext();
    step.complete(true);
    assertThat(items).isExhausted();
    assertThat(whole).isCompletedWithValue(true);
  }
}
