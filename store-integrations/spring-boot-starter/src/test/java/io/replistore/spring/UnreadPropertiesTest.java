package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.config.ConfigView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;

class UnreadPropertiesTest {
  @ConfigurationProperties("shop")
  record Shop(
      int rate,
      boolean open,
      Duration maxWait,
      TimeUnit unit,
      List<String> hosts,
      Map<String, String> tags) {}

  @EnableConfigurationProperties(Shop.class)
  static class Application {}

  private static List<String> unreadAfterPuts(ApplicationContext context) {
    ReplicatedStore store = context.getBean(ReplicatedStore.class);
    Map.of(
            "rate",
            "7\n",
            "open",
            "true\r\n",
            "maxWait",
            "1s\n",
            "unit",
            "days\n",
            "hosts[0]",
            "a",
            "tags/x",
            "${shop.units}",
            "units",
            "b",
            "rtae",
            "8",
            "other",
            "9")
        .forEach((name, value) -> store.kv().put("/config/shop/" + name, value));
    context.getBean(LiveConfigurations.class).await(store.status().revision()).join();
    return store.coordination().admin().configurations(o -> o).items().get(0).unread();
  }

  @Test
  void liveView_reportsWhatIsNotBound_andIgnoresTrailingNewlines() {
    ReplistoreAutoConfigurationTest.MEMORY.run(context -> {
      ConfigView<Shop> view =
          context.getBean(LiveConfigurations.class).view("/config/shop/", Shop.class);
      assertThat(unreadAfterPuts(context)).containsExactly("other", "rtae", "units");
      assertThat(view.value())
          .extracting(Shop::rate, Shop::open, Shop::maxWait, Shop::unit)
          .containsExactly(7, true, Duration.ofSeconds(1), TimeUnit.DAYS);
    });
  }

  @Test
  void propertySource_reportsOnlyMisspellings() {
    ReplistoreAutoConfigurationTest.MEMORY
        .withUserConfiguration(Application.class)
        .withPropertyValues("replistore.config.prefix=/config/")
        .run(context -> assertThat(unreadAfterPuts(context)).containsExactly("shop/rtae"));
  }
}
