package io.replistore.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.Alarm;
import io.replistore.core.NeedsPrograms;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Evaluates the rules on 30 minutes of samples, one per minute, in promtool's notation. */
class AlertRulesTest {
  private static final String ONE = "1x30";
  private static final String ZERO = "0x30";
  private static final String UNKNOWN = "NaN ".repeat(31).strip();
  private static final String BRIEF = "0x5 1 0x23";

  private final List<Map<String, String>> series = new ArrayList<>();
  private final List<Map<String, Object>> expected = new ArrayList<>();
  private final Set<String> tested = new HashSet<>();

  private record Input(String metric, String labels, String firing, String silent) {}

  static String rules() throws IOException {
    try (InputStream in = AlertRulesTest.class.getResourceAsStream("prometheus-alerts.yml")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static List<String> eachRule() throws IOException {
    return Stream.of(rules().split("- alert: Replistore", -1)).skip(1).toList();
  }

  @Test
  void everyRule_hasSeveritySummaryAndRunbook() throws IOException {
    assertThat(eachRule())
        .isNotEmpty()
        .allSatisfy(rule ->
            assertThat(rule)
                .containsPattern("severity: (critical|warning)")
                .contains("summary: ", "runbook: docs/operations/on-call.md"));
  }

  @Test
  @NeedsPrograms
  void everyProblem_firesOneAlertPerAffectedCluster(@TempDir Path directory) throws Exception {
    storeProblems();
    Stream.of(Alarm.values()).forEach(this::alarm);
    applicationProblems();
    job("JobMissed", "missed", ZERO);
    job("JobFailed", "failed", BRIEF);
    counter("LockTimeouts", "acquisitions_seconds_count", "recipe='lock',outcome='timeout'");
    counter("SessionLost", "recipe_events_total", "event='session_lost'");

    assertThat(eachRule())
        .map(rule -> rule.lines().findFirst().orElseThrow())
        .hasSameElementsAs(tested);
    evaluate(directory, "last_over_time(ALERTS{alertstate='firing'}[1h])", "30m");
  }

  private void storeProblems() {
    Input unready = new Input("ready", "", ZERO, "0x3 1x26");
    Input noSpare = new Input("voters_spare", "", "0x12 NaN 0x13 1x2", "0x9 1 0x9 1x9");
    Input quota = new Input("data_quota_bytes", "", "100x30", "100x30");
    problem("Absent", new Input("ready", "", "1x5 stale", "1x5 stale _ 1x22"));
    problem("NoLeader", new Input("raft_leader_known", "", ZERO, "1x5 0 1x23"), unready);
    problem("MemberFailed", new Input("failed", "", ONE, ZERO), unready);
    problem("BackupFailing", new Input("alarm", "alarm='no_backup'", "1x9 0 1x9 0 1x8", BRIEF));
    problem(
        "Alarm", new Input("alarm", "alarm='duty_overdue'", "1 1 0 ".repeat(10).strip(), BRIEF));
    problem("NotReady", unready);
    problem("NotReady", new Input("ready", "", UNKNOWN, ONE));
    problem("RedundancyLost", noSpare, new Input("voters", "", "3x30", "3x30"));
    problem(
        "RedundancyLost",
        new Input("voters_spare", "", ZERO, ZERO),
        new Input("voters", "", "3x30", ONE));
    problem(
        "QuotaFilling",
        new Input("data_size_bytes", "", "81x30", "95x30"),
        new Input("data_reclaimable_bytes", "", ZERO, "16x30"),
        quota);
    problem(
        "QuotaFilling",
        new Input("data_size_bytes", "", ONE, ONE),
        new Input("data_reclaimable_bytes", "", ZERO, ZERO),
        new Input("data_quota_bytes", "", ONE, ZERO));
  }

  private void alarm(Alarm alarm) {
    String alert =
        switch (alarm) {
          case NO_SPACE, CORRUPT, CLUSTER_ID_MISMATCH, CERTIFICATE_EXPIRED -> "CriticalAlarm";
          case PEERS_MISSING -> "PeersMissing";
          case LOW_DISK_SPACE -> "DiskLow";
          case NO_BACKUP -> "BackupFailing";
          case CERTIFICATE_EXPIRING -> "CertificateExpiring";
          case CONFIG_REJECTED -> "ConfigRejected";
          default -> "Alarm";
        };
    problem(alert, new Input("alarm", "alarm='" + TimingMeters.lower(alarm) + "'", ONE, BRIEF));
  }

  private void applicationProblems() {
    String queue = "kind='fifo',name='q'";
    Input rejected = new Input("partitions_rejected", "group='g'", ONE, BRIEF);
    problem(
        "JobOverdue",
        new Input("job_overdue_seconds", "name='j'", "0+60x30", "60x30"),
        new Input("job_overdue_seconds", "name='removed'", "9999x30", "9999x30"),
        new Input("job_success_age_seconds", "name='j'", "9999x30", "9999x30"));
    problem(
        "PartitionsUnowned", new Input("partitions_unowned", "group='g'", ONE, BRIEF), rejected);
    problem("PartitionsRejected", rejected);
    Input gauges = new Input("queue_depth", queue, ZERO, ZERO);
    Input own = new Input("problems", "kind='dead_letters',scope='own'", ONE, BRIEF);
    problem("Problem", own);
    problem("Problem", new Input("problems", "kind='lock_stuck',scope='own'", ONE, BRIEF), gauges);
    problem(
        "Problem",
        new Input("problems", "kind='job_failed',scope='namespaces'", ONE, BRIEF),
        gauges);
    problem("DeadLetters", new Input("queue_dead_letters", queue, ONE, ZERO), own, gauges);
    problem("QueueStalled", new Input("queue_oldest_age_seconds", queue, "0+60x30", "60x30"));
    problem("RecipesUnknown", new Input("queue_depth", queue, UNKNOWN, "NaN 0x29"));
    problem("RecipesUnknown", new Input("job_overdue_seconds", "name='other'", UNKNOWN, ZERO));
  }

  private void job(String alert, String outcome, String silent) {
    problem(
        alert,
        new Input("job_unrepaired", "name='j',outcome='" + outcome + "'", ONE, silent),
        new Input("job_unrepaired", "name='removed',outcome='" + outcome + "'", ONE, ONE),
        new Input("job_success_age_seconds", "name='j'", ONE, ONE));
  }

  private void counter(String alert, String metric, String labels) {
    problem(alert, new Input(metric, labels, "0x20 1x9", ZERO));
    problem(alert, new Input(metric, labels, "_x20 1x10", "_x20 0x10")); // before the first scrape
  }

  @Test
  @NeedsPrograms
  void oldCount_firesOnlyIfItRecursAfterARestart(@TempDir Path directory) throws Exception {
    for (String cluster : List.of("old", "restarted")) {
      add(
          "replistore_recipe_events_total",
          cluster,
          0,
          "event='session_lost'",
          "1x13 stale _ _ 1x13");
    }
    add("process_uptime_seconds", "old", 0, "", "0+60x30");
    add("process_uptime_seconds", "restarted", 0, "", "0+60x16 0+60x13");
    expect("SessionLost", "restarted");
    evaluate(directory, "ALERTS", "30m");
  }

  @Test
  @NeedsPrograms
  void untaggedMeters_fireBesideAnUnknownValue(@TempDir Path directory) throws Exception {
    add("replistore_queue_dead_letters", "", 0, "", UNKNOWN);
    add("replistore_queue_dead_letters", "", 1, "", ONE);
    expected.add(Map.of("labels", "{alertname='ReplistoreDeadLetters'}", "value", 1));
    evaluate(directory, "ALERTS{alertstate='firing'}", "10m");
  }

  @Test
  @NeedsPrograms
  void healthyStore_doesNotSilenceAnother(@TempDir Path directory) throws Exception {
    for (String label : List.of("exported_cluster", "namespace")) {
      add("replistore_raft_leader_known", label, 0, label + "='broken'", ZERO);
      add("replistore_raft_leader_known", label, 1, label + "='healthy'", ONE);
      expect("NoLeader", label);
    }
    evaluate(directory, "ALERTS{alertstate='firing'}", "10m");
  }

  /** An instance starts every 4 minutes, needs all of them, and interrupts a job when it stops. */
  @Test
  @NeedsPrograms
  void rollingDeployment_isSilent(@TempDir Path directory) throws Exception {
    add("replistore_raft_leader_known", "c", 0, "", ONE);
    add("replistore_voters", "c", 0, "", "3x30");
    add("replistore_voters_spare", "c", 0, "", "0 0 0 1 ".repeat(8).strip());
    for (int i = 1; i <= 7; i++) {
      String start = "_x" + 4 * i + " ";
      add("replistore_ready", "c", i, "", start + "0x3 1x6 0 stale");
      add("replistore_raft_leader_known", "c", i, "", start + "0x3 1x6 NaN stale");
      add("replistore_queue_depth", "c", i, "", start + "NaN NaN NaN NaN 0x7 stale");
      add("replistore_partitions_unowned", "c", i, "group='g'", start + "8x3 0x6 2 stale");
      add("replistore_job_unrepaired", "c", i, "outcome='failed'", start + "0x10 1 stale");
      add("replistore_job_success_age_seconds", "c", i, "", start + "0x11 stale");
    }
    evaluate(directory, "last_over_time(ALERTS{alertstate='firing'}[1h])", "30m");
  }

  /** Adds two clusters that have the problem and one that does not, each with two instances. */
  private void problem(String alert, Input... inputs) {
    for (boolean fires : List.of(true, true, false)) {
      String cluster = alert + (fires ? "-firing-" : "-silent-") + series.size();
      for (Input input : inputs) {
        for (int instance = 0; instance < 2; instance++) {
          add(
              "replistore_" + input.metric,
              cluster,
              instance,
              input.labels,
              fires ? input.firing : input.silent);
        }
      }
      if (fires) {
        expect(alert, cluster);
      }
    }
  }

  private void add(String metric, String cluster, int instance, String labels, String values) {
    String name =
        "%s{cluster='%s',instance='%s',%s}"
            .formatted(metric, cluster, cluster + ":" + instance, labels);
    series.add(Map.of("series", name, "values", values));
  }

  private void expect(String alert, String cluster) {
    tested.add(alert);
    expected.add(
        Map.of(
            "labels",
            "{alertname='Replistore%s',cluster='%s'}".formatted(alert, cluster),
            "value",
            1));
  }

  private void evaluate(Path directory, String alerts, String time) throws Exception {
    Files.writeString(directory.resolve("rules.yml"), rules());
    String query = "count by (alertname, cluster) (" + alerts + ")";
    Object check = Map.of("expr", query, "eval_time", time, "exp_samples", expected);
    Object test =
        Map.of("interval", "1m", "input_series", series, "promql_expr_test", List.of(check));
    Promtool.assertAccepts(
        "test", Map.of("rule_files", List.of("rules.yml"), "tests", List.of(test)), directory);
  }
}
