package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.config.ConfigView;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.InMemoryStore;
import io.replistore.micrometer.ReplistoreMetrics;
import io.replistore.spring.internal.actuator.StoreHealth;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.convert.converter.Converter;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.Validated;

/** Live configurations are bound like {@code ConfigurationProperties}. */
class LiveBindingTest {
  private static final ApplicationContextRunner MEMORY = ReplistoreAutoConfigurationTest.MEMORY;

  record Money(int cents) {}

  record Db(@DefaultValue("1") int pool) {}

  @Validated
  record Settings(
      @DefaultValue("100") @Min(1) int maxRate,
      @DefaultValue Db db,
      @DefaultValue("none") String url,
      @DefaultValue("0") Money fee,
      @DefaultValue List<String> hosts,
      @DefaultValue Map<String, Integer> paths) {}

  @Validated
  record Required(@NotNull String name) {}

  record Range(@DefaultValue("0") int from, @DefaultValue("9") int to) implements Validator {
    @Override
    public boolean supports(Class<?> type) {
      return type == Range.class;
    }

    @Override
    public void validate(Object target, Errors errors) {
      if (from > to) {
        errors.reject("order", "from must not exceed to");
      }
    }
  }

  @ConfigurationPropertiesBinding
  static class MoneyConverter implements Converter<String, Money> {
    @Override
    public Money convert(String text) {
      return new Money(Integer.parseInt(text.replace(".", "")));
    }
  }

  private final ReplicatedStore store = InMemoryStore.create();
  private final ApplicationContextRunner runner =
      MEMORY
          .withBean(ReplicatedStore.class, () -> store)
          .withBean(MoneyConverter.class)
          .withPropertyValues("region=eu");

  @AfterEach
  void close() {
    store.close();
  }

  private static <T> ConfigView<T> view(ApplicationContext context, Class<T> type) {
    return context.getBean(LiveConfigurations.class).view("/s/", type);
  }

  private void put(ApplicationContext context, String name, String value) {
    Revision revision = store.kv().put("/s/" + name, value).revision();
    context.getBean(LiveConfigurations.class).await(revision).join();
  }

  private static Throwable rejection(ConfigView<?> view) {
    return view.rejected().orElseThrow().cause();
  }

  @Test
  void binding_usesConvertersPlaceholdersAndSlashes() {
    runner.run(context -> {
      ConfigView<Settings> view = view(context, Settings.class);
      view(context, Settings.class).close();
      put(context, "db/pool", "7");
      put(context, "url", "${region}.example\n");
      put(context, "fee", "1.50");
      put(context, "hosts/0", "a");
      put(context, "paths[/api/v1]", "3");

      assertThat(view.value())
          .isEqualTo(
              new Settings(
                  100,
                  new Db(7),
                  "eu.example",
                  new Money(150),
                  List.of("a"),
                  Map.of("/api/v1", 3)));
    });
  }

  @Test
  void error_namesTheKeyAndTheReason_butNotTheValue() {
    runner.run(context -> {
      ConfigView<Settings> view = view(context, Settings.class);
      put(context, "max-rate", "-5");
      assertThat(rejection(view))
          .hasMessageContainingAll("\"/s/max-rate\"", " 1")
          .hasMessageNotContaining("-5");
      assertThat(view.value().maxRate()).isEqualTo(100);

      put(context, "db/pool", "7,5");
      assertThat(rejection(view))
          .hasMessageContainingAll("\"/s/db/pool\"", "cannot bind to int")
          .hasMessageNotContaining("7,5");
      assertThatThrownBy(() -> view.change(edit -> edit.delete("db/pool")))
          .isInstanceOf(ConfigRejectedException.class)
          .hasMessageContaining("/s/max-rate");
    });
  }

  @Test
  void typeThatIsAValidator_validatesItself() {
    runner.run(context -> {
      ConfigView<Range> view = view(context, Range.class);
      put(context, "from", "10");

      assertThat(rejection(view)).hasMessageContainingAll("/s/", "from must not exceed to");
    });
  }

  @Test
  void rejection_showsInHealthAndAsAMetric_andTheMemberStaysReady() {
    runner.run(context -> {
      SimpleMeterRegistry meters = new SimpleMeterRegistry();
      context.getBean(ReplistoreMetrics.class).bindTo(meters);
      view(context, Settings.class);
      put(context, "max-rate", "0");

      assertThat(StoreHealth.overall(store).details())
          .containsEntry("rejectedConfigurations", List.of("/s/"));
      assertThat(StoreHealth.readiness(store).status()).isEqualTo("UP");
      await()
          .until(() ->
              meters.get("replistore.alarm").tag("alarm", "config_rejected").gauge().value() == 1);
    });
  }

  @Test
  void open_nothingValidIsKnown_fails() {
    store.kv().put("/s/max-rate", "0");
    runner.run(context ->
        assertThatThrownBy(() -> view(context, Settings.class))
            .hasMessageContainingAll("/s/max-rate", "replistore.config.fail-fast=false"));
  }

  @Test
  void open_withoutFailFast_failsOnlyReads() {
    store.kv().put("/s/max-rate", "0");
    runner
        .withPropertyValues("replistore.config.fail-fast=false")
        .run(context ->
            assertThatThrownBy(view(context, Settings.class)::value)
                .isInstanceOf(UnavailableException.class));
  }

  @Test
  void open_requiredValueNotStoredYet_succeedsSoThatItCanBePut() {
    runner.run(context -> {
      ConfigView<Required> view = view(context, Required.class);
      assertThatThrownBy(view::value).hasMessageContainingAll("no values", "name");

      put(context, "name", "a");
      assertThat(view.value().name()).isEqualTo("a");
    });
  }

  @Test
  void outsideAContext_bindsWithTheDefaultConverters() {
    store.kv().put("/s/pool", "7");

    assertThat(new LiveConfigurations(store.coordination()).view("/s/", Db.class).value())
        .isEqualTo(new Db(7));
  }
}
