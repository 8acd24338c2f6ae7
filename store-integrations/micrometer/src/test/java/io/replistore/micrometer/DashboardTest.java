package io.replistore.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.replistore.core.NeedsPrograms;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DashboardTest {
  static List<JsonNode> targets() throws IOException {
    try (InputStream in = DashboardTest.class.getResourceAsStream("grafana-dashboard.json")) {
      return new ObjectMapper().readTree(in).findParents("expr");
    }
  }

  @Test
  void everyQuery_keepsClustersApart() throws IOException {
    assertThat(targets())
        .hasSizeGreaterThan(30)
        .allSatisfy(target -> {
          assertThat(target.get("expr").asText())
              .doesNotContainPattern("replistore_\\w++(?!\\{cluster=~\"\\$cluster\")")
              .doesNotContainPattern("\\b(sum|min|max|count)\\b(?! by \\(cluster)");
          assertThat(target.get("legendFormat").asText()).startsWith("{{cluster}}");
        });
  }

  /** Without this value, Grafana would list the known clusters, and so omit untagged meters. */
  @Test
  void clusterVariable_all_matchesMetersWithoutTheTag() throws IOException {
    try (InputStream in = getClass().getResourceAsStream("grafana-dashboard.json")) {
      JsonNode variable = new ObjectMapper().readTree(in).at("/templating/list/1");
      assertThat(variable.get("name").asText()).isEqualTo("cluster");
      assertThat(variable.get("allValue").asText()).isEqualTo(".*");
    }
  }

  @Test
  @NeedsPrograms
  void everyQuery_parses(@TempDir Path directory) throws Exception {
    List<Object> rules = new ArrayList<>();
    for (JsonNode target : targets()) {
      String query = target.get("expr").asText().replace("$__rate_interval", "1m");
      rules.add(Map.of("record", "query" + rules.size(), "expr", query));
    }
    Promtool.assertAccepts(
        "check", Map.of("groups", List.of(Map.of("name", "dashboard", "rules", rules))), directory);
  }
}
