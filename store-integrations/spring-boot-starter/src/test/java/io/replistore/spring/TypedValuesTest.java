package io.replistore.spring;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.config.ConfigView;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;

/** No stored value is silently misread, by the property source or by a live view. */
class TypedValuesTest extends StoredPropertiesFixture {
  record Db(int pool, String host) {}

  @ConfigurationProperties("shop")
  record Shop(
      String name, List<String> blocked, List<Db> replicas, Map<Integer, String> pages, Db db) {}

  @EnableConfigurationProperties(Shop.class)
  static class Application {}

  private ConfigurableApplicationContext context;
  private ConfigView<Shop> view;

  @BeforeEach
  void start() {
    context = application(store, Application.class).run();
    view = context.getBean(LiveConfigurations.class).view("/app/shop/", Shop.class);
  }

  @AfterEach
  void stop() {
    context.close();
  }

  private void assertBothReject(String reason) {
    awaitApplied(context);
    assertThat(status().rejection().orElseThrow()).contains(reason);
    assertThat(view.rejected().orElseThrow().cause()).hasMessageContaining(reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"blocked/N", "blocked.N", "blocked[N]", "replicas/N/host"})
  void listWithAGap_isRejected(String form) {
    for (String index : List.of("0", "1", "2")) {
      put(context, "shop/" + form.replace("N", index), "host");
    }
    put(context, "shop/pages/404", "a map may have gaps");
    assertThat(store.status().alarms()).isEmpty();

    store.kv().delete("/app/shop/" + form.replace("N", "1"));
    assertBothReject("has no index 1");
  }

  @Test
  void textThatIsNotUtf8_isRejectedIfItIsUsed() {
    Bytes latin = Bytes.of("Müller".getBytes(ISO_8859_1));
    store.kv().put(Bytes.utf8("/app/shop/unused"), latin);
    put(context, "shop/name", "\uFEFFMüller\r\n");
    assertThat(view.value().name()).isEqualTo("Müller");
    assertThat(store.status().alarms()).isEmpty();

    store.kv().put(Bytes.utf8("/app/shop/name"), latin);
    assertBothReject("\"/app/shop/name\" is not valid UTF-8");
  }

  @Test
  void wholeFile_isReportedUnlessABeanTakesIt() {
    view.close();
    put(context, "shop/name", "to: all\nfrom: us");
    put(context, "application.yml", "shop.name: corner");
    put(context, "data", "---\rshop:\r  name: corner\r");
    assertThat(status().unread()).containsExactly("application.yml", "data");
  }
}
