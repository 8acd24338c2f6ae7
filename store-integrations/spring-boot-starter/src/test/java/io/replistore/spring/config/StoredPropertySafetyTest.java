package io.replistore.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.config.ConfigView;
import io.replistore.core.InMemoryStore;
import io.replistore.spring.LiveConfigurations;
import io.replistore.spring.ReplistoreAutoConfigurationTest;
import io.replistore.spring.internal.actuator.ApplicationState;
import io.replistore.spring.internal.jobs.Jobs;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.MapPropertySource;
import org.springframework.validation.annotation.Validated;

/** A stored property neither stops the next start nor appears in an error. */
class StoredPropertySafetyTest {
  @Validated
  @ConfigurationProperties("shop")
  record Shop(
      @NotBlank String url,
      @DefaultValue("100") int rate,
      @Size(min = 20, message = "is too short") String password,
      List<Integer> ports) {
    Shop {
      if (url != null && url.startsWith("ftp:")) {
        throw new IllegalArgumentException("unsupported: " + url.substring(4));
      }
    }
  }

  @EnableConfigurationProperties(Shop.class)
  static class Application {}

  @Validated
  @ConfigurationProperties("preset")
  public static class Preset {
    @NotBlank private String name;
    private int size;

    public void setName(String name) {
      this.name = name;
    }

    public void setSize(int size) {
      this.size = size;
    }
  }

  /** Like a library's class: only its factory can create it and its nested options. */
  public static class Client {
    private final Preset options;
    private int port;

    Client(Preset options) {
      this.options = options;
    }

    public Preset getOptions() {
      return options;
    }

    public void setPort(int port) {
      this.port = port;
    }
  }

  public static class Account {
    @Size(max = 3)
    private String code;

    public void setCode(String code) {
      this.code = code;
    }
  }

  @EnableConfigurationProperties
  static class Factories {
    @Bean
    @ConfigurationProperties("client")
    Client client() {
      Preset options = new Preset();
      options.setName("from the factory");
      return new Client(options);
    }

    @Bean
    @Validated
    @ConfigurationProperties("account")
    Account account() {
      return new Account();
    }
  }

  @EnableConfigurationProperties
  @ConfigurationProperties("proxy")
  public static class Proxy {
    private List<Integer> ports;

    public void setPorts(List<Integer> ports) {
      this.ports = ports;
    }
  }

  static class Pool {
    final int size;

    @Value("${pool.name}")
    String name;

    Pool(@Value("${pool.max-size:1}") int size) {
      this.size = size;
    }
  }

  record Rate(int rate) implements IntSupplier {
    Rate {
      if (rate < 1) {
        throw new IllegalArgumentException("rate must be positive");
      }
    }

    @Override
    public int getAsInt() {
      return rate;
    }
  }

  private final ReplicatedStore store = InMemoryStore.create();
  private final ApplicationContextRunner plain =
      ReplistoreAutoConfigurationTest.MEMORY
          .withBean(ReplicatedStore.class, () -> store, bean -> bean.setDestroyMethodName(""))
          .withPropertyValues("replistore.config.prefix=/app/", "db.secret=never-stored");
  private final ApplicationContextRunner shop = plain.withUserConfiguration(Application.class);

  @AfterEach
  void close() {
    store.close();
  }

  private void put(ApplicationContext context, String key, String value) {
    applied(context, store.kv().put(key, value).revision());
  }

  private void delete(ApplicationContext context, String key) {
    applied(context, store.kv().delete(key).revision());
  }

  private static void applied(ApplicationContext context, Revision revision) {
    context.getBean(LiveConfigurations.class).await(revision).join();
  }

  /** All rejections, as they would be logged with their causes. */
  private String rejections() {
    StringWriter text = new StringWriter();
    store
        .monitoring()
        .rejectedConfigurations()
        .values()
        .forEach(rejection -> rejection.cause().printStackTrace(new PrintWriter(text)));
    return text.toString();
  }

  private static <T> ConfigView<T> view(ApplicationContext context, Class<T> type) {
    return context.getBean(LiveConfigurations.class).view("/live/", type);
  }

  @Test
  void restart_invalidValueBesideARequiredOne_usesTheLastValidValues() {
    store.kv().put("/app/shop/url", "stored");
    shop.run(context -> put(context, "/app/shop/rate", "1O0"));
    shop.run(context -> {
      assertThat(context.getBean(Shop.class).rate()).isEqualTo(100);
      assertThat(rejections()).contains("/app/shop/rate");
    });
  }

  @Test
  void restart_onlyKeyIsRequiredAndWasDeleted_usesItUntilItIsReplaced() {
    store.kv().put("/app/shop/url", "stored");
    shop.run(context -> delete(context, "/app/shop/url"));
    shop.run(context -> {
      assertThat(context.getBean(Shop.class).url()).isEqualTo("stored");
      assertThat(rejections()).contains("shop.url");
      put(context, "/app/shop/url", "new");
      assertThat(rejections()).isEmpty();
    });
  }

  @Test
  void restart_keyForThePlaceholderOfAPlainClassWasDeleted_usesItsLastValue() {
    ApplicationContextRunner runner =
        plain.withBean(Proxy.class).withPropertyValues("proxy.ports=${ports}");
    store.kv().put("/app/ports", "80,443");
    runner.run(context -> delete(context, "/app/ports"));
    runner.run(context -> {
      assertThat(context.getBean(Proxy.class).ports).containsExactly(80, 443);
      assertThat(rejections()).contains("proxy.ports");
    });
  }

  @Test
  void restart_invalidValueThroughAPlaceholder_usesTheLastValidValues() {
    Map<String, Object> file = Map.of("shop.url", "file", "shop.rate", "${rate:5}");
    ApplicationContextRunner runner =
        shop.withInitializer(context ->
            context
                .getEnvironment()
                .getPropertySources()
                .addLast(new MapPropertySource("file", file)));
    runner.run(context -> put(context, "/app/rate", "1O0"));
    runner.run(context -> {
      assertThat(context.getBean(Shop.class).rate()).isEqualTo(5);
      assertThat(rejections()).contains("shop.rate");
    });
  }

  @Test
  void restart_injectedValueIsInvalidOrDeleted_usesTheLastValidValues() {
    store.kv().put("/app/pool/name", "main");
    ApplicationContextRunner runner = plain.withBean(Pool.class);
    runner.run(context -> {
      put(context, "/app/pool/maxSize", "many");
      assertThat(rejections()).contains("${pool.max-size:1}", "to int");
      put(context, "/app/pool/maxSize", "7");
      delete(context, "/app/pool/name");
    });
    runner.run(context -> {
      assertThat(context.getBean(Pool.class).name).isEqualTo("main");
      assertThat(rejections()).contains("${pool.name}");
    });
  }

  @Test
  void classThatOnlyItsFactoryCompletes_starts_andAllClassesAreStillChecked() {
    store.kv().put("/app/shop/url", "stored");
    store.kv().put("/app/preset/size", "3");
    ApplicationContextRunner runner =
        shop.withBean(
            Preset.class,
            () -> {
              Preset preset = new Preset();
              preset.setName("from the factory");
              return preset;
            });
    runner.run(context -> {
      assertThat(rejections()).isEmpty();
      put(context, "/app/preset/size", "many");
      delete(context, "/app/shop/url");
      assertThat(rejections()).contains("/app/preset/size", "shop.url");
    });
    runner.run(context -> {
      assertThat(context.getBean(Preset.class).size).isEqualTo(3);
      assertThat(context.getBean(Shop.class).url()).isEqualTo("stored");
    });
  }

  @ParameterizedTest
  @CsvSource({"client/port", "client/options/size", "account/code"})
  void restart_invalidValueForABeanMethod_usesTheLastValidValues(String name) {
    store.kv().put("/app/client/port", "80");
    store.kv().put("/app/client/options/size", "3");
    store.kv().put("/app/account/code", "abc");
    ApplicationContextRunner runner = plain.withUserConfiguration(Factories.class);
    runner.run(context -> {
      assertThat(rejections()).isEmpty();
      put(context, "/app/" + name, "hunter2");
    });
    runner.run(context -> {
      assertThat(context.getBean(Client.class).port).isEqualTo(80);
      assertThat(context.getBean(Client.class).options.size).isEqualTo(3);
      assertThat(context.getBean(Account.class).code).isEqualTo("abc");
      assertThat(rejections()).contains("/app/" + name).doesNotContain("hunter2");
    });
  }

  @Test
  void restart_onlyKeyOfALiveBeanWasDeleted_usesItsLastValue() {
    store.kv().put("/live/rate", "7");
    plain.run(context -> {
      context.getBean(LiveConfigurations.class).bean("/live/", IntSupplier.class, Rate.class);
      delete(context, "/live/rate");
      assertThat(
              new LiveConfigurations(store.coordination())
                  .bean("/live/", IntSupplier.class, Rate.class)
                  .getAsInt())
          .isEqualTo(7);
    });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "password | tiny-pw-4711       | tiny-pw      | value: is too short",
        "rate     | ${db.secret}       | never-stored | cannot bind to int",
        "rate     | two words          | words        | cannot bind to int",
        "ports    | 1,hunter2          | hunter2      | cannot bind to List",
        "url      | ftp:${db.secret}   | never-stored | unsupported: ******"
      })
  void rejection_containsNoValue(String name, String value, String secret, String reason) {
    store.kv().put("/app/shop/url", "stored");
    store.kv().put("/live/url", "stored");
    shop.run(context -> {
      ConfigView<Shop> view = view(context, Shop.class);
      put(context, "/app/shop/" + name, value);
      put(context, "/live/" + name, value);

      assertThat(view.rejected().orElseThrow().cause()).hasMessageContaining(reason);
      assertThat(rejections()).contains("/app/", "/live/").doesNotContain(secret);
    });
  }

  @Test
  void endpoint_reasonOfAnyReader_isOneBoundedLine() {
    String text = "1\nERROR forged" + "x".repeat(100_000); // A stored value would be masked.
    store.coordination().config("/raw/", values -> Integer.parseInt(text));

    ReplistoreAutoConfigurationTest.MEMORY.run(context ->
        assertThat(new ApplicationState(store, context.getBean(Jobs.class)).describe().toString())
            .contains("ERROR forged")
            .doesNotContain("\n")
            .hasSizeLessThan(2_000));
  }

  @Test
  void liveView_followsTheStoredPropertyThatItsPlaceholderNames() {
    store.kv().put("/app/limit", "7");
    store.kv().put("/live/rate", "1");
    store.kv().put("/live/rate", "${limit}");
    plain.run(context -> {
      ConfigView<Rate> view = view(context, Rate.class);
      List<Integer> notified = new CopyOnWriteArrayList<>();
      view.addListener(now -> notified.add(now.value().rate()));
      put(context, "/app/limit", "8");
      assertThat(view.value().rate()).isEqualTo(8);
      await().until(() -> notified.equals(List.of(8)));

      put(context, "/app/limit", "many");
      assertThat(view.value().rate()).isEqualTo(8);
      assertThat(view.rejected()).isPresent();

      put(context, "/app/limit", "9");
      assertThat(view.value().rate()).isEqualTo(9);
      assertThat(view.rejected()).isEmpty();
    });
  }

  @Test
  void liveView_placeholderNamesAnInvalidStoredProperty_opensSoThatItCanBeCorrected() {
    store.kv().put("/app/limit", "many");
    store.kv().put("/live/rate", "${limit}");
    plain.run(context -> {
      ConfigView<Rate> view = view(context, Rate.class);
      assertThat(rejections()).contains("/live/rate");

      put(context, "/app/limit", "9");
      assertThat(view.value().rate()).isEqualTo(9);
    });
  }
}
