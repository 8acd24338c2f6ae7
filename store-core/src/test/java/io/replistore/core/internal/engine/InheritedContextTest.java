package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.view.LiveView;
import io.replistore.core.InMemoryStore;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Callbacks must not inherit the context of the caller that happened to create the thread. */
class InheritedContextTest {
  /** Inheritable, as in security frameworks that pass the context on to child threads. */
  private static final InheritableThreadLocal<String> USER = new InheritableThreadLocal<>();

  private final ReplicatedStore store = InMemoryStore.create();
  private final Context opener = Context.present();

  private record Context(@Nullable String user, @Nullable ClassLoader loader) {
    static Context present() {
      return new Context(USER.get(), Thread.currentThread().getContextClassLoader());
    }
  }

  @AfterEach
  void close() {
    store.close();
  }

  /** Writes as another application in the same server would, with its own user. */
  private void putForAnn() throws Exception {
    try (URLClassLoader loader = new URLClassLoader(new URL[0])) {
      Thread request =
          new Thread(() -> {
            USER.set("ann");
            store.kv().put("k", "v");
          });
      request.setContextClassLoader(loader);
      request.start();
      request.join();
    }
  }

  @Test
  void listener_hasTheContextOfTheStoreOpener() throws Exception {
    CompletableFuture<Context> seen = new CompletableFuture<>();
    store.watch().key("k", signal -> seen.complete(Context.present()));

    putForAnn();

    assertThat(seen.join()).isEqualTo(opener);
  }

  @Test
  void dependentAction_hasTheContextOfTheStoreOpener() throws Exception {
    try (LiveView view = store.watch().view(KeyRange.all())) {
      CompletableFuture<Context> seen =
          view.await(store.status().revision().next()).thenApply(snapshot -> Context.present());

      putForAnn();

      assertThat(seen.join()).isEqualTo(opener);
    }
  }
}
