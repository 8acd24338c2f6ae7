package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import org.junit.jupiter.api.Test;

/** An accidental null value must not mean "keep the current value". */
class NullValueTest {
  private static final Bytes KEY = Bytes.utf8("k");

  @Test
  void put_nullValue_isRejectedAndChangesNothing() {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      store.kv().put("k", "v");

      assertThatThrownBy(() -> store.kv().put(KEY, null)).isInstanceOf(NullPointerException.class);
      assertThatThrownBy(() -> store.async().kv().put(KEY, null, o -> o))
          .isInstanceOf(NullPointerException.class);

      assertThat(store.kv().get("k").find().orElseThrow().version()).isEqualTo(1);
    }
  }
}
