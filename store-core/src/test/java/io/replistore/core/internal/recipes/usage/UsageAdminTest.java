package io.replistore.core.internal.recipes.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.Usage;
import io.replistore.api.error.NotPermittedException;
import io.replistore.core.InMemoryStore;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class UsageAdminTest {
  private final ReplicatedStore store = InMemoryStore.create();

  @AfterEach
  void close() {
    store.close();
  }

  private static Usage usage(ReplicatedStore of, String prefix) {
    return of.coordination().admin().usage(prefix);
  }

  private static Usage.Part part(String prefix, long keys, long current, long history) {
    return new Usage.Part(Bytes.utf8(prefix), keys, current, history);
  }

  @Test
  void groupsAtTheNextSlash_largestFirst() {
    List.of("/a/1", "/b/1", "/b/1", "/b/c/1", "top").forEach(key -> store.kv().put(key, "v"));
    assertThat(usage(store, "").parts())
        .containsExactly(part("/b/", 2, 524, 261), part("/a/", 1, 261, 0), part("top", 1, 260, 0));
    assertThat(usage(store, "/b").parts())
        .containsExactly(part("/b/1", 1, 261, 261), part("/b/c/", 1, 263, 0));
    assertThat(usage(store, "/none/"))
        .isEqualTo(new Usage(part("/none/", 0, 0, 0), List.of(), true));
  }

  @Test
  void parts_addUpToTheStoreSize_throughDeletesAndCompactions() {
    Random random = new Random(1);
    for (int i = 1; i <= 300; i++) {
      String key = random.nextInt(3) + "/" + random.nextInt(3);
      if (random.nextInt(3) == 0) {
        store.kv().delete(key);
      } else {
        store.kv().put(key, "v".repeat(i));
      }
      if (i % 20 == 0) {
        store.kv().compact(Revision.of(store.status().revision().value() - random.nextInt(4)));
      }
      Usage usage = usage(store, "");
      assertThat(usage.parts().stream().mapToLong(Usage.Part::currentBytes).sum())
          .isEqualTo(usage.total().currentBytes());
      assertThat(usage.parts().stream().mapToLong(Usage.Part::historyBytes).sum())
          .isEqualTo(usage.total().historyBytes());
    }
  }

  @Test
  void flatFolder_listsItsLargestKeys() {
    for (int i = 0; i < 3_000; i++) {
      store.kv().put("/f/" + i, i == 1 ? "v".repeat(100) : "");
    }
    Usage usage = usage(store, "/f/");
    assertThat(usage.total().keys()).isEqualTo(3_000);
    assertThat(usage.parts()).hasSize(100).startsWith(part("/f/1", 1, 360, 0));
  }

  @Test
  void namespace_showsOnlyItsOwnKeys() {
    List.of("/n", "/n/a/1", "/other").forEach(key -> store.kv().put(key, "v"));
    assertThat(usage(store.namespace(Bytes.utf8("/n")).readOnly(), ""))
        .isEqualTo(new Usage(part("", 1, 263, 0), List.of(part("/a/", 1, 263, 0)), true));
  }

  @Test
  void partlyReadablePrefix_isRejected() {
    Admin admin =
        store
            .coordination()
            .admin(o -> o.readable(keys -> !keys.intersects(KeyRange.prefix("/secret/"))));
    assertThat(admin.usage(Bytes.utf8("/app/")).isExact()).isTrue();
    assertThatThrownBy(() -> admin.usage(Bytes.empty())).isInstanceOf(NotPermittedException.class);
  }
}
