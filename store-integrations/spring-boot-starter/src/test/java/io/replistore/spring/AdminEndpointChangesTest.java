package io.replistore.spring;

import static io.replistore.spring.AdminEndpointFixture.CHANGES;
import static io.replistore.spring.AdminEndpointFixture.ENABLED;
import static io.replistore.spring.AdminEndpointFixture.EXPOSED;
import static io.replistore.spring.AdminEndpointFixture.LIMITS;
import static io.replistore.spring.AdminEndpointFixture.SHOW;
import static io.replistore.spring.AdminEndpointFixture.get;
import static io.replistore.spring.AdminEndpointFixture.limits;
import static io.replistore.spring.AdminEndpointFixture.plantLimits;
import static io.replistore.spring.AdminEndpointFixture.post;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.config.ConfigView;
import io.replistore.spring.AdminEndpointFixture.Limits;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The operations that change, revert and erase configurations. */
class AdminEndpointChangesTest {
  @Test
  void configChanges_needTheirOwnProperty() {
    ENABLED.run(context -> {
      for (String path : List.of("configurations/change", "configurations/erase-history")) {
        assertThat(post(context, 403, path, Map.of()).toString()).contains(CHANGES);
      }
    });
  }

  @Test
  void change_ofHundredsOfValues_isAttributed_andConditional() {
    EXPOSED
        .withPropertyValues(CHANGES, SHOW + "always")
        .run(context -> {
          plantLimits(context);
          String change = "configurations/change";
          String erase = "configurations/erase-history";
          long good = get(context, 200, "history", LIMITS).at("/items/0/revision").asLong();
          long seen = get(context, 200, "values", LIMITS).get("seen").asLong();
          String lines =
              String.join(
                  "\r\n", IntStream.range(0, 500).mapToObj(i -> "v" + i + "=a=\\d,é").toList());

          post(context, 403, "locks/release", Map.of());
          get(context, 404, "values", Map.of("prefix", "/"));
          post(context, 404, erase, Map.of("prefix", "/limits", "seen", seen));
          post(context, 400, change, limits(seen, "put", ""));
          post(context, 400, change, limits(seen, "put", "rate=2\nrate"));
          assertThat(post(context, 409, change, limits(seen, "put", "rate=x")).toString())
              .contains("rejects", "rate");
          long next =
              post(context, 200, change, limits(seen, "put", lines)).get("revision").asLong();
          post(context, 409, change, limits(seen, "delete", "v1"));
          post(context, 409, "configurations/revert", limits(seen, "revision", good));
          post(context, 400, "configurations/revert", limits("", "revision", good));
          post(context, 409, erase, Map.of("prefix", "/limits/", "seen", seen));
          next =
              post(context, 200, change, limits(next, "delete", "v1\nv2")).get("revision").asLong();

          assertThat(get(context, 200, "values", LIMITS).findValuesAsText("value"))
              .hasSize(499)
              .containsOnly("1", "a=\\d,é");
          assertThat(get(context, 200, "history", LIMITS).at("/items/0/user").asText())
              .isEqualTo("alice");
          assertThat(
                  get(context, 200, "values", Map.of("prefix", "/limits/", "revision", good))
                      .findValuesAsText("name"))
              .containsExactly("rate");
          next =
              post(context, 200, "configurations/revert", limits(next, "revision", good))
                  .get("revision")
                  .asLong();
          post(context, 200, erase, Map.of("prefix", "/limits/", "seen", next));
          assertThat(get(context, 200, "history", LIMITS).get("items")).hasSize(1);
        });
  }

  @Test
  void revert_recordsThePrincipal() {
    ENABLED.run(context -> {
      ConfigView<Limits> view = plantLimits(context);
      long good = get(context, 200, "history", LIMITS).at("/items/0/revision").asLong();
      Map<String, Object> request = Map.of("prefix", "/limits/", "revision", good);
      view.change(edit -> edit.put("rate", "2"));

      post(context, 200, "configurations/revert", request);

      await().until(() -> view.value().rate() == 1);
      await()
          .untilAsserted(() ->
              assertThat(get(context, 200, "history", LIMITS).at("/items/0/user").asText())
                  .isEqualTo("alice"));
      post(context, 409, "configurations/revert", request);
    });
  }
}
