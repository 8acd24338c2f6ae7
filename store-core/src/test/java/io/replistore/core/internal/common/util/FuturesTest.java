package io.replistore.core.internal.common.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class FuturesTest {
  private final Exception failure = new IllegalStateException(new IllegalArgumentException());

  @Test
  void of_aCallThatThrows_returnsAFailedFuture() {
    CompletableFuture<?> thrown =
        Futures.of(() -> {
          throw new IllegalStateException("at once");
        });

    assertThat(thrown).isCompletedExceptionally();
  }

  @Test
  void cause_ofADependentFuturesFailure_isTheOriginalFailure() {
    CompletableFuture<Object> failed =
        CompletableFuture.failedFuture(failure).thenApply(result -> result);

    assertThat(failed.handle((result, wrapped) -> Futures.cause(wrapped)).join()).isSameAs(failure);
    assertThat(Futures.cause(new ExecutionException(new CompletionException(failure))))
        .isSameAs(failure);
  }

  @Test
  void cause_ofAnUnwrappedException_isItself() {
    Throwable empty = new CompletionException("without a cause", null);

    assertThat(Futures.cause(failure)).isSameAs(failure);
    assertThat(Futures.cause(empty)).isSameAs(empty);
  }
}
