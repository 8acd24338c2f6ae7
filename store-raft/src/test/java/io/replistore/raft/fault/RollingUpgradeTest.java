package io.replistore.raft.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.WriteCondition;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.NeedsPrograms;
import io.replistore.core.Releases;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.RequestId;
import io.replistore.history.Check;
import io.replistore.history.Neighbors;
import io.replistore.history.Report;
import io.replistore.raft.internal.common.wire.CommandCodec;
import io.replistore.raft.upgrade.Application;
import io.replistore.raft.upgrade.Release;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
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
  private static final Pattern RAFT_JAR = Pattern.compile("store-raft-(\\d+\\.\\d+\\.\\d+)");
  private static final Pattern CORE_IMPORT =
      Pattern.compile("import io\\.replistore\\.core\\.[a-z.]*(\\w+);");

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
    // The longer run has slower clients, which leaves CPU time for the application.
    Report report =
        hasRollback(release)
            ? run(release, Duration.ofMillis(400), APPLICATION, Rollout::upBackAndUp)
            : run(release, Duration.ofMillis(4), Neighbors.NONE, Rollout::up);

    assertThat(report.violated()).as("from %s: %s", release, report).isEmpty();
    assertThat(report.checks(Check.K3)).as("operations with a revision").isGreaterThan(100);
  }

  static Stream<Path> releasesWithRollback() throws IOException {
    return releases().filter(RollingUpgradeTest::hasRollback);
  }

  /** An upgrade from earlier releases raises the format at once. */
  private static boolean hasRollback(Path release) {
    return Releases.isAtLeast(version(release), Release.OLDEST_FOR_ROLLBACK);
  }

  /** A member sends a command again when leadership changes before the response. */
  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("releasesWithRollback")
  void releasedLeader_getsEachForwardedCommandTwice_respondsToBoth(Path release) throws Exception {
    List<Command> commands = forwardedCommands();
    Path output = directory.resolve("outcomes");
    Path errors = directory.resolve("errors");
    ProcessBuilder leader =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            jars(release) + File.pathSeparator + libraries(),
            leaderSource(release).toString());
    for (int i = 0; i < commands.size(); i++) {
      byte[] sent =
          CommandCodec.encode(new CommandCodec.Proposed(commands.get(i), new RequestId(1, i, 0)));
      leader.command().addAll(Collections.nCopies(2, HexFormat.of().formatHex(sent)));
    }

    int status =
        leader.redirectOutput(output.toFile()).redirectError(errors.toFile()).start().waitFor();

    assertThat(status).as(Files.readString(errors)).isZero();
    assertThat(Files.readAllLines(output)).hasSize(2 * commands.size()).containsOnly("Done");
  }

  /** The program, with its imports from store-core changed to the packages of the release. */
  private Path leaderSource(Path release) throws IOException {
    String source = Files.readString(Path.of("src/test/resources/released/ReleasedLeader.java"));
    List<String> classes = coreClasses(release);
    return Files.writeString(
        directory.resolve("ReleasedLeader.java"),
        CORE_IMPORT
            .matcher(source)
            .replaceAll(name -> "import " + qualified(name.group(1), classes) + ";"));
  }

  private static String qualified(String simpleName, List<String> classes) {
    List<String> found = classes.stream().filter(name -> name.endsWith("." + simpleName)).toList();
    assertThat(found).as("the release's classes with the name %s", simpleName).hasSize(1);
    return found.get(0);
  }

  private static List<String> coreClasses(Path release) throws IOException {
    try (DirectoryStream<Path> jars = Files.newDirectoryStream(release, "store-core-*.jar");
        JarFile jar = new JarFile(jars.iterator().next().toFile())) {
      return jar.stream()
          .map(entry -> entry.getName().replace(".class", "").replace('/', '.'))
          .toList();
    }
  }

  /** Without this version's classes, which would stand in for those that a release lacks. */
  private static String libraries() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> entry.matches(".*(slf4j|caffeine|jspecify).*\\.jar"))
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static List<Command> forwardedCommands() {
    Op.Put put = (Op.Put) Op.put("k", "v", o -> o.ttl(Duration.ofHours(1)).withPrevious());
    WriteCondition condition =
        new WriteCondition(List.of(Compare.notExists("x")), List.of(), List.of());
    return List.of(
        new Command.Put(put, 0),
        new Command.Conditional(condition, new Command.Put(put, 0)),
        new Command.Txn(TxnRequest.when().then(put, Op.get("k")), 1 << 20, 0),
        new Command.Delete((Op.Delete) Op.delete("k"), 1 << 20),
        new Command.Compact(5),
        new Command.LeaseGrant(LeaseId.of(5), 5_000, 0),
        new Command.LeaseRevoke(LeaseId.of(5)),
        Command.noOp());
  }

  private Report run(Path release, Duration pause, Neighbors neighbors, Consumer<Rollout> script)
      throws InterruptedException {
    FaultRun run =
        new FaultRun(
            1, new FaultRun.Plan(0, Duration.ofMillis(500), pause, Duration.ofMillis(600), true));
    return run.on(
        opening -> ProcessCluster.ofRelease(directory, opening, version(release), jars(release)),
        neighbors,
        cluster -> script.accept(new Rollout(run, cluster, directory)));
  }

  /** From the name of a jar, so that a mislabeled folder cannot turn checks off. */
  private static String version(Path release) {
    Matcher jar = RAFT_JAR.matcher(jars(release));
    assertThat(jar.find()).as("a jar of store-raft in %s", release).isTrue();
    return jar.group(1);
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
