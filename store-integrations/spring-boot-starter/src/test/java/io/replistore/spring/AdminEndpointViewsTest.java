package io.replistore.spring;

import static io.replistore.spring.AdminEndpointFixture.ENABLED;
import static io.replistore.spring.AdminEndpointFixture.EXPOSED;
import static io.replistore.spring.AdminEndpointFixture.NAME;
import static io.replistore.spring.AdminEndpointFixture.SHOW;
import static io.replistore.spring.AdminEndpointFixture.WAIT;
import static io.replistore.spring.AdminEndpointFixture.attention;
import static io.replistore.spring.AdminEndpointFixture.get;
import static io.replistore.spring.AdminEndpointFixture.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The views, the overview and the meters, and the responses to invalid requests. */
class AdminEndpointViewsTest {
  @ParameterizedTest
  @CsvSource({"always", "never"})
  void locks_pagesSpanAllKinds(String show) {
    EXPOSED
        .withPropertyValues(SHOW + show)
        .run(context -> {
          Coordination recipes = context.getBean(Coordination.class);
          recipes.lock(NAME).lock(WAIT);
          recipes.lock("z").lock(WAIT);
          recipes.readWriteLock("a").readLock().lock(WAIT);
          for (int limit = 1; limit <= 3; limit++) {
            List<String> names = new ArrayList<>();
            String after = "";
            do {
              JsonNode page = get(context, 200, "locks", Map.of("limit", limit, "after", after));
              assertThat(page.get("items").size()).isBetween(1, limit);
              names.addAll(page.findValuesAsText("name"));
              after = page.path("next").asText();
            } while (!after.isEmpty());
            assertThat(names).containsExactly(NAME, "z", "a");
          }
        });
  }

  @Test
  void plainJob_isInTheOverview_andHasMeters() {
    EXPOSED.run(context -> {
      MeterRegistry meters = new SimpleMeterRegistry();
      context.getBeansOfType(MeterBinder.class).values().forEach(all -> all.bindTo(meters));
      Schedule hourly = Schedule.every(Duration.ofHours(1));
      try (ScheduledJob job =
          context
              .getBean(Coordination.class)
              .schedule("drain", hourly, run -> {}, o -> o.partitions(2))) {
        Map<String, Object> overview = context.getBean(ReplistoreEndpoint.class).health();
        assertThat(overview.get("jobs").toString()).startsWith("{drain=");
        assertThat(overview.get("partitions").toString()).startsWith("{job:drain=");
        assertThat(meters.get("replistore.job.success.age").tag("name", "drain").meters())
            .hasSize(1);
      }
    });
  }

  @Test
  void invalidRequests_sayWhatToSend() {
    ENABLED.run(context -> {
      assertThat(get(context, 404, "lock", Map.of()).toString()).contains("locks, elections");
      assertThat(get(context, 400, "claims", Map.of()).toString()).contains("?name=");
      assertThat(get(context, 400, "locks", Map.of("kind", "x")).toString()).contains("semaphore");
      get(context, 404, "claims", Map.of("name", "x"));
      get(context, 400, "usage", Map.of("name", "x"));
      get(context, 400, "locks", Map.of("after", "x/y"));
      for (String limit : List.of("0", "-1", "many", "4294967297")) {
        assertThat(get(context, 400, "jobs", Map.of("limit", limit)).toString()).contains("1000");
      }
      post(context, 400, "jobs/rerun", Map.of("id", "x", "due", "03:00"));
      post(context, 409, "jobs/rerun", Map.of("id", "x", "due", "2026-01-31T03:00:00Z"));
    });
  }

  @Test
  void fillingQuota_needsAttention() {
    EXPOSED
        .withPropertyValues("replistore.quota=10MB")
        .run(context -> {
          for (int i = 0; i < 9; i++) {
            context.getBean(ReplicatedStore.class).kv().put("/big/" + i, "x".repeat(1_000_000));
          }
          assertThat(attention(context)).contains("see=usage");
          assertThat(
                  get(context, 200, "usage", Map.of("prefix", "/big/")).at("/total/keys").asInt())
              .isEqualTo(9);
        });
  }

  @Test
  void meters_allHaveTheClusterTag() {
    EXPOSED.run(context -> {
      MeterRegistry registry = new SimpleMeterRegistry();
      context.getBeansOfType(MeterBinder.class).values().forEach(one -> one.bindTo(registry));
      context.getBean(Coordination.class).lock(NAME).lock(WAIT).close();
      assertThat(registry.getMeters())
          .isNotEmpty()
          .allMatch(meter -> meter.getId().getTag("cluster") != null);
    });
  }
}
