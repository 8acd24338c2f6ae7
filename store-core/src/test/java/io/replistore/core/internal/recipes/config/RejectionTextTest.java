package io.replistore.core.internal.recipes.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.config.ConfigView;
import io.replistore.core.InMemoryStore;
import org.junit.jupiter.api.Test;

class RejectionTextTest {
  @Test
  void controlCharacters_areEscaped() {
    assertThat(RejectionText.of("ä\n\u001b\u2028\u202e"))
        .isEqualTo("ä\\u000a\\u001b\\u2028\\u202e");
  }

  @Test
  void longText_isTruncated() {
    assertThat(RejectionText.of("x".repeat(5_000))).isEqualTo("x".repeat(1_000) + "...");
  }

  @Test
  void valueThatCannotBeParsed_isOmitted() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      store.kv().put("/c/pin", "hunter2");
      ConfigView<Integer> view =
          store.coordination().config("/c/", values -> values.integer("pin", 0));

      assertThatThrownBy(view::value)
          .hasMessageEndingWith("pin cannot be read as a 32-bit integer, such as 200");
    }
  }
}
