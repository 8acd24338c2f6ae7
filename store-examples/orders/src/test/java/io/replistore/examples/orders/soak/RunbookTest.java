package io.replistore.examples.orders.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.coordination.HeldLock;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import io.replistore.examples.orders.OrderService;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;

/** Follows the on-call page through the filter chain, with the soak's users and a manual clock. */
@Tag("sockets")
class RunbookTest {
  private final ManualTicker clock = startingNow();
  private final ReplicatedStore store =
      InMemoryStore.create(
          o -> o.ticker(clock).limits(StoreLimits.builder().quotaBytes(1 << 20).build()));

  @TempDir Path directory;
  private String service;

  private static ManualTicker startingNow() {
    ManualTicker clock = new ManualTicker();
    clock.advance(Duration.ofSeconds(Instant.now().getEpochSecond()));
    return clock;
  }

  @Test
  void eachIncident_isListed_andRepairedByAnOperator() {
    try (store) {
      try (ConfigurableApplicationContext beforeOutage = start("none")) {
        clock.advance(Duration.ofSeconds(40));
      }
      clock.advance(Duration.ofMinutes(6)); // A shorter outage counts as a deployment.
      try (ConfigurableApplicationContext context = start("servlet")) {
        service = "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port");
        access();
        malformedChange();
        missedRuns();
        stuckLock();
        harmfulFlagAndDeadLetter();
        invalidFlag();
        fillingQuota();
      }
    }
  }

  private ConfigurableApplicationContext start(String web) {
    List<String> options = new ArrayList<>(Http.PASSWORDS);
    options.addAll(
        List.of(
            "--replistore.mode=memory",
            "--replistore.job-clock=manual",
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--spring.main.web-application-type=" + web,
            "--spring.main.banner-mode=off",
            "--logging.level.root=error",
            "--orders.ledger=" + directory.resolve("ledger")));
    SpringApplication application = new SpringApplication(OrderService.class);
    // Spring does not close a registered singleton, so the store outlives the outage.
    application.addInitializers(
        context -> context.getBeanFactory().registerSingleton("store", store));
    return application.run(options.toArray(String[]::new));
  }

  private void access() {
    assertThat(status(Http.PLAIN, "GET", "health/liveness")).isEqualTo(200);
    assertThat(status(Http.PLAIN, "GET", "health/readiness")).isEqualTo(200);
    for (String path : List.of("prometheus", "replistore", "replistore/locks")) {
      assertThat(status(Http.PLAIN, "GET", path)).isEqualTo(401);
      assertThat(status(Http.PLAIN.as("viewer", "wrong"), "GET", path)).isEqualTo(401);
      assertThat(status(Http.VIEWER, "GET", path)).isEqualTo(200);
    }
    Http formOfAnotherSite =
        Http.OPERATOR
            .with("Content-Type", "application/x-www-form-urlencoded")
            .with("Sec-Fetch-Site", "cross-site");
    assertThat(status(formOfAnotherSite, "POST", "replistore/locks/release?name=a&token=1"))
        .isIn(403, 415);
  }

  private void malformedChange() {
    Logger spring = (Logger) LoggerFactory.getLogger("org.springframework.web");
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    spring.addAppender(log);
    spring.setLevel(Level.INFO);
    try {
      var response = Http.OPERATOR.send("POST", url("configurations/change"), "{\"put\": hunter2}");
      assertThat(response.status()).isEqualTo(400);
      assertThat(Http.OPERATOR.send("POST", url("locks/release"), "{\"name\": otherPath}").status())
          .isEqualTo(400);
      assertThat(log.list.toString()).contains("otherPath").doesNotContain("hunter2");
      assertThat(response.body()).contains("JSON object").doesNotContain("hunter2");
    } finally {
      spring.setLevel(null);
      spring.detachAppender(log);
    }
  }

  private void missedRuns() {
    awaitProblem("JOB_FAILED");
    JsonNode job = view("jobs?prefix=election:settlement:Settlement.settle").requiredAt("/items/0");
    JsonNode series = job.requiredAt("/failures/0");
    assertThat(series.get("outcome").asString()).isEqualTo("MISSED");
    repair(
        "jobs/rerun",
        Map.of("id", job.get("id"), "first", series.get("first"), "last", series.get("last")));
    eventually(() -> assertThat(view("problems").toString()).doesNotContain("JOB_FAILED"));
    assertThat(directory.resolve("ledger"))
        .content()
        .contains("settled " + series.get("first").asString());
  }

  private void stuckLock() {
    HeldLock _ = store.coordination().lock("order/stuck").tryLock().orElseThrow();
    clock.advance(Duration.ofMinutes(2));
    awaitProblem("LOCK_STUCK");
    JsonNode token = view("locks?name=order/stuck").requiredAt("/items/0/holders/0/token");
    repair("locks/release", Map.of("name", "order/stuck", "token", token));
    order("stuck");
    awaitShipment("stuck");
    awaitNoProblem();
  }

  private void harmfulFlagAndDeadLetter() {
    JsonNode good = change("amount-max=7777");
    assertThat(view("values?prefix=/flags/").toString()).contains("7777");
    assertThat(Http.VIEWER.get(url("values?prefix=/flags/")).toString()).doesNotContain("7777");
    JsonNode harmful = change("amount-max=1");
    order("declined");
    awaitProblem("CONFIG_CHANGED");
    awaitProblem("DEAD_LETTERS");

    repair("configurations/revert", Map.of("prefix", "/flags/", "revision", good, "seen", harmful));
    awaitFlags();
    repair("dead-letters/redrive", Map.of("name", "payments", "limit", 100));
    awaitShipment("declined");
    awaitNoProblem();
  }

  private void invalidFlag() {
    store.kv().put("/flags/idempotency-ttl", "0s");
    awaitProblem("CONFIG_REJECTED");
    change("idempotency-ttl=1m");
    awaitNoProblem();
  }

  /**
   * The actuator cannot delete keys; {@code CtlAdminTest} covers {@code ctl del} and {@code
   * compact}.
   */
  private void fillingQuota() {
    store.kv().compact(store.kv().put("/exports/1", "").revision());
    store.kv().put("/exports/2", "x".repeat(880_000));
    awaitProblem("QUOTA_FILLING");
    assertThat(view("usage").at("/parts/0/prefix").asString()).isEqualTo("/exports/");
    store.kv().compact(store.kv().delete("/exports/2").revision());
    awaitNoProblem();
  }

  private JsonNode change(String put) {
    JsonNode seen = view("values?prefix=/flags/").required("seen");
    JsonNode changed =
        repair("configurations/change", Map.of("prefix", "/flags/", "seen", seen, "put", put));
    awaitFlags();
    return changed.required("revision");
  }

  private void awaitFlags() {
    eventually(() -> {
      JsonNode flags = view("configurations?prefix=/flags/").requiredAt("/items/0");
      assertThat(flags.get("inEffect")).isEqualTo(flags.required("revision"));
    });
  }

  private void order(String id) {
    assertThat(Http.PLAIN.send("PUT", service + "/orders/" + id + "?amount=20", "").status())
        .isEqualTo(201);
  }

  private void awaitShipment(String id) {
    eventually(() -> assertThat(directory.resolve("ledger")).content().contains("shipped " + id));
  }

  private void awaitProblem(String kind) {
    eventually(() -> assertThat(view("problems").toString()).contains(kind));
  }

  private void awaitNoProblem() {
    eventually(() -> assertThat(view("problems").toString()).doesNotContain("WARNING"));
  }

  private void eventually(Runnable assertion) {
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInSameThread()
        .untilAsserted(() -> {
          clock.advance(Duration.ofSeconds(1));
          assertion.run();
        });
  }

  private JsonNode view(String path) {
    return Http.OPERATOR.get(url(path));
  }

  private JsonNode repair(String path, Map<String, ?> body) {
    assertThat(status(Http.PLAIN, "POST", "replistore/" + path)).isEqualTo(401);
    assertThat(status(Http.VIEWER, "POST", "replistore/" + path)).isEqualTo(403);
    return Http.OPERATOR.post(url(path), body);
  }

  private int status(Http user, String method, String path) {
    return user.send(method, service + "/actuator/" + path, "").status();
  }

  private String url(String path) {
    return service + "/actuator/replistore/" + path;
  }
}
