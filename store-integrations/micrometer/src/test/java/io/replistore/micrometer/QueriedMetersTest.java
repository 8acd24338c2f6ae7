package io.replistore.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.AcquireTimeoutException;
import io.replistore.raft.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The dashboard and the alert rules use only metrics, labels and label values that are exported.
 */
class QueriedMetersTest {
  /** The starter's test of the same name covers the meters of scheduled jobs. */
  private static final Pattern SELECTOR =
      Pattern.compile("(replistore_(?!job_runs|job_success|partitions)\\w+)(\\{[^}]*}|)");

  private static final String SCRAPER_LABELS = ", exported_cluster, namespace";
  private static final Pattern MATCHER = Pattern.compile("(\\w+)[=!~]+\"([^\"]*)\"");
  private static final Pattern LABELS =
      Pattern.compile("(?:by \\(|\\$labels\\.|\\{\\{)(\\w+(?:, \\w+)*)");

  @Test
  void everyQuery_matchesAScrape(@TempDir Path directory) throws IOException {
    String scrape = scrape(directory);
    List<String> queries = new ArrayList<>(List.of(AlertRulesTest.rules().split("- alert:", -1)));
    for (JsonNode target : DashboardTest.targets()) {
      queries.add(target.get("expr").asText() + " " + target.get("legendFormat").asText());
    }
    for (String query : queries) {
      for (Matcher selector = SELECTOR.matcher(query); selector.find(); ) {
        String start = selector.group(1) + "{";
        assertThat(
                scrape.lines().filter(line -> line.startsWith(start)).collect(Collectors.joining()))
            .as("%s in %s", selector.group(), query)
            .contains(labels(query, selector.group(2)));
      }
    }
  }

  private static List<String> labels(String query, String matchers) {
    List<String> labels = new ArrayList<>();
    for (Matcher list = LABELS.matcher(query.replace(SCRAPER_LABELS, "")); list.find(); ) {
      Stream.of(list.group(1).split(", ", -1)).forEach(name -> labels.add(name + "=\""));
    }
    for (Matcher matcher = MATCHER.matcher(matchers); matcher.find(); ) {
      for (String value : matcher.group(2).split("\\|", -1)) {
        labels.add(matcher.group(1) + "=\"" + (value.startsWith("$") ? "" : value + '"'));
      }
    }
    return labels;
  }

  /** Of a leader on which an acquisition has timed out. */
  private static String scrape(Path directory) {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    // Only a disk is synced.
    try (TestCluster cluster = TestCluster.open(o -> o.size(3).directory(directory))) {
      ReplicatedStore leader = cluster.leader().store();
      new ReplistoreMetrics(leader, Tags.of("cluster", "orders")).bindTo(registry);
      assertThat(cluster.followers().get(0).store().coordination().lock("a").tryLock()).isPresent();
      leader.kv().put("a", "1");
      assertThatThrownBy(() -> leader.coordination().lock("a").lock(Duration.ofMillis(500)))
          .isInstanceOf(AcquireTimeoutException.class);
      await()
          .untilAsserted(() ->
              assertThat(registry.scrape())
                  .contains(
                      "step=\"sync\"", "replistore_raft_follower_lag", "outcome=\"timeout\""));
      return registry.scrape();
    }
  }
}
