package io.replistore.raft.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.core.NeedsPrograms;
import io.replistore.core.Releases;
import io.replistore.history.Check;
import io.replistore.history.Neighbors;
import io.replistore.history.Report;
import io.replistore.raft.upgrade.Application;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Rolling upgrades from the latest release to this version, and their rollbacks. New features join
 * them in {@code StoredState} and {@code HeldState}.
 *
 * <p>{@code -Dreplistore.released=...} names a directory with the jars of that release and of its
 * runtime libraries.
 */
@NeedsPrograms
@EnabledIfSystemProperty(named = "replistore.released", matches = ".+")
class RollingUpgradeTest {
  /** The names of what {@link FaultDriver} needs besides a store. */
  private static final Pattern DRIVER =
      Pattern.compile(
          "test-classes|.*-testkit\\.jar"
              + "|(jackson|assertj|byte-buddy|awaitility|hamcrest|opentest4j|slf4j-simple)-.*");

  private static final Neighbors APPLICATION =
      new Neighbors(key -> key.startsWith(Bytes.utf8(Application.PREFIX)), false, false);

  /** The clients are slow, which leaves CPU time for the application. */
  private static final FaultRun.Plan LOAD =
      new FaultRun.Plan(
          0, Duration.ofMillis(500), Duration.ofMillis(400), Duration.ofMillis(600), true);

  @TempDir Path directory;

  @Test
  void switchRelease_killedMembersUnderLoad_allChecksHold() throws Exception {
    FaultRun run = new FaultRun(1, LOAD);

    Report report =
        run.on(
            _ -> ProcessCluster.ofRelease(directory, Optional.of(run), classPathOfRelease()),
            APPLICATION,
            cluster -> new Rollout(run, cluster, directory).upBackAndUp());

    assertThat(report.violated()).as("%s", report).isEmpty();
    assertThat(report.checks(Check.K3)).as("operations with a revision").isGreaterThan(100);
  }

  @Test
  void switchRelease_megabytesOfStateAndLog_eachReleaseReadsTheOthersFiles() {
    try (ProcessCluster cluster =
        ProcessCluster.ofRelease(directory, Optional.empty(), classPathOfRelease())) {
      new FilledRollout(cluster).upAndBack();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 4})
  void switchRelease_clusterIsInAnOlderFormat_migratesAndRollsBack(int format) {
    try (OldFormatRollout rollout = new OldFormatRollout(directory, classPathOfRelease(), format)) {
      rollout.upAndBack();
    }
  }

  /** Has none of this version's classes or runtime libraries, which could stand in unnoticed. */
  private static String classPathOfRelease() {
    Path release = Path.of(System.getProperty("replistore.released")).toAbsolutePath();
    String latest = Releases.all().toList().getLast();
    assertThat(release).isDirectoryContaining("glob:**/store-raft-" + latest + "*.jar");

    Stream<String> driver =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> DRIVER.matcher(new File(entry).getName()).matches());
    return Stream.concat(Stream.of(release + File.separator + "*"), driver)
        .collect(Collectors.joining(File.pathSeparator));
  }
}
