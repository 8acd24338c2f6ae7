package io.replistore.spring;

import static io.replistore.spring.AdminEndpointFixture.EXPOSED;
import static io.replistore.spring.AdminEndpointFixture.LIMITS;
import static io.replistore.spring.AdminEndpointFixture.NAME;
import static io.replistore.spring.AdminEndpointFixture.SHOW;
import static io.replistore.spring.AdminEndpointFixture.WAIT;
import static io.replistore.spring.AdminEndpointFixture.attention;
import static io.replistore.spring.AdminEndpointFixture.get;
import static io.replistore.spring.AdminEndpointFixture.plantDeadLetters;
import static io.replistore.spring.AdminEndpointFixture.plantLimits;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.internal.SensitiveFields;
import io.replistore.spring.AdminEndpointFixture.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;

/** Which keys and values the views show, and which they mask. */
class AdminEndpointMaskingTest {
  @ParameterizedTest
  @CsvSource({
    "'', '', false, false",
    "always, '', false, true",
    "always, '', true, false",
    "when-authorized, OPS, false, true",
    "when-authorized, DEV, false, false"
  })
  void values_areMaskedAsInEnv(String show, String roles, boolean sanitizes, boolean isShown) {
    SanitizingFunction function =
        data ->
            sanitizes && List.of("rate", NAME).contains(data.getKey())
                ? data.withSanitizedValue()
                : data;
    EXPOSED
        .withPropertyValues(SHOW + show, "management.endpoint.replistore.roles=" + roles)
        .withBean(SanitizingFunction.class, () -> function)
        .run(context -> {
          plantDeadLetters(context, 1);
          plantLimits(context).change(edit -> edit.put("rate", "2"));
          await().until(() -> get(context, 200, "history", LIMITS).findValue("after") != null);
          context.getBean(ReplicatedStore.class).kv().put("/limits/rate", "hunter2");
          await().until(() -> attention(context).contains("is rejected"));

          JsonNode letter = get(context, 200, "dead-letters", Map.of("name", NAME));
          for (JsonNode value :
              List.of(
                  letter.findValue("value"),
                  letter.findValue("error"),
                  get(context, 200, "values", LIMITS).findValue("value"),
                  get(context, 200, "history", LIMITS).findValue("after"),
                  get(context, 200, "configurations", LIMITS).findValue("rejection"))) {
            assertThat(value.asText().equals("******")).as("%s", value).isEqualTo(!isShown);
          }
          assertThat(attention(context)).doesNotContain("hunter2");

          List<JsonNode> views = new ArrayList<>(List.of(letter));
          Stream.of("values", "history", "configurations")
              .forEach(view -> views.add(get(context, 200, view, LIMITS)));
          if (show.isEmpty()) {
            assertThat(
                    Stream.concat(
                            SensitiveFields.VALUES.stream(), SensitiveFields.MESSAGES.stream())
                        .flatMap(field ->
                            views.stream().flatMap(view -> view.findValuesAsText(field).stream())))
                .containsOnly("******");
          }
        });
  }

  @ParameterizedTest
  @CsvSource({"never, false", "when-authorized, true"})
  void keys_followShowValues_andRecipeNamesAreShown(String show, boolean isShown) {
    EXPOSED
        .withPropertyValues(SHOW + show, "replistore.elections=secret")
        .run(context -> {
          ReplicatedStore store = context.getBean(ReplicatedStore.class);
          store.coordination().lock("secret").lock(WAIT);
          store.coordination().queue("secret").add("x");
          store.kv().put("/secret/rate", "1");
          context.getBean(LiveConfigurations.class).view("/secret/", Limits.class);
          plantLimits(context).change(edit -> edit.put("secret", "2"));
          await().until(() -> get(context, 200, "history", LIMITS).get("items").size() > 1);
          await().until(() -> !get(context, 200, "elections", Map.of()).get("items").isEmpty());
          List<JsonNode> views = new ArrayList<>();
          for (String view : List.of("locks", "elections", "queues")) {
            assertThat(get(context, 200, view, Map.of("prefix", "se")).findValuesAsText("name"))
                .containsExactly("secret");
          }
          store.namespace("t/").coordination().readWriteLock("inner").readLock().lock(WAIT);
          assertThat(get(context, 200, "locks", Map.of("namespace", "t/")).findValuesAsText("name"))
              .containsExactly("inner");
          for (String view : List.of("configurations", "usage")) {
            views.add(get(context, 200, view, Map.of()));
          }
          for (String view : List.of("history", "configurations", "usage")) {
            views.add(get(context, 200, view, LIMITS));
          }
          assertThat(views)
              .allMatch(view -> view.toString().contains("secret") == isShown)
              .allMatch(view -> view.has("maskedBy") != isShown);
        });
  }

  @Test
  void maskedKeys_areNotRevealedByCursorsOrPrefixes() {
    EXPOSED.run(context -> {
      for (String prefix : List.of("/order/ab/", "/order/ab-c/")) {
        var _ = context.getBean(Coordination.class).config(prefix, values -> 1);
      }
      String view = "configurations";
      assertThat(
              get(context, 200, view, Map.of("prefix", "/order/", "limit", 1)).get("next").asText())
          .isEqualTo("1");
      assertThat(get(context, 403, view, Map.of("prefix", "/order/a")).toString())
          .contains("show-values");
      get(context, 403, view, Map.of("prefix", "/order/x"));
      assertThat(get(context, 200, view, Map.of("prefix", "/order/ab/")).findValuesAsText("prefix"))
          .containsExactly("/order/ab/");
      get(context, 400, view, Map.of("after", "MG9yZGVy"));
      get(context, 403, "usage", Map.of("prefix", "/tokens/9"));
    });
  }

  @Test
  void namespace_doesNotHideTheKeyFromSanitizingFunctions() {
    SanitizingFunction function =
        data -> data.getKey().startsWith("/secret/") ? data.withSanitizedValue() : data;
    EXPOSED
        .withPropertyValues(SHOW + "always")
        .withBean(SanitizingFunction.class, () -> function)
        .run(context -> {
          ReplicatedStore inner =
              context.getBean(ReplicatedStore.class).namespace(Bytes.utf8("/secret"));
          inner.kv().put("/db/url", "hunter2");
          var _ = inner.coordination().config("/db/", values -> values.text("url", ""));
          assertThat(
                  get(context, 200, "values", Map.of("namespace", "/secret", "prefix", "/db/"))
                      .toString())
              .contains("******")
              .doesNotContain("hunter2");
        });
  }
}
