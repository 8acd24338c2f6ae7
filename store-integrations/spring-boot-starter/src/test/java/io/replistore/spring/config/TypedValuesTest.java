package io.replistore.spring.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.config.ConfigView;
import io.replistore.spring.LiveConfigurations;
import java.util.HashMap;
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

  /** Starts with a configuration of which no earlier version is known. */
  private void startWith(Map<String, Bytes> values) {
    stop();
    values.forEach((name, value) -> store.kv().put(Bytes.utf8("/new/shop/" + name), value));
    store.kv().compact(store.status().revision());
    context = application(store, Application.class).run("--replistore.config.prefix=/new/");
    view = context.getBean(LiveConfigurations.class).view("/new/shop/", Shop.class);
    assertThat(context.getBean(Shop.class)).isEqualTo(view.value());
    assertThat(store.status().alarms()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/%d", ".%d", "[%d]"})
  void listWithGaps_hasAllEntriesInOrder(String form) {
    Map<String, Bytes> values = new HashMap<>(Map.of("pages/404", Bytes.utf8("missing")));
    for (int i : List.of(1, 2, 10)) {
      values.put("blocked" + form.formatted(i), Bytes.utf8("host" + i));
      values.put("replicas" + form.formatted(i) + "/pool", Bytes.utf8("" + i));
    }
    startWith(values);
    assertThat(view.value().blocked()).containsExactly("host1", "host2", "host10");
    assertThat(view.value().replicas()).extracting(Db::pool).containsExactly(1, 2, 10);
    assertThat(view.value().pages()).containsOnlyKeys(404);

    store.kv().delete("/new/shop/blocked" + form.formatted(2));
    awaitApplied(context);
    assertThat(view.value().blocked()).containsExactly("host1", "host10");

    String key = "/new/shop/replicas" + form.formatted(10) + "/pool";
    store.kv().put(key, "many");
    awaitApplied(context);
    assertThat(view.rejected().orElseThrow().cause()).hasMessageContaining(key);
  }

  @Test
  void textThatIsNotUtf8_doesNotFailTheStart() {
    startWith(Map.of("name", Bytes.of("Müller".getBytes(ISO_8859_1))));
    assertThat(view.value().name()).isEqualTo("M\uFFFDller");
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
