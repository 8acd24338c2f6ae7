package io.replistore.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.internal.SettingText;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import io.replistore.spring.LiveConfigurations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/** What {@code Admin.settings} reports for configuration beans and the property source. */
class StoredSettingsTest extends StoredPropertiesFixture {
  record Retry(@DefaultValue("3") int times) {}

  @ConfigurationProperties("shop")
  record Shop(
      @DefaultValue("100") int rate,
      boolean dryRun,
      String password,
      List<String> hosts,
      Map<String, Integer> limits,
      @DefaultValue Retry retry) {}

  @ConfigurationProperties("mail")
  public static class Mail {
    private Duration maxWait = Duration.ofSeconds(10);

    public void setMaxWait(Duration maxWait) {
      this.maxWait = maxWait;
    }
  }

  @EnableConfigurationProperties({Shop.class, Mail.class})
  static class Application {
    Application(
        @Value("${pool.size:4}") int size,
        @Value("${pool.maxIdle:1}") int idle,
        @Value("${beta:false}") boolean beta) {
      if (size < 1) {
        throw new IllegalArgumentException("too small");
      }
    }

    @Bean
    @ConditionalOnProperty({"beta", "pool.newCode"})
    Object betaFeature() {
      return new Object();
    }
  }

  /** Name, type, default, value in effect, state and related name. */
  private static List<String> settings(ReplicatedStore on, String prefix) {
    return on.coordination().admin().settings(prefix).stream()
        .map(one ->
            String.join(
                "|",
                one.name(),
                one.type(),
                one.defaultValue().map(Bytes::utf8).orElse("-"),
                one.effectiveValue().map(Bytes::utf8).orElse("-"),
                one.state() + one.related().map(name -> " " + name).orElse("")))
        .toList();
  }

  private List<String> settings(String prefix) {
    return settings(store, prefix);
  }

  private void putAll(String prefix, String... pairs) {
    for (String pair : pairs) {
      store.kv().put(prefix + pair.split("=")[0], pair.split("=")[1]);
    }
  }

  @Test
  void nothingStored_listsTheApplicationsProperties_withoutTextFromItsFiles() {
    try (var context =
        application(store, Application.class)
            .properties("shop.rate=50", "shop.password=hunter2")
            .run()) {
      assertThat(settings("/app/"))
          .containsExactly(
              "beta|boolean|false|false|DEFAULT",
              "mail.max-wait|Duration|10s|10s|DEFAULT",
              "pool.maxIdle|int|1|1|DEFAULT",
              "pool.size|int|4|4|DEFAULT",
              "shop.dry-run|boolean|false|false|DEFAULT",
              "shop.hosts|List|-|-|DEFAULT",
              "shop.limits|Map|-|-|DEFAULT",
              "shop.password|String|******|******|DEFAULT",
              "shop.rate|int|50|50|DEFAULT",
              "shop.retry.times|int|3|3|DEFAULT");
      assertThat(context.getEnvironment().getPropertySources())
          .noneMatch(source -> source.getName().contains("lookups"));

      putAll("/app/", "shop/rate=7", "shop/password=new", "pool/size=9");
      assertThat(settings("/app/"))
          .contains(
              "shop/rate|int|50|50|STALE",
              "shop/password|String|******|******|STALE",
              "pool/size|int|4|4|STALE");
    }
  }

  @Test
  void storedValue_isInEffectOnlyWithEvidence() {
    putAll(
        "/app/",
        "shop/rate=5",
        "shop.rate=6",
        "shop.dry-run =true",
        "shop/password=stored",
        "shop/hosts/0=a",
        "shop/hosts/4=b",
        "shop/limits/eu/west=2",
        "shop/retry/times=8",
        "shop/retry/tmies=9",
        "mail/max-wait=1s",
        "mail/maxWait=2s",
        "pool/max-idle=3",
        "pool/newCode=true",
        "beta=true",
        "logging.file.name=app.log",
        "spring.profiles.active=dev",
        "logging.level.com.example=DEBUG",
        "own.name=1",
        " own.name=2");
    try (var context =
        application(store, Application.class).run("--shop.retry.times=1", "--shop.password=x")) {
      assertThat(settings("/app/"))
          .contains(
              "shop/rate|int|100|5|IN_EFFECT",
              "shop.rate||-|-|OVERRIDDEN shop/rate",
              "shop.dry-run |boolean|-|true|IN_EFFECT",
              "shop/password|String|-|******|OVERRIDDEN",
              "shop/hosts/4|String|-|b|IN_EFFECT",
              "shop/limits/eu/west|Integer|-|2|IN_EFFECT",
              "shop/retry/times|int|3|1|OVERRIDDEN",
              "shop/retry/tmies||-|-|UNKNOWN shop/retry/times",
              "mail/max-wait|Duration|-|1s|IN_EFFECT",
              "mail/maxWait||-|-|OVERRIDDEN mail/max-wait",
              "pool/max-idle||-|-|UNKNOWN pool.maxIdle",
              "pool/newCode||-|-|READ_EARLY",
              "beta|boolean|false|true|READ_EARLY",
              "logging.file.name||-|-|READ_EARLY",
              "spring.profiles.active||-|-|READ_EARLY",
              "logging.level.com.example|LogLevel|-|DEBUG|IN_EFFECT",
              " own.name||-|-|OVERRIDDEN own.name");
      assertThat(context.getBean(Shop.class))
          .isEqualTo(new Shop(5, true, "x", List.of("a", "b"), Map.of("eu.west", 2), new Retry(1)));
      assertThat(context.getBean(Mail.class).maxWait).hasSeconds(1);
      assertThat(status().unread()).contains("shop.rate", "mail/maxWait", " own.name");

      putAll("/app/", "shop/rate=10", "mail/max-wait=soon");
      assertThat(settings("/app/"))
          .contains("shop/rate|int|100|5|STALE", "mail/max-wait|Duration|-|1s|PENDING");
    }
  }

  @ConfigurationProperties("legacy")
  public static class Legacy {
    static final AtomicInteger INSTANCES = new AtomicInteger();

    private String token = "from-a-variable";
    private int number = INSTANCES.incrementAndGet();
    private int size = 3;

    public void setToken(String token) {
      this.token = token;
    }

    public void setNumber(int number) {
      this.number = number;
    }

    public void setSize(int size) {
      this.size = size;
    }
  }

  @EnableConfigurationProperties(Legacy.class)
  static class LegacyApplication {}

  /**
   * With a manual clock, listeners run before a write returns. Otherwise a listener thread may
   * still bind an earlier change, and create an instance while the test counts them.
   */
  @Test
  void listing_createsNoInstance_andMasksTheTextOfFields() {
    try (ReplicatedStore manual = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      manual.kv().put("/app/legacy.size", "5");
      manual.kv().put("/live/size", "5");
      try (var context = application(manual, LegacyApplication.class).run()) {
        var view = context.getBean(LiveConfigurations.class).view("/live/", Legacy.class);
        int ofBean = context.getBean(Legacy.class).number;
        manual.kv().delete("/app/legacy.size");
        manual.kv().put("/live/size", "large");
        int ofView = view.value().number;
        int instances = Legacy.INSTANCES.get();

        assertThat(settings(manual, "/app/"))
            .containsExactly(
                "legacy.number|int|%d|%d|DEFAULT".formatted(ofBean, ofBean),
                "legacy.size|int|-|5|STALE",
                "legacy.token|String|******|******|DEFAULT");
        assertThat(settings(manual, "/live/"))
            .containsExactly(
                "number|int|%d|%d|DEFAULT".formatted(ofView, ofView),
                "size|int|-|5|PENDING",
                "token|String|******|******|DEFAULT");
        assertThat(Legacy.INSTANCES).hasValue(instances);
      }
    }
  }

  static class ProxiedAndLazy {
    @Bean
    Mail mail() {
      ProxyFactory proxies = new ProxyFactory(new Mail());
      proxies.setProxyTargetClass(true);
      return (Mail) proxies.getProxy();
    }

    @Bean
    @Lazy
    Legacy legacy() {
      return new Legacy();
    }
  }

  @Test
  void defaults_comeFromTheTargetOfAProxy_andNotFromALazyBean() {
    try (var context = application(store, ProxiedAndLazy.class).run()) {
      assertThat(settings("/app/"))
          .contains("mail.max-wait|Duration|10s|10s|DEFAULT", "legacy.size|int|-|-|DEFAULT");
      assertThat(context.getBeanFactory().containsSingleton("legacy")).isFalse();
    }
  }

  record Payouts(boolean enabled, int max) {}

  /** Spring converts a text with this constructor. */
  public record Host(String name) {}

  @ConfigurationProperties("bank")
  record Bank(Payouts payouts, Host host, Host backup) {}

  @EnableConfigurationProperties(Bank.class)
  static class Banking {}

  @Test
  void textForANestedClass_isInEffectOnlyIfItIsConverted() {
    putAll("/app/", "bank.payouts=false", "bank.host=a", "bank.host.name=b", "bank.backup.name=d");
    putAll("/live/", "payouts=false", "payouts.enabled=true");
    try (var context =
        application(store, Banking.class)
            .properties("bank.payouts.enabled=true", "bank.backup=c")
            .run()) {
      assertThat(context.getBean(Bank.class))
          .isEqualTo(new Bank(new Payouts(true, 0), new Host("a"), new Host("c")));
      assertThat(settings("/app/"))
          .containsExactly(
              "bank.backup|Host|******|******|DEFAULT",
              "bank.backup.name||-|-|UNKNOWN bank.backup",
              "bank.host|Host|-|a|IN_EFFECT",
              "bank.host.name||-|-|UNKNOWN bank.host",
              "bank.payouts||-|-|UNKNOWN bank.payouts.max",
              "bank.payouts.enabled|boolean|true|true|DEFAULT",
              "bank.payouts.max|int|0|0|DEFAULT");

      var view = context.getBean(LiveConfigurations.class).view("/live/", Bank.class);
      assertThat(view.value().payouts().enabled()).isTrue();
      assertThat(settings("/live/"))
          .contains("payouts||-|-|UNREAD payouts.max", "payouts.enabled|boolean|-|true|IN_EFFECT");
    }
  }

  static class Payments {
    @Bean
    @ConditionalOnProperty("pay.url")
    StringBuilder client(@Value("${pay.url}") String url) {
      return new StringBuilder(url);
    }

    @Bean
    @ConditionalOnExpression("${pay.audit:false}")
    Object audit() {
      return new Object();
    }
  }

  private List<String> warnings(String name) {
    return SettingText.warnings(
        store.coordination().admin(), Bytes.utf8("/app/"), List.of(name), one -> one);
  }

  @Test
  void propertyOfAConditionAndABean_showsWhatTheBeanHas() {
    putAll("/app/", "pay.url=new");
    try (var context = application(store, Payments.class).properties("pay.url=old").run()) {
      assertThat(context.getBean(StringBuilder.class)).hasToString("new");
      assertThat(settings("/app/")).contains("pay.url|String|******|new|READ_EARLY");
      assertThat(warnings("pay.url")).singleElement().asString().contains("beans have this value");
      assertThat(status().unread()).isEmpty();

      put(context, "pay.url", "newer");
      assertThat(settings("/app/")).contains("pay.url|String|******|new|STALE");
    }
    try (var context = application(store, Payments.class).properties("pay.url=newer").run()) {
      assertThat(context.getBean(StringBuilder.class)).hasToString("newer");
      assertThat(settings("/app/")).contains("pay.url|String|******|newer|IN_EFFECT");
    }
  }

  @Test
  void valueThatIsOnlyReadEarly_isUnreadInTheStatus() {
    putAll("/app/", "logging.file.name=app.log", "spring.main.banner-mode=off");
    try (var context = application(store, Payments.class).run("--pay.url=false")) {
      assertThat(status().unread()).containsExactly("logging.file.name");

      put(context, "pay.url", "overridden");
      put(context, "pay.audit", "true");
      assertThat(status().unread()).containsExactly("logging.file.name", "pay.audit");
      assertThat(settings("/app/")).contains("pay.audit|String|false|-|READ_EARLY");
      assertThat(health(context).status()).isEqualTo("UP");
      assertThat(store.status().alarms()).isEmpty();

      store.kv().delete("/app/pay.audit");
      assertThat(warnings("pay.audit")).isEmpty();
      assertThat(status().unread()).containsExactly("logging.file.name");
    }
  }

  @Test
  void listOfAnotherSource_overridesAllStoredElements() {
    putAll("/app/", "shop/hosts/0=a", "shop/hosts/1=b");
    try (var context = application(store, Application.class).run("--shop.hosts[0]=x")) {
      assertThat(context.getBean(Shop.class).hosts()).containsExactly("x");
      assertThat(settings("/app/")).contains("shop/hosts/1|String|-|-|OVERRIDDEN");
    }
  }

  @Test
  void deletedElement_thatABeanStillHas_isListed() {
    putAll("/app/", "shop/hosts/0=a");
    try (var context = application(store, Application.class).run()) {
      store.kv().delete("/app/shop/hosts/0");
      assertThat(settings("/app/"))
          .contains("shop.hosts|List|-|-|STALE", "shop.hosts.0||-|a|STALE");
    }
  }

  @Test
  void valueThatFailsTheStart_hasFallenBack() {
    putAll("/app/", "pool/size=2");
    application(store, Application.class).run().close();
    putAll("/app/", "pool/size=0");
    assertThatThrownBy(() -> application(store, Application.class).run())
        .isInstanceOf(BeanCreationException.class);
    try (var context = application(store, Application.class).run()) {
      assertThat(settings("/app/")).contains("pool/size|int|4|2|FALLBACK");
    }
  }

  @Test
  void configurationBean_knowsWhatIsUnread() {
    try (var context = application(store).run()) {
      var view = context.getBean(LiveConfigurations.class).view("/live/", Shop.class);
      putAll("/live/", "dry-run=true", "dryRun=false", "rtae=1", "retry.times=4", "retry/times=5");

      assertThat(settings("/live/"))
          .containsExactly(
              "dry-run|boolean|-|true|IN_EFFECT",
              "dryRun||-|-|OVERRIDDEN dry-run",
              "hosts|List|-|-|DEFAULT",
              "limits|Map|-|-|DEFAULT",
              "password|String|-|-|DEFAULT",
              "rate|int|100|100|DEFAULT",
              "retry.times||-|-|OVERRIDDEN retry/times",
              "retry/times|int|3|5|IN_EFFECT",
              "rtae||-|-|UNREAD rate");
      assertThat(view.value()).isEqualTo(new Shop(100, true, null, null, null, new Retry(5)));
    }
  }
}
