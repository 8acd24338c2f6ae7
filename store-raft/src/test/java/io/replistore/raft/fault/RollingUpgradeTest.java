package io.replistore.raft.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.core.NeedsPrograms;
import io.replistore.history.Check;
import io.replistore.history.Neighbors;
import io.replistore.history.Report;
import io.replistore.raft.upgrade.Application;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A rolling upgrade from a released version to this one, a rollback, and a second upgrade, all
 * under load. New features join it in {@code StoredState} and {@code HeldState}.
 *
 * <p>{@code -Dreplistore.released=...} names a directory with a folder of jars for each release to
 * start from.
 */
@NeedsPrograms
@Tag("rolling-upgrade")
@EnabledIfSystemProperty(named = "replistore.released", matches = ".+")
class RollingUpgradeTest {
  /** An upgrade from these releases raises the format at once, so there is no rollback to them. */
  private static final Pattern UPWARD_ONLY = Pattern.compile("store-raft-0\\.[123]\\.");

  private static final Neighbors APPLICATION =
      new Neighbors(key -> key.startsWith(Bytes.utf8(Application.PREFIX)), false, false);

  @TempDir Path directory;

  static Stream<Path> releases() throws IOException {
    return Files.list(Path.of(System.getProperty("replistore.released")))
        .filter(Files::isDirectory)
        .sorted();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void run_membersChangeTheirReleaseUnderLoad_allChecksHold(Path release) throws Exception {
    String jars = jars(release);

    // The longer run has slower clients, which leaves CPU time for the application.
    Report report =
        UPWARD_ONLY.matcher(jars).find()
            ? run(jars, Duration.ofMillis(4), Neighbors.NONE, Rollout::up)
            : run(jars, Duration.ofMillis(400), APPLICATION, Rollout::upBackAndUp);

    assertThat(report.violated()).as("from %s: %s", release, report).isEmpty();
    assertThat(report.checks(Check.K3)).as("operations with a revision").isGreaterThan(100);
  }

  private Report run(String jars, Duration pause, Neighbors neighbors, Consumer<Rollout> script)
      throws InterruptedException {
    FaultRun run =
        new FaultRun(
            1, new FaultRun.Plan(0, Duration.ofMillis(500), pause, Duration.ofMillis(600), true));
    return run.on(
        opening -> ProcessCluster.ofRelease(directory, opening, jars),
        neighbors,
        cluster -> script.accept(new Rollout(run, cluster, directory)));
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
