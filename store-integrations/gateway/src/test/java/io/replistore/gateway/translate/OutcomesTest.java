package io.replistore.gateway.translate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class OutcomesTest {
  private final CompletableFuture<String> future = new CompletableFuture<>();
  private final List<String> seen = new ArrayList<>();

  @Test
  void after_completes_isVisibleOnlyAfterTheAction() {
    Outcomes.of(
        Outcomes.after(future, (response, failure) -> seen.add("action " + response)),
        (response, failure) -> seen.add("caller " + response));

    future.complete("a");

    assertThat(seen).containsExactly("action a", "caller a");
  }

  @Test
  void after_actionFails_stillCompletes() {
    CompletableFuture<String> after =
        Outcomes.after(
            future,
            (response, failure) -> {
              throw new IllegalStateException("a test fails on purpose");
            });

    future.complete("a");

    assertThat(after).isCompletedWithValue("a");
  }

  @Test
  void after_isCancelled_cancelsTheFuture() {
    CompletableFuture<String> after =
        Outcomes.after(future, (response, failure) -> seen.add(failure.getClass().getSimpleName()));

    assertThat(after.cancel(false)).isTrue();

    assertThat(future).isCancelled();
    assertThat(after).isCancelled();
    assertThat(seen).containsExactly("CancellationException");
  }
}
