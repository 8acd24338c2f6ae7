package io.replistore.raft.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.history.Check;
import io.replistore.history.Report;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A rolling upgrade from a released version to this one, under writes. {@code
 * -Dreplistore.released=...} names a directory with a folder of jars for each release to start
 * from.
 */
@Tag("slow")
@Tag("rolling-upgrade")
@EnabledIfSystemProperty(named = "replistore.released", matches = ".+")
class RollingUpgradeTest {
  /** Each member is upgraded, and in between an upgraded member becomes the leader. */
  private static final int CHANGES = 6;

  private static final FaultRun.Plan PLAN =
      new FaultRun.Plan(
          CHANGES, Duration.ofMillis(500), Duration.ofMillis(4), Duration.ofMillis(600), true);

  @TempDir Path directory;

  static Stream<Path> releases() throws IOException {
    return Files.list(Path.of(System.getProperty("replistore.released")))
        .filter(Files::isDirectory)
        .sorted();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void run_membersAreUpgradedUnderWrites_allChecksHold(Path release) throws Exception {
    Report report =
        new FaultRun(1, PLAN).on(run -> ProcessCluster.ofRelease(directory, run, jars(release)));

    assertThat(report.violated()).as("from %s: %s", release, report).isEmpty();
    assertThat(report.checks(Check.K3)).as("operations with a revision").isGreaterThan(100);
  }

  private static String jars(Path release) {
    try (Stream<Path> files = Files.list(release)) {
      return files
          .filter(file -> file.toString().endsWith(".jar"))
          .map(file -> file.toAbsolutePath().toString())
          .sorted()
          .collect(Collectors.joining(File.pathSeparator));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
