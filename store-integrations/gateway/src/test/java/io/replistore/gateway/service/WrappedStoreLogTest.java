package io.replistore.gateway.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.AsyncStore;
import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsProcesses;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.gateway.service.flow.ConnectionResources;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a gateway logs about a store that hides the extensions of its member. */
@NeedsProcesses
class WrappedStoreLogTest {
  @Test
  void wrapper_isLoggedOnce_andAMembersScopesAreNot() throws IOException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Application.class.getName())
            .redirectErrorStream(true)
            .start();
    try (var output = process.inputReader(UTF_8)) {
      assertThat(output.lines().filter(line -> line.contains(" WARN ")))
          .singleElement()
          .asString()
          .contains("the gateway's store is a client or a wrapper", "Proxy");
    } finally {
      process.destroyForcibly();
    }
  }

  /** The child process. */
  static final class Application {
    private Application() {}

    public static void main(String[] args) {
      try (ReplicatedStore store = InMemoryStore.create()) {
        Iterator<ReplicatedStore> stores =
            List.of(
                    store,
                    store.namespace("/a/").readOnly(),
                    wrapped(store.namespace("/b/")),
                    wrapped(store.namespace("/c/")))
                .iterator();
        CallerFactory callers =
            new CallerFactory(shown -> stores.next(), Runnable::run, Duration.ofSeconds(5));
        ConnectionResources connection = ConnectionResources.sharing(1, 1).open(true);
        while (stores.hasNext()) {
          callers.of(Optional.empty(), false, Optional.empty(), List.of(), connection);
        }
      }
    }

    private static ReplicatedStore wrapped(ReplicatedStore store) {
      AsyncStore async = store.async();
      AsyncStore plain =
          Proxies.of(AsyncStore.class, async, (method, args) -> Proxies.call(async, method, args));
      return Proxies.of(
          ReplicatedStore.class,
          store,
          (method, args) ->
              method.getName().equals("async") ? plain : Proxies.call(store, method, args));
    }
  }
}
