package io.replistore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class BuilderSettingsTest {
  @Test
  void sources_areMerged_withTheDefaultsOfProperties() {
    Properties defaults = new Properties();
    defaults.setProperty("replistore.client.endpoints", "127.0.0.1:1, 127.0.0.1:2");
    defaults.setProperty("replistore.client.user", "shop");

    RemoteStoreConfig config =
        RemoteStoreConfig.builder()
            .settings(new Properties(defaults), Map.of("REPLISTORE_CLIENT_PASSWORD", "a #b"))
            .build();

    assertThat(config.toString()).contains("127.0.0.1:2", "user=shop");
  }

  @Test
  void errors_nameTheProperty() {
    assertThatThrownBy(() -> RemoteStoreConfig.builder().settings(Map.of()).build())
        .hasMessageStartingWith("replistore.client.endpoints must");
    assertThatThrownBy(() ->
            RemoteStoreConfig.builder().settings(Map.of("replistore.tls.trusted-ca", "ca.pem")))
        .hasMessageContaining("is a property of a member");
  }
}
