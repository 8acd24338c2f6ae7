package io.replistore.spring;

import static io.replistore.spring.ReplistoreAutoConfigurationTest.RUNNER;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.InvalidConfigException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.test.context.support.TestPropertySourceUtils;

/** Memory mode beside the properties of a deployment. */
class MemoryModeTest {
  private static final String MEMORY = "replistore.mode=memory";
  private static final String PEERS = "replistore.peers=a=127.0.0.1:7400";
  private static final String PEERS_VARIABLE = "REPLISTORE_PEERS=a=127.0.0.1:7400";
  private static final String TEST =
      TestPropertySourceUtils.INLINED_PROPERTIES_PROPERTY_SOURCE_NAME;
  private static final String VARIABLES =
      StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;

  private static PropertySource<?> source(String name, String... lines) {
    Map<String, Object> values = new LinkedHashMap<>();
    for (String line : lines) {
      String[] parts = line.split("=", 2);
      values.put(parts[0], parts[1]);
    }
    return name.equals(VARIABLES)
        ? new SystemEnvironmentPropertySource(name, values)
        : new MapPropertySource(name, values);
  }

  /** The first source has the highest precedence. */
  private static ApplicationContextRunner with(PropertySource<?>... sources) {
    return RUNNER.withInitializer(context -> {
      for (PropertySource<?> source : sources) {
        context.getEnvironment().getPropertySources().addLast(source);
      }
    });
  }

  private static void assertStarts(PropertySource<?>... sources) {
    with(sources).run(context -> assertThat(context).hasSingleBean(ReplicatedStore.class));
  }

  @ParameterizedTest
  @CsvSource({
    "prod, " + PEERS + ", replistore.peers, raft",
    "prod, replistore.peers.a=127.0.0.1:7400, replistore.peers, raft",
    "prod, replistore.join[0]=a=127.0.0.1:7400, replistore.join, raft",
    "prod, replistore.dataDirectory=/data/${POD_NAME}, replistore.data-directory, raft",
    TEST + ", " + PEERS + ", replistore.peers, raft",
    VARIABLES + ", REPLISTORE_MEMBER=a, replistore.member, raft",
    VARIABLES + ", REPLISTORE_DATA_DIRECTORY=data, replistore.data-directory, raft",
    VARIABLES + ", REPLISTORE_CLIENT_ENDPOINTS=127.0.0.1:2379, replistore.client.endpoints, client"
  })
  void deployment_aboveTheMode_failsTheStart(
      String source, String line, String property, String mode) {
    with(source(source, line), source("base", MEMORY))
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll(property, "in " + source, "replistore.mode=" + mode));
  }

  @Test
  void mode_aboveOrBesideTheDeployment_wins() {
    assertStarts(source("test", MEMORY), source(VARIABLES, PEERS_VARIABLE), source("base", PEERS));
    assertStarts(source("base", MEMORY, PEERS));
    assertStarts(source("prod", MEMORY, PEERS), source("base", MEMORY));
  }

  @Test
  void test_withTheModeInAFile_ignoresTheVariablesOfAMember() {
    assertStarts(source(TEST), source(VARIABLES, PEERS_VARIABLE), source("test", MEMORY));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "REPLISTORE_CLUSTER=shop",
        "REPLISTORE_QUOTA=1GB",
        "REPLISTORE_REQUEST_TIMEOUT=9s",
        "REPLISTORE_PEERS=",
        "REPLISTORE_MEMBER=${POD_NAME:}",
        "REPLISTORE_MEMBER_SERVICE_HOST=192.0.2.1"
      })
  void variable_thatMakesNoMember_isAccepted(String line) {
    assertStarts(source(VARIABLES, line), source("base", MEMORY, PEERS, "replistore.member=a"));
  }
}
