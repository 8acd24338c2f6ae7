package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.settings.ConnectionOptions;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.spring.internal.properties.PropertyReader;
import io.replistore.spring.internal.store.StoreFactory;
import io.replistore.spring.internal.store.TlsBundles;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

class ClientPropertiesTest {
  private final MockEnvironment environment = new MockEnvironment();

  @BeforeEach
  void setClientMode() {
    environment.setProperty("replistore.mode", "client");
    environment.setProperty("replistore.client.endpoints", "127.0.0.1:1");
  }

  private void open(ClassLoader loader) {
    new StoreFactory(PropertyReader.read(environment), "shop", loader, new TlsBundles(() -> null))
        .open(Stream.empty())
        .close();
  }

  private AbstractThrowableAssert<?, ?> assertRejected() {
    return assertThatThrownBy(() -> open(getClass().getClassLoader()))
        .isInstanceOf(InvalidConfigException.class)
        .hasNoCause();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          peers                   | a=127.0.0.1:1    | is a property of a member
          data-directory          | data             | is a property of a member
          zone                    | eu-1             | is a property of a member
          backup.directory        | backups          | is a property of a member
          gateway.enabled         | true             | is a property of a member
          tls.trusted-ca         | ca.pem           | use replistore.client.tls.trusted-ca
          plaintext-allowed       | true             | use replistore.client.plaintext-allowed
          client.endpoints        | ''               | must name at least one server
          client.endpoints        | ${ENDPOINTS}     | unresolved placeholder
          client.endpoints        | 127.0.0.1:99999  | must each be host:port
          client.endpoints        | store.invalid    | replistore.client.plaintext-allowed=true
          client.user             | shop             | replistore.client.password must be set
          client.password         | secret           | replistore.client.user must be set
          client.tls.private-key  | tls.key          | replistore.client.tls.certificate must be set
          client.pasword          | secret           | did you mean replistore.client.password
          member                  | no name          | no name
          session-ttl             | 1s               | lease TTL
          session-safety-margin   | 8s               | at most 7.5 s
          request-timeout         | 2d               | to PT24H
          memory-bytes            | 2MB              | must be at least
          """)
  void invalidProperty_isNamed(String property, String value, String reason) {
    environment.setProperty("replistore." + property, value);
    assertRejected()
        .hasMessageContainingAll("replistore." + property, reason)
        .hasMessageNotContaining("secret");
  }

  @Test
  void tlsFileMissing_namesThePropertyAndTheFile() {
    environment.setProperty("replistore.client.tls.trusted-ca", "/missing/ca.pem");
    assertRejected().hasMessageContainingAll("replistore.client.tls.*", "ca.pem");
  }

  @Test
  void memberProperty_emptied_isAccepted() {
    environment.setProperty("replistore.peers", "");
    assertThat(PropertyReader.read(environment).get(ConnectionOptions.PEERS)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "memory"})
  void clientProperty_inAnotherMode_failsUnlessEmpty(String mode) {
    environment.setProperty("replistore.mode", mode);
    assertRejected()
        .hasMessageContaining("replistore.client.endpoints needs replistore.mode=client");

    environment.setProperty("replistore.client.endpoints", "");
    assertThat(PropertyReader.read(environment).find(ConnectionOptions.CLIENT_ENDPOINTS)).isEmpty();
  }

  /** Released versions ignore it, so an application may use it for its own purposes. */
  @Test
  void clientVariable_inAnotherMode_isIgnored() {
    MockEnvironment member = new MockEnvironment();
    member
        .getPropertySources()
        .addFirst(
            new SystemEnvironmentPropertySource(
                "systemEnvironment", Map.of("REPLISTORE_CLIENT_USER", "shop")));
    assertThat(PropertyReader.read(member).find(ConnectionOptions.CLIENT_USER)).isEmpty();
  }

  @Test
  void password_isNeitherTrimmedNorPrinted() {
    environment.setProperty("replistore.client.password", " secret ");
    Settings written = PropertyReader.read(environment);

    assertThat(written.get(ConnectionOptions.CLIENT_PASSWORD)).isEqualTo(" secret ");
    assertThat(written.toString()).doesNotContain("secret");
  }

  @Test
  void password_unresolved_fails() {
    environment.setProperty("replistore.client.user", "shop");
    environment.setProperty("replistore.client.password", "${STORE_PASSWORD}");
    assertRejected()
        .hasMessageContaining("replistore.client.password is an unresolved placeholder");
  }

  @ParameterizedTest
  @ValueSource(strings = {"client", "raft"})
  void passwordInAnEndpoint_isNotPrinted(String mode) {
    environment.setProperty("replistore.mode", mode);
    environment.setProperty("replistore.client.endpoints", "https://shop:secret@127.0.0.1:1");
    assertRejected()
        .hasMessageContaining("replistore.client.endpoints")
        .hasMessageNotContaining("secret");
  }

  @Test
  void jarMissing_namesTheDependency() {
    assertThatThrownBy(() -> open(new FilteredClassLoader("io.replistore.client")))
        .hasMessageContainingAll("replistore.mode", "io.replistore:store-client");
  }
}
