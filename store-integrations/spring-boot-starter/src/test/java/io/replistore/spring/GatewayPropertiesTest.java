package io.replistore.spring;

import static io.replistore.spring.ReplistoreAutoConfigurationTest.MEMORY;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.gateway.EtcdGateway;
import io.replistore.spring.internal.properties.PropertyReader;
import io.replistore.spring.internal.store.TlsBundles;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.mock.env.MockEnvironment;

@NeedsSockets
class GatewayPropertiesTest {
  private static final ApplicationContextRunner LISTENING =
      MEMORY.withPropertyValues("replistore.gateway.listen=127.0.0.1:0");

  private static HttpURLConnection connect(EtcdGateway gateway, String path) throws IOException {
    URI uri = URI.create(gateway.clientUrls().get(0) + path);
    return (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
  }

  private static void assertFails(ApplicationContextRunner runner, String... texts) {
    runner.run(
        context -> assertThat(context).getFailure().rootCause().hasMessageContainingAll(texts));
  }

  @Test
  void byDefaultEmptyOrDisabled_isOff() {
    for (ApplicationContextRunner runner :
        List.of(
            MEMORY,
            MEMORY.withPropertyValues("replistore.gateway.enabled=", "replistore.gateway.listen="),
            LISTENING.withPropertyValues("replistore.gateway.enabled=false"))) {
      runner.run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(EtcdGateway.class));
    }
  }

  @Test
  void listen_default_isLoopback() {
    assertThat(
            GatewayConfiguration.config(
                    PropertyReader.read(new MockEnvironment()), new TlsBundles(() -> null))
                .addresses())
        .containsExactly("127.0.0.1:2379");
  }

  @Test
  void listen_etcdClientPuts_reachesTheApplicationsStore() {
    LISTENING.run(context -> {
      EtcdGateway gateway = context.getBean(EtcdGateway.class);
      HttpURLConnection put = connect(gateway, "/v3/kv/put");
      put.setDoOutput(true);
      put.setRequestProperty("Content-Type", "application/json");
      put.getOutputStream()
          .write("{\"key\":\"YQ==\",\"value\":\"MQ==\"}".getBytes(StandardCharsets.UTF_8));

      assertThat(put.getResponseCode()).isEqualTo(200);
      assertThat(context.getBean(ReplicatedStore.class).kv().get("a").utf8()).isEqualTo("1");
      assertThat(connect(gateway, "/console/").getResponseCode()).isEqualTo(404);
    });
  }

  @ParameterizedTest
  @CsvSource({"'', false", "members, true"})
  void peerUrls_showWhetherTheMembersUseTls(String bundle, boolean usesTls) {
    MockEnvironment environment = new MockEnvironment();
    TestPropertyValues.of("replistore.tls.bundle=" + bundle).applyTo(environment);
    Settings properties = PropertyReader.read(environment);

    assertThat(GatewayConfiguration.config(properties, new TlsBundles(() -> null)).peersUseTls())
        .isEqualTo(usesTls);
  }

  @ParameterizedTest
  @ValueSource(strings = {"console", "console-operations", "console-config-changes"})
  void console_isServed(String property) {
    LISTENING
        .withPropertyValues("replistore.gateway." + property + "=true")
        .run(context ->
            assertThat(connect(context.getBean(EtcdGateway.class), "/console/").getResponseCode())
                .isEqualTo(200));
  }

  @Test
  void listen_beyondLoopbackWithoutTls_namesTheProperties() {
    assertFails(
        MEMORY.withPropertyValues("replistore.gateway.listen=0.0.0.0:0"),
        "replistore.gateway.listen",
        "replistore.gateway.plaintext-allowed=true");
  }

  @Test
  void tls_incomplete_fails() {
    assertFails(
        LISTENING.withPropertyValues("replistore.gateway.tls.private-key=key.pem"),
        "replistore.gateway.tls.certificate");
  }

  @Test
  void jarMissing_namesThePropertyAndTheDependency() {
    assertFails(
        LISTENING.withClassLoader(new FilteredClassLoader("io.replistore.gateway")),
        "replistore.gateway.listen",
        "io.replistore:store-gateway");
  }
}
