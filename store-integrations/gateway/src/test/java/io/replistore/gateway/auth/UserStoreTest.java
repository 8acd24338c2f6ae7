package io.replistore.gateway.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How the users are read from the store. */
class UserStoreTest {
  @Test
  void now_nothingHasChanged_doesNotReread_alsoInANamespace() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      for (ReplicatedStore part : List.of(store, store.namespace("/n/"))) {
        try (UserStore users = new UserStore(part, Runnable::run)) {
          users.view().ready().join();
          assertThat(users.now()).isSameAs(users.now());
        }
      }
    }
  }
}
