package io.replistore.gateway.port;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class GatewayThreadsTest {
  /** As security frameworks keep it, so that the children of a request have it too. */
  private static final InheritableThreadLocal<String> USER = new InheritableThreadLocal<>();

  @Test
  void threads_doNotWorkInTheNameOfWhoNeededThemFirst() {
    ClassLoader ofOpener = Thread.currentThread().getContextClassLoader();
    try (GatewayThreads threads = new GatewayThreads()) {
      USER.set("ann");
      Thread.currentThread().setContextClassLoader(null);
      for (Executor pool : List.of(threads.responses(), threads.connections(), threads.timer())) {
        assertThat(CompletableFuture.supplyAsync(USER::get, pool).join()).isNull();
        assertThat(
                CompletableFuture.supplyAsync(
                        () -> Thread.currentThread().getContextClassLoader(), pool)
                    .join())
            .isSameAs(ofOpener);
      }
    } finally {
      USER.remove();
      Thread.currentThread().setContextClassLoader(ofOpener);
    }
  }
}
