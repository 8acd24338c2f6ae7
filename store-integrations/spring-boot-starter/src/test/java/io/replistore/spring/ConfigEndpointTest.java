package io.replistore.spring;

import static io.replistore.spring.AdminEndpointFixture.get;
import static io.replistore.spring.AdminEndpointFixture.post;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.config.ConfigView;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** The checks that protect a configuration in the actuator. */
class ConfigEndpointTest {
  private static final String SHOW = "management.endpoint.replistore.show-values=always";
  private static final ApplicationContextRunner CHANGES =
      ReplistoreAutoConfigurationTest.MEMORY.withPropertyValues(
          "management.endpoints.web.exposure.include=replistore", AdminEndpointFixture.CHANGES);

  private static ConfigView<Integer> open(ApplicationContext context, String prefix) {
    return context
        .getBean(ReplicatedStore.class)
        .coordination()
        .config(prefix, values -> Integer.valueOf(values.text("pin", "0")));
  }

  @Test
  void history_doesNotRevealMaskedKeysLetterByLetter() {
    CHANGES.run(context -> {
      context.getBean(ReplicatedStore.class).kv().put("/tokens/91", "x");
      open(context, "card.").change(edit -> edit.put("pin", "1"));

      assertThat(get(context, 404, "history", Map.of("prefix", "/tokens/9")).toString())
          .isEqualTo(
              get(context, 404, "history", Map.of("prefix", "/tokens/8"))
                  .toString()
                  .replace('8', '9'));
      get(context, 404, "history", Map.of("namespace", "/tokens/", "prefix", "9"));
      get(context, 404, "history", Map.of("prefix", "card.p"));
      get(context, 200, "history", Map.of("prefix", "card."));
      get(context, 200, "history", Map.of("prefix", "/tokens/"));
    });
  }

  @Test
  void revert_withOnlyConfigChanges_requiresSeen() {
    CHANGES.run(context -> {
      ConfigView<Integer> view = open(context, "/card/");
      long old = view.change(edit -> edit.put("pin", "1")).revision().value();
      view.change(edit -> edit.put("pin", "2"));
      Map<String, ?> misspelt = Map.of("prefix", "/card/", "revision", old, "sen", old);

      assertThat(post(context, 400, "configurations/revert", misspelt).toString())
          .contains("seen is missing");
    });
  }

  @Test
  void settingsAndWarnings_areMaskedLikeValues() {
    SanitizingFunction function =
        data -> data.getKey().equals("pin") ? data.withSanitizedValue() : data;
    for (boolean isShown : new boolean[] {false, true}) {
      (isShown ? CHANGES.withPropertyValues(SHOW) : CHANGES)
          .withBean(SanitizingFunction.class, () -> function)
          .run(context -> {
            long seen = open(context, "/card/").current().revision().value();
            Map<String, ?> change = Map.of("prefix", "/card/", "seen", seen, "put", "pim=1");
            String pin = isShown ? "pin" : "******";

            assertThat(
                    post(context, 200, "configurations/change", change).at("/warnings/0").asText())
                .startsWith("\"pim\": nothing")
                .endsWith("\"" + pin + "\"");
            assertThat(get(context, 200, "values", Map.of("prefix", "/card/")).at("/settings/1"))
                .map(field -> field.asText())
                .containsExactly(pin, "String", "******", "******", "DEFAULT");
          });
    }
  }

  @Test
  void rejection_ofTheFirstSecret_isMasked() {
    SanitizingFunction function =
        data -> data.getKey().equals("pin") ? data.withSanitizedValue() : data;
    CHANGES
        .withPropertyValues(SHOW)
        .withBean(SanitizingFunction.class, () -> function)
        .run(context -> {
          long seen =
              open(context, "/card/").change(edit -> edit.put("bank", "a")).revision().value();
          Map<String, ?> change = Map.of("prefix", "/card/", "seen", seen, "put", "pin=47x1");

          assertThat(post(context, 409, "configurations/change", change).toString())
              .contains("rejects")
              .doesNotContain("47x1");
        });
  }
}
