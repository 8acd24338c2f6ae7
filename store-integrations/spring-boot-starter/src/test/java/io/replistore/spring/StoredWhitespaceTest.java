package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.config.ConfigView;
import io.replistore.api.internal.SettingText;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ApplicationContext;

class StoredWhitespaceTest extends StoredPropertiesFixture {
  static class Shop {
    @Value("${scheme}")
    String scheme;

    @Value("${rate}")
    int rate;
  }

  record Header(String scheme, int rate) {}

  @BeforeEach
  void storeValues() {
    for (String prefix : List.of("/app/", "/live/")) {
      store.kv().put(prefix + "scheme", "Bearer ");
      store.kv().put(prefix + "rate", "5\n");
    }
  }

  private void assertReceives(ApplicationContext context, String scheme, String state) {
    try (ConfigView<Header> view =
        context.getBean(LiveConfigurations.class).view("/live/", Header.class)) {
      assertThat(view.value()).isEqualTo(new Header(scheme, 5));
      assertThat(context.getBean(Shop.class).scheme).isEqualTo(scheme);
      for (String prefix : List.of("/app/", "/live/")) {
        assertThat(store.coordination().admin().settings(prefix))
            .extracting(one -> one.name() + " " + one.state())
            .containsExactlyInAnyOrder("scheme " + state, "rate IN_EFFECT");
      }
    }
  }

  private List<String> warnings() {
    return SettingText.warnings(
        store.coordination().admin(), Bytes.utf8("/app/"), List.of("scheme", "rate"), one -> one);
  }

  @Test
  void byDefault_textIsTrimmed_whichTheListAndAChangeShow() {
    try (var context = application(store, Shop.class).run()) {
      assertReceives(context, "Bearer", "TRIMMED");
      assertThat(warnings())
          .singleElement()
          .asString()
          .contains("scheme", "replistore.config.keeps-whitespace")
          .doesNotContain("Bearer");
      assertThat(store.status().alarms()).isEmpty();
    }
  }

  @Test
  void withTheProperty_textIsKept() {
    try (var context =
        application(store, Shop.class).run("--replistore.config.keeps-whitespace=true")) {
      assertReceives(context, "Bearer ", "IN_EFFECT");
      assertThat(warnings()).isEmpty();

      put(context, "scheme", "\t");
      assertThat(context.getEnvironment().getProperty("scheme")).isEqualTo("\t");
    }
  }
}
