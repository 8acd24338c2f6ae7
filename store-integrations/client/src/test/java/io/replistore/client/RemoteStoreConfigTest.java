package io.replistore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.ConfigurationReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RemoteStoreConfigTest {
  @ParameterizedTest
  @CsvSource({
    "localhost, localhost:2379",
    "' HTTP://127.0.0.1:1/ ', 127.0.0.1:1",
    "'[::1]:7', '[::1]:7'",
    "https://etcd_1.example, etcd_1.example:2379"
  })
  void endpoints_usualForms_areAccepted(String given, String parsed) {
    assertThat(RemoteStoreConfig.builder().endpoints(given).build())
        .asString()
        .contains("[" + parsed + "]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "a:0",
        "a:70000",
        "a:1,b:2",
        "grpc://a:1",
        "http://a:1/v3",
        "https://me:secret@a:1"
      })
  void endpoints_malformed_areRejected(String given) {
    assertThatThrownBy(() -> RemoteStoreConfig.builder().endpoints(given))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageNotContaining("secret");
  }

  @Test
  void build_plaintextOutsideLoopback_needsTheOption() {
    RemoteStoreConfig.Builder config = RemoteStoreConfig.builder().endpoints("127.example:2379");

    assertThatThrownBy(config::build).hasMessageContaining("allowPlaintextOutsideLoopback");
    assertThat(config.allowPlaintextOutsideLoopback().build()).asString().contains("tls=false");
  }

  @Test
  void build_httpBesideHttps_isRejected() {
    assertThatThrownBy(
            () -> RemoteStoreConfig.builder().endpoints("https://a", "http://localhost").build())
        .hasMessageContaining("http://localhost");
  }

  @ParameterizedTest
  @ValueSource(classes = {RemoteStoreConfig.Builder.class, ClientTls.class})
  void options_areDocumented(Class<?> type) throws Exception {
    ConfigurationReference.assertListsOptionsOf(type);
  }

  @Test
  void build_noEndpoint_isRejected() {
    assertThatThrownBy(() -> RemoteStoreConfig.builder().build())
        .isInstanceOf(InvalidConfigException.class);
  }

  @Test
  void name_byDefault_isUnique() {
    RemoteStoreConfig.Builder config = RemoteStoreConfig.builder().endpoints("localhost");

    assertThat(config.build().name()).isNotEqualTo(config.build().name());
  }
}
