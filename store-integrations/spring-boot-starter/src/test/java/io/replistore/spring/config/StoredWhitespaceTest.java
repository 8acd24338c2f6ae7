package io.replistore.spring.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.admin.ConfigSetting;
import io.replistore.spring.LiveConfigurations;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Period;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.util.unit.DataSize;

class StoredWhitespaceTest extends StoredPropertiesFixture {
  @ConfigurationProperties("shop")
  record Shop(
      String scheme,
      int rate,
      boolean on,
      DayOfWeek day,
      DataSize size,
      Duration timeout,
      @DurationUnit(ChronoUnit.SECONDS) Duration pause,
      Period term) {}

  @EnableConfigurationProperties(Shop.class)
  static class Injected {
    @Value("${shop.scheme}")
    String scheme;

    @Value("${shop.timeout}")
    Duration timeout;
  }

  @Test
  void text_losesOnlyTheFinalLineBreakOfASingleLine() {
    try (var context = application(store).run()) {
      for (String kept : List.of("Bearer ", " a", "\t", "a\nb\n", "a\n\n", "\na", "$1\\")) {
        put(context, "text", kept);
        assertThat(context.getEnvironment().getProperty("text")).isEqualTo(kept);
      }
      for (String echoed : List.of("s3cret \n", "s3cret \r\n", "\uFEFFs3cret \n")) {
        put(context, "password", echoed);
        assertThat(context.getEnvironment().getProperty("password")).isEqualTo("s3cret ");
      }
    }
  }

  @Test
  void convertedValues_mayHaveBlanks() {
    Map.of(
            "scheme", "Bearer",
            "rate", " 5",
            "on", " true",
            "day", " monday",
            "size", " 2KB",
            "timeout", " 5s",
            "pause", " 7",
            "term", " 3d")
        .forEach((name, value) -> store.kv().put("/app/shop/" + name, value + " \n"));
    Shop expected =
        new Shop(
            "Bearer ",
            5,
            true,
            DayOfWeek.MONDAY,
            DataSize.ofKilobytes(2),
            Duration.ofSeconds(5),
            Duration.ofSeconds(7),
            Period.ofDays(3));

    try (var context = application(store, Injected.class).run()) {
      assertThat(context.getBean(Shop.class)).isEqualTo(expected);
      assertThat(context.getBean(Injected.class).scheme).isEqualTo("Bearer ");
      assertThat(context.getBean(Injected.class).timeout).hasSeconds(5);
      assertThat(store.coordination().admin().settings("/app/shop/"))
          .extracting(ConfigSetting::state)
          .containsOnly(ConfigSetting.State.IN_EFFECT);
      for (LiveConfigurations live :
          List.of(
              context.getBean(LiveConfigurations.class),
              new LiveConfigurations(store.coordination()))) {
        assertThat(live.view("/app/shop/", Shop.class).value()).isEqualTo(expected);
      }
    }
  }
}
