package io.replistore.spring.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.Alarm;
import java.io.IOException;
import java.net.ConnectException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;

/**
 * Mixes good changes, typos, outages and restarts. A started instance may differ from the store
 * only in properties that its alarm names, and only in those of a bean that has failed. {@code
 * -Dreplistore.seed} and {@code -Dreplistore.seeds} select other seeds.
 */
class FallbackSeedsTest extends StoredPropertiesFixture {
  private static final int STEPS = 20;
  private static final int STARTS_MAX = 30;
  private static final String TYPO = "?";

  /** A name begins with that of its bean. */
  private static final List<String> FALLIBLE =
      List.of("pool.min", "pool.max", "report.format", "database.schema", "database.user");

  private static final String PASSWORD = "database.password";
  private static final String SWITCH = "payouts.enabled";

  /** What the application depends on, and what has failed in it. */
  static final class World {
    String password = "0";
    boolean isDatabaseDown;
    final Set<String> failedBeans = new TreeSet<>();

    void reject(String bean, boolean isWrong, String message) {
      if (isWrong) {
        failedBeans.add(bean);
        throw new IllegalArgumentException(message);
      }
    }
  }

  static class Application {
    @Bean
    Object pool(
        World world, @Value("${pool.min:0}") String min, @Value("${pool.max:0}") String max) {
      world.reject("pool", min.startsWith(TYPO) || max.startsWith(TYPO), "bad size");
      return min + max;
    }

    @Bean
    Object report(World world, @Value("${report.format:0}") String format) {
      world.reject("report", format.startsWith(TYPO), "'report.format' is unknown");
      return format;
    }

    @Bean
    Object database(
        World world,
        @Value("${database.schema:0}") String schema,
        @Value("${database.user:0}") String user,
        @Value("${database.password:0}") String password)
        throws IOException, SQLException {
      if (world.isDatabaseDown) {
        throw new ConnectException();
      } else if (!password.equals(world.password)) {
        throw new SQLException();
      }
      world.reject("database", schema.startsWith(TYPO) || user.startsWith(TYPO), "no such name");
      return schema;
    }

    @Bean
    Object payouts(@Value("${payouts.enabled:0}") String enabled) {
      return enabled;
    }
  }

  private final World world = new World();
  private final Map<String, String> stored = new TreeMap<>();
  private final List<String> trace = new ArrayList<>();
  private ConfigurableApplicationContext context;

  static LongStream seeds() {
    long first = Long.getLong("replistore.seed", 1);
    return LongStream.range(first, first + Integer.getInteger("replistore.seeds", 2));
  }

  @AfterEach
  void stop() {
    context.close();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void startedInstance_differsFromTheStoreOnlyInNamedSuspects(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    context = start();
    for (int step = 1; step <= STEPS; step++) {
      String name = FALLIBLE.get(random.nextInt(FALLIBLE.size()));
      switch (random.nextInt(9)) {
        case 0, 1 -> change(name, "" + step);
        case 2, 3 -> change(name, TYPO + step);
        case 4 -> change(SWITCH, "" + step);
        case 5 -> {
          world.password = "" + step;
          change(PASSWORD, world.password);
        }
        case 6 -> restart(1 + random.nextInt(2));
        default -> restart(0);
      }
      check();
    }
  }

  private void change(String name, String value) {
    trace.add(name + "=" + value);
    stored.put(name, value);
    put(context, name, value);
  }

  private ConfigurableApplicationContext start() {
    return application(store, Application.class)
        .properties("logging.level.root=off")
        .initializers((GenericApplicationContext own) -> own.registerBean(World.class, () -> world))
        .run();
  }

  private void restart(int startsInOutage) {
    context.close();
    if (!String.join("", stored.values()).contains(TYPO)) {
      world.failedBeans.clear();
    }
    for (int attempt = 0; ; attempt++) {
      assertThat(attempt).as("failed starts after %s", trace).isLessThan(STARTS_MAX);
      world.isDatabaseDown = attempt < startsInOutage;
      try {
        context = start();
        trace.add("started");
        return;
      } catch (BeanCreationException e) {
        trace.add(e.getBeanName() + " failed");
      }
    }
  }

  private void check() {
    String alarm = status().rejection().orElse("");
    stored.forEach((name, value) -> {
      if (!value.equals(context.getEnvironment().getProperty(name))) {
        assertThat(alarm).as("the alarm after %s", trace).contains(name);
        assertThat(world.failedBeans)
            .as("the beans that have failed, as %s differs after %s", name, trace)
            .contains(name.substring(0, name.indexOf('.')));
      }
    });
    assertThat(store.status().alarms().contains(Alarm.CONFIG_REJECTED)).isEqualTo(!alarm.isEmpty());
  }
}
