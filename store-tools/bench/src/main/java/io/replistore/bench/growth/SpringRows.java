package io.replistore.bench.growth;

import static io.replistore.bench.growth.Row.expect;
import static io.replistore.bench.growth.Row.one;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.config.ConfigView;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.spring.LiveConfigurations;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;

/** The rows of stored properties. A change binds all tenants again, so these are its result. */
final class SpringRows {
  private SpringRows() {}

  @EnableAutoConfiguration
  @EnableConfigurationProperties(Shop.class)
  record Application() {}

  @ConfigurationProperties("shop")
  record Shop(Integer rate, Map<String, Tenant> tenants) {}

  record Tenant(String plan, List<String> hosts) {}

  static void properties(Site s) {
    declare(s, "texts", "plan", "");
    declare(s, "lists", "hosts/0", "Spring Boot's binder searches all names for each list");
  }

  private static void declare(Site s, String kind, String field, String bindingExcuse) {
    ConfigurableApplicationContext context =
        s.closing(
            SpringApplication.run(
                Application.class,
                "--replistore.mode=memory",
                "--replistore.config.prefix=/app/",
                "--spring.main.banner-mode=off",
                "--logging.level.root=error"));
    ReplicatedStore store = context.getBean(ReplicatedStore.class);
    s.deployment.countRequests(store);
    LiveConfigurations live = context.getBean(LiveConfigurations.class);
    for (String prefix : List.of("/app/shop/", "/live/")) {
      Stream<Op> puts =
          IntStream.range(0, s.size)
              .mapToObj(i -> Op.put(prefix + "tenants/t" + i + "/" + field, "a"));
      // In one revision, which is validated once.
      Stream<Op> groups =
          puts.gather(Gatherers.windowFixed(50))
              .map(group -> Op.nested(TxnRequest.when().then(group)));
      live.await(Keys.write(store, groups)).join();
    }
    ConfigView<Shop> view = s.closing(live.view("/live/", Shop.class));
    String name = "shop.tenants.t0." + field.replace("/0", "[0]");
    s.row(
        "get a property beside " + kind,
        () -> one("a".equals(context.getEnvironment().getProperty(name))));
    s.growing(
        "change a property beside " + kind,
        "a change is validated by binding the whole properties class",
        () -> {
          String rate = "" + s.next();
          live.await(store.kv().put("/app/shop/rate", rate).revision()).get();
          return one(rate.equals(context.getEnvironment().getProperty("shop.rate")));
        });
    s.growing(
        "change a live view of " + kind,
        bindingExcuse,
        () ->
            expect(
                s.size,
                view.change(edit -> edit.put("rate", "" + s.next())).value().tenants().size()));
  }
}
