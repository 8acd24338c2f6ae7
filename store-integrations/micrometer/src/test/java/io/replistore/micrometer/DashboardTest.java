package io.replistore.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.replistore.api.ReplicatedStore;
import io.replistore.raft.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard queries only metric names and labels that are exported to Prometheus. */
class DashboardTest {
  private static final Pattern METRIC = Pattern.compile("replistore_[a-z_]+");
  private static final Pattern LABEL = Pattern.compile("(?<=\\{\\{)[a-z]+");

  @Test
  void expressions_everyMetric_isExported(@TempDir Path directory) throws IOException {
    String exported = exported(directory);
    Set<String> names = found(METRIC, exported);

    JsonNode dashboard =
        new ObjectMapper().readTree(getClass().getResourceAsStream("grafana-dashboard.json"));
    Set<String> wanted = new TreeSet<>();
    for (JsonNode panel : dashboard.get("panels")) {
      for (JsonNode target : panel.path("targets")) {
        wanted.addAll(found(METRIC, target.get("expr").asText()));
        for (String label : found(LABEL, target.get("legendFormat").asText())) {
          assertThat(exported).contains(label + "=\"");
        }
      }
    }

    assertThat(wanted).hasSizeGreaterThan(15);
    assertThat(names).containsAll(wanted);
  }

  /** The metrics of a leader that has served a request. */
  private static String exported(Path directory) {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    // Only a disk is synced.
    try (TestCluster cluster = TestCluster.open(o -> o.size(3).directory(directory))) {
      ReplicatedStore leader = cluster.leader().store();
      new ReplistoreMetrics(leader).bindTo(registry);
      leader.kv().put("a", "1");
      await().until(() -> registry.scrape().contains("step=\"sync\""));
      await().until(() -> registry.scrape().contains("replistore_raft_follower_lag"));
      return registry.scrape();
    }
  }

  private static Set<String> found(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
  }
}
