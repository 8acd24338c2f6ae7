package io.replistore.spring.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Alarm;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import io.replistore.spring.OnLeader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** An instance starts, and with the stored values. */
class ObservedStartTest extends StoredPropertiesFixture {
  @EnableScheduling
  static class Report {
    @Value("${report.title:none}")
    String title;

    @Value("${report.days:1,15}")
    List<Integer> days;

    Report(@Value("${report.threads:1}") int threads, Environment environment) {
      if (threads < 1) {
        throw new IllegalArgumentException();
      }
      switch (environment.getProperty("fault", "")) {
        case "state" -> throw new IllegalStateException("the database 'sales' is down");
        case "io" -> throw new IllegalArgumentException("invalid 'sales'", new IOException());
        default -> {}
      }
    }

    public String title() {
      return title;
    }

    @Scheduled(cron = "${report.cron:0 0 2 * * *}", zone = "${report.zone:UTC}")
    @OnLeader(value = "report", catchUp = "${report.catch-up:6h}")
    public void nightly() {}

    @Scheduled(fixedDelayString = "${report.poll:60s}")
    void poll() {}
  }

  private ConfigurableApplicationContext start(String... arguments) {
    return application(store, Report.class).run(arguments);
  }

  private void failToStart(String... arguments) {
    assertThatThrownBy(() -> start(arguments)).isInstanceOf(BeanCreationException.class);
  }

  private void assertStartsWithStoredValues(String... arguments) {
    try (var context = start(arguments)) {
      assertThat(status().rejection()).isEmpty();
      assertThat(isInEffect()).isTrue();
      assertThat(directory).isEmptyDirectory();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "cron,0 3 * * MON",
    "zone,CEST",
    "catch-up,6 hours",
    "poll,5min",
    "days,1;15",
    "threads,-4711"
  })
  void valueFailsTheStart_nextStartUsesItsValueOfTheLastStart(String name, String value) {
    store.kv().put("/app/report/title", "sales");
    start().close();
    store.kv().put("/app/report/" + name, value);
    store.kv().compact(store.status().revision());
    failToStart();

    try (var context = start()) {
      put(context, "other", "1");
      assertThat(context.getEnvironment().getProperty("other")).isEqualTo("1");
      assertThat(context.getBean(Report.class).title()).isEqualTo("sales");
      assertThat(store.status().alarms()).contains(Alarm.CONFIG_REJECTED);
      assertThat(status().rejection().orElseThrow().replace(directory.toString(), ""))
          .contains("report." + name)
          .doesNotContain(value);
      assertThat(directory.resolve("FAILED_START")).content().doesNotContain(value);
      assertThat(isInEffect()).isFalse();

      store.kv().delete("/app/report/" + name);
      awaitApplied(context);
      assertThat(store.status().alarms()).isEmpty();
      assertThat(health(context).details().toString()).doesNotContain("other");
    }
  }

  @Test
  void historyWasErased_valueFailsTheStart_nextStartUsesTheValuesOfTheErasure() {
    store.kv().put("/app/report/title", "old-secret");
    start().close();
    Revision rotated = store.kv().put("/app/report/title", "new-secret").revision();
    store.coordination().admin().eraseHistory("/app/", rotated);
    assertThat(history("/")).noneMatch(entry -> entry.value().utf8().contains("old-secret"));
    store.kv().put("/app/report/zone", "CEST");
    failToStart();

    try (var context = start()) {
      assertThat(context.getBean(Report.class).title()).isEqualTo("new-secret");
      assertThat(store.status().alarms()).contains(Alarm.CONFIG_REJECTED);
    }
  }

  @Test
  void firstValueFailsTheStart_laterStartsUseNoneUntilItIsCorrected() {
    start().close();
    store.kv().put("/app/report/zone", "CEST");
    failToStart();
    start().close();
    try (var context = start()) {
      put(context, "report/zone", "Europe/Berlin");
      assertThat(health(context)).isEqualTo(stale("DEGRADED", "report.zone"));
    }
    assertStartsWithStoredValues();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--fault=io", "--report.threads=0"})
  void startFailsForAnotherReason_nextStartUsesTheStoredValues(String fault) {
    start().close();
    store.kv().put("/app/report/title", "sales");
    failToStart(fault);
    assertStartsWithStoredValues();
  }

  @Test
  void outageWithoutItsType_selectsAnOldValue_whichTheAlarmNames() {
    start().close();
    store.kv().put("/app/report/title", "sales");
    failToStart("--fault=state");

    try (var context = start()) {
      assertThat(context.getBean(Report.class).title()).isEqualTo("none");
      assertThat(status().rejection().orElseThrow()).contains("[report.title]");
      put(context, "report/title", "other");
      put(context, "report/title", "sales");
    }
    assertStartsWithStoredValues();
  }

  @Test
  void typoWasOverriddenInOneStart_stillFallsBackWithoutTheOverride() {
    start().close();
    store.kv().put("/app/report/threads", "0");
    start("--report.threads=2").close();
    failToStart();
    start().close();
  }

  @Test
  void laterChangeOfTheSameBeanIsGood_itFollowsTheStore_alsoWhileAnotherValueIsInvalid() {
    start().close();
    store.kv().put("/app/report/threads", "0");
    store.kv().put("/app/report/title", "sales");
    failToStart();
    failToStart(); // The latest change falls back first.

    try (var context = start()) {
      assertThat(context.getBean(Report.class).title()).isEqualTo("sales");
      put(context, "logging/level/example", "LOUD");
      assertThat(status().rejection().orElseThrow()).contains("[report.threads]", "logging");
    }
    store.kv().delete("/app/logging/level/example");
    store.kv().put("/app/report/title", "returns");
    start().close();
  }

  @Test
  void startFails_logNamesTheChangedPropertiesWithoutValues() {
    start().close();
    store.kv().put("/app/report/title", "secret-title");
    PrintStream original = System.err;
    ByteArrayOutputStream logged = new ByteArrayOutputStream();
    System.setErr(new PrintStream(logged, true, UTF_8));
    try {
      failToStart("--fault=io");
    } finally {
      System.setErr(original);
    }

    assertThat(logged.toString(UTF_8))
        .contains("--NAME=VALUE", "changed=[report.title] fallbacksOfNextStart=[]")
        .doesNotContain("secret-title");
  }

  @Test
  void anotherApplicationHasStarted_itsVersionIsNotUsed() {
    start("--spring.application.name=other").close();
    store.kv().put("/app/report/zone", "CEST");
    failToStart();
    failToStart();
  }

  @Test
  void unchangedValues_areNotWrittenAgain() {
    store.kv().put("/app/report/title", "sales");
    start().close();
    List<KeyValue> recorded = history("/started/");
    start().close();
    assertThat(history("/started/")).hasSize(1).isEqualTo(recorded);
  }

  @Test
  void noHistoryVersions_nothingIsRecorded() {
    store.kv().put("/app/report/title", "sales");
    start("--replistore.config.history-versions=0").close();
    assertThat(history("")).isEmpty();
    assertThatThrownBy(() -> start("--replistore.config.history-versions=-1"))
        .hasMessageContaining("replistore.config.history-versions");
  }

  private List<KeyValue> history(String part) {
    return store.kv().range(KeyRange.prefix("/coordination-history/")).keyValues().stream()
        .filter(entry -> entry.key().utf8().contains(part))
        .toList();
  }

  @Test
  void changeThatAwaitsARestart_isNotInEffect() {
    try (var context = start("--report.zone=UTC")) {
      put(context, "report/zone", "overridden");
      assertThat(isInEffect()).isTrue();
      put(context, "report/title", "sales");
      assertThat(isInEffect()).isFalse();
      assertThat(health(context)).isEqualTo(stale("UP", "report.title"));
      store.kv().delete("/app/report/title");
      awaitApplied(context);
      assertThat(isInEffect()).isTrue();
    }
  }

  @Test
  void memberHasOldData_beansGetTheStoredValues() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember member = cluster.followers().get(0);
      cluster.leader().store().kv().put("/app/report/title", "old");
      cluster.awaitConverged();
      cluster.network().isolate(member);
      await()
          .ignoreExceptions()
          .until(() ->
              cluster.leaderOtherThan(member).store().kv().put("/app/report/title", "new") != null);

      var starting =
          CompletableFuture.supplyAsync(() -> application(member.store(), Report.class).run());
      await()
          .until(() ->
              member.store().coordination().admin().configurations(o -> o).items().size() == 1);
      cluster.network().heal();
      try (var context = starting.join()) {
        assertThat(context.getBean(Report.class).title()).isEqualTo("new");
      }
    }
  }

  @Test
  void startWithoutAQuorum_healthNamesWhatDiffers() {
    try (TestCluster cluster = TestCluster.open()) {
      TestMember member = cluster.followers().get(0);
      ReplicatedStore own = member.store();
      cluster.leader().store().kv().put("/app/report/title", "old");
      cluster.awaitConverged();
      cluster.network().isolate(member);
      await()
          .ignoreExceptions()
          .until(() ->
              cluster.leaderOtherThan(member).store().kv().put("/app/report/title", "new") != null);

      try (var context = application(own, Report.class).run("--replistore.request-timeout=10ms")) {
        assertThat(context.getBean(Report.class).title()).isEqualTo("old");
        cluster.network().heal();
        await().until(() -> health(context).equals(stale("DEGRADED", "report.title")));
      }
    }
  }
}
