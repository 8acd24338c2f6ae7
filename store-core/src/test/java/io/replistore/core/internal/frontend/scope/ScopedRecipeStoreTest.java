package io.replistore.core.internal.frontend.scope;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.kv.Op;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The store that a scope gives its recipes. */
class ScopedRecipeStoreTest {
  private final ReplicatedStore store = InMemoryStore.create();

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void equals_onlyForTheSameScope() {
    RecipeStore scope = RecipeStores.of(store.namespace("/a/b/"));

    assertThat(RecipeStores.of(store.namespace("/a/").namespace("b/")))
        .isEqualTo(scope)
        .hasSameHashCodeAs(scope);
    assertThat(RecipeStores.of(store.namespace("/a/"))).isNotEqualTo(scope);
    assertThat(RecipeStores.of(store.namespace("/a/b/").readOnly())).isNotEqualTo(scope);
  }

  @Test
  void prefix_includesAllEnclosingNamespaces() {
    assertThat(RecipeStores.of(store.readOnly()).prefix()).isEqualTo(Bytes.empty());
    assertThat(RecipeStores.of(store.namespace("/a/").readOnly().namespace("b/")).prefix())
        .isEqualTo(Bytes.utf8("/a/b/"));
  }

  @Test
  void withReserve_keepsTheNamespaceAndTheRestriction() {
    RecipeStores.of(store.namespace("/a/")).withReserve().txn().then(Op.put("k", "v")).commit();
    RecipeStore readOnly = RecipeStores.of(store.readOnly().namespace("/a/")).withReserve();

    assertThat(store.kv().get("/a/k").find()).isPresent();
    assertThatThrownBy(() -> readOnly.txn().then(Op.delete("k")).commit())
        .isInstanceOf(NotPermittedException.class);
  }
}
