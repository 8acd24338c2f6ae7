package io.replistore.examples;

import static io.replistore.examples.Repository.ROOT;
import static io.replistore.examples.Repository.captures;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Each shipped alert names the on-call page as its runbook. */
class DocumentedAlertsTest {
  private static final String RULES =
      "store-integrations/micrometer/src/main/resources/io/replistore/micrometer/"
          + "prometheus-alerts.yml";

  @Test
  void onCallPage_namesExactlyTheShippedAlerts() throws IOException {
    assertThat(names("docs/operations/on-call.md", "`(Replistore\\w+)`"))
        .isNotEmpty()
        .hasSameElementsAs(alerts());
  }

  static List<String> alerts() throws IOException {
    return names(RULES, "- alert: (\\w+)");
  }

  private static List<String> names(String file, String pattern) throws IOException {
    return captures(Pattern.compile(pattern), Files.readString(ROOT.resolve(file))).toList();
  }
}
