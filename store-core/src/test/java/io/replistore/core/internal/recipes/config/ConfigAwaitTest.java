package io.replistore.core.internal.recipes.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.config.ConfigView;
import io.replistore.core.InMemoryStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A caller awaits a write while the view's listener is inside the reader. */
class ConfigAwaitTest {
  private final ReplicatedStore store = InMemoryStore.create();
  private final AtomicInteger evaluations = new AtomicInteger();
  private final CompletableFuture<Boolean> gate = new CompletableFuture<>();
  private ConfigView<Integer> view;
  private Revision written;

  @BeforeEach
  void blockTheListener() {
    view =
        store
            .coordination()
            .config(
                "/app/",
                values -> {
                  int rate = values.integer("rate", 0);
                  if (rate == 1 && evaluations.incrementAndGet() == 1) {
                    gate.join();
                  }
                  return rate;
                });
    view.ready().join();
    written = store.kv().put("/app/rate", "1").revision();
    await().until(() -> evaluations.get() == 1);
  }

  @AfterEach
  void close() {
    gate.complete(true);
    store.close();
  }

  @Test
  void await_usesTheEvaluationInProgress() throws InterruptedException {
    Thread caller = Thread.ofPlatform().start(() -> view.await(written).join());
    await().until(() -> evaluations.get() > 1 || isAnyThreadAwaitingItsTurn());

    gate.complete(true);
    caller.join();

    assertThat(view.current().value()).isEqualTo(1);
    assertThat(evaluations).hasValue(1);
  }

  private static boolean isAnyThreadAwaitingItsTurn() {
    return Thread.getAllStackTraces().values().stream()
        .flatMap(Stream::of)
        .anyMatch(frame -> frame.getMethodName().equals("processAndSave"));
  }

  @Test
  void await_evaluationInProgressHangs_evaluatesItself() {
    view.await(written).join();

    assertThat(view.current().value()).isEqualTo(1);
  }
}
