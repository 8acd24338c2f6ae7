package io.replistore.gateway.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.ConfigSetting;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigVersion;
import io.replistore.core.InMemoryStore;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShownValuesTest {
  @ParameterizedTest
  @CsvSource({"'Bearer ', true", "Bearer, false", "'\uFEFFBearer', false", "'Token ', false"})
  void setting_hasANoteIfItsTextWasTrimmed_evenWithMaskedValues(String stored, boolean hasNote) {
    ConfigSetting setting =
        new ConfigSetting(
            "scheme",
            "String",
            Optional.empty(),
            Optional.of(Bytes.utf8("Bearer")),
            ConfigSetting.State.IN_EFFECT,
            Optional.empty());
    try (ReplicatedStore store = InMemoryStore.create()) {
      store.kv().put("/app/scheme", stored);
      ConfigVersion<ConfigValues> now = store.coordination().admin().values("/app/");

      String json =
          AdminJson.of(
              ShownValues.of(now, now.value(), List.of(setting)), /* revealsValues= */ false);

      assertThat(json).contains("\"settings\":[{\"name\":\"scheme\"", "\"state\":\"IN_EFFECT\"");
      assertThat(json.contains("keeps-whitespace")).isEqualTo(hasNote);
    }
  }
}
