package io.replistore.gateway.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.gateway.shaded.etcd.PermissionPb.Permission;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How the users are read from the store. */
class UserStoreTest {
  @Test
  void now_nothingHasChanged_doesNotReread_alsoInANamespace() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      for (ReplicatedStore part : List.of(store, store.namespace("/n/"))) {
        try (UserStore users = new UserStore(part, AuthLimits.of(part), Runnable::run)) {
          users.view().ready().join();
          assertThat(users.now()).isSameAs(users.now());
        }
      }
    }
  }

  @Test
  void change_beyondTheLimitOfTheView_isRejected_andDeletingMakesSpace() {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.memoryBytes(48L << 20));
        UserStore users = new UserStore(store, AuthLimits.of(store), Runnable::run)) {
      Permission large =
          Permission.newBuilder().setKey(ByteString.copyFrom(new byte[1 << 20])).build();
      assertThatThrownBy(
              () -> {
                for (int i = 0; i < 40; i++) {
                  users.change(UserChanges.addRole("r" + i)).join();
                  users.change(UserChanges.grantPermission("r" + i, large)).join();
                }
              })
          .hasMessageContaining("users and roles have reached their size limit");
      assertThat(users.fresh().join().roleNames()).hasSize(23); // 30 of 32 MiB, in Base64

      users.change(UserChanges.deleteRole("r0", 1)).join();
      users.change(UserChanges.grantPermission("r22", large)).join();
    }
  }

  @Test
  void access_isCachedUpToTheLimit() {
    try (ReplicatedStore store = InMemoryStore.create();
        UserStore users = new UserStore(store, new AuthLimits(2, Long.MAX_VALUE), Runnable::run)) {
      for (String name : List.of("a", "b", "c")) {
        users.change(UserChanges.addUser(name, Optional.empty())).join();
      }
      Users now = users.now();
      Access first = now.access("a");
      now.access("b");
      assertThat(now.access("a")).isSameAs(first);
      now.access("c");
      assertThat(now.access("a")).isNotSameAs(first).returns("a", Access::name);
    }
  }
}
