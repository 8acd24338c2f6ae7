package io.replistore.examples.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.jackson.JsonCodecs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.json.JsonMapper;

/** The service in this process, with its store in memory. */
@Tag("sockets")
class SettingsServiceTest {
  private final ServiceClient client = new ServiceClient();

  @Test
  void service_inMemory_responds() throws Exception {
    try (ConfigurableApplicationContext context =
        SpringApplication.run(
            SettingsService.class,
            "--replistore.mode=memory",
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--spring.main.banner-mode=off",
            "--logging.level.root=warn")) {
      int port =
          Integer.parseInt(context.getEnvironment().getRequiredProperty("local.server.port"));
      ReplicatedStore store = context.getBean(ReplicatedStore.class);

      assertThat(client.put(port, "rate", "100")).isEqualTo(200);
      assertThat(client.get(port, "/settings/rate")).isEqualTo("100");
      await().until(() -> "1 counted by local".equals(store.kv().get("/count").utf8()));

      store.kv().put("/flags/frozen", "true");
      await().until(context.getBean(Flags.class)::frozen);
      assertThat(client.put(port, "rate", "200")).isEqualTo(409);

      await().until(() -> client.get(port, "/instances").contains("127.0.0.1:" + port));
      assertThat(client.get(port, "/actuator/health/liveness")).contains("replistoreLiveness");
      assertThat(client.get(port, "/actuator/health/readiness")).contains("\"leader\":\"local\"");
      assertThat(client.get(port, "/actuator/replistore")).contains("\"healthy\":true");
      assertThat(client.get(port, "/actuator/metrics/replistore.requests")).contains("COUNT");
      assertThat(context.getBean(JsonMapper.class).writeValueAsString(store.kv().get("/count")))
          .contains("\"value\":\"1 counted by local\"");
      assertThat(context.getBean(JsonCodecs.class).of(String.class).encode("a").utf8())
          .isEqualTo("\"a\"");
    }
  }
}
