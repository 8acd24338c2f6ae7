package io.replistore.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.core.time.ManualTicker;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextPrefixTest {
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));

  @AfterEach
  void close() {
    store.close();
  }

  private static List<ThrowingCallable> calls(ReplicatedStore scope, String prefix) {
    return List.of(
        () -> scope.namespace(prefix),
        () -> scope.coordination().keySpace(prefix, Codec.utf8(), Codec.utf8()),
        () -> scope.coordination().config(prefix, ConfigValues::names),
        () -> scope.coordination().config(prefix, ConfigValues::names, o -> o));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/tenants/1", "shop", "/東京", "/٣", "/𠮷", "/cafe\u0301", "/हिंदी"})
  void finalLetterOrDigit_isRejected_withTheRemedyThatKeepsDataFirst(String prefix) {
    for (ReplicatedStore scope : List.of(store, store.namespace("/n/").readOnly())) {
      for (ThrowingCallable call : calls(scope, prefix)) {
        assertThatThrownBy(call)
            .isInstanceOf(InvalidArgumentException.class)
            .message()
            .containsSubsequence("Bytes.utf8(\"" + prefix + "\")", '"' + prefix + "/\"");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/tenants/1/", "shop:", "shop.", "shop-", "shop_"})
  void finalSeparator_isAccepted(String prefix) throws Throwable {
    for (ThrowingCallable call : calls(store, prefix)) {
      call.call();
    }
  }

  @Test
  void bytesOverloads_andRanges_reachTheDataUnderSuchAPrefix() {
    Bytes shop = Bytes.utf8("/shop");
    store.kv().put("/shop/rate", "5");

    assertThat(store.namespace(shop).kv().get("/rate").utf8()).isEqualTo("5");
    assertThat(store.coordination().keySpace(shop, Codec.utf8(), Codec.utf8()).keyOf("/rate"))
        .isEqualTo(Bytes.utf8("/shop/rate"));
    assertThat(store.coordination().config(shop, ConfigValues::names).value())
        .containsExactly("/rate");
    assertThat(store.coordination().admin().values("/shop").value().names())
        .containsExactly("/rate");
    assertThat(store.kv().stream(KeyRange.prefix("/shop"))).hasSize(1);
  }
}
