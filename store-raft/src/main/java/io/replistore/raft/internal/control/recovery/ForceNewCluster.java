package io.replistore.raft.internal.control.recovery;

import io.replistore.api.backup.BackupOptions;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.backup.RestoreOptions;
import io.replistore.api.cluster.DirectorySummary;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StorageException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.engine.state.SequenceJump;
import io.replistore.core.internal.store.backup.RevisionJump;
import io.replistore.core.internal.store.backup.StateSaver;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.PrivateFiles;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.io.disk.ClosedDirectory;
import io.replistore.raft.internal.io.disk.DirectoryDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Replays a closed member's entire log and bootstraps a new cluster from the result. The member
 * runs on a copy of its directory, isolated from the network.
 */
public final class ForceNewCluster {
  private static final Log log = Slf4jLog.of(ForceNewCluster.class);
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final long SEQUENCE_JUMP = RestoreOptions.DEFAULT.sequenceJump();
  private static final String DAMAGED = "is damaged and may contain data";

  private static final String NO_IDENTITY =
      "the IDENTITY file is unreadable, so the names of the cluster and the member are unknown";

  private final ClosedDirectory source;
  private final DirectoryDisk.Owner owner;
  private final Path copy;
  private final DirectorySummary summary;

  private ForceNewCluster(
      ClosedDirectory source, DirectoryDisk.Owner owner, Path copy, DirectorySummary summary) {
    this.source = source;
    this.owner = owner;
    this.copy = copy;
    this.summary = summary;
  }

  /** See {@code RaftRecovery.summarize}. */
  public static DirectorySummary summarize(LogReplay replay, Path directory) {
    return with(replay, directory, () -> beside(directory), last -> last.summary);
  }

  /** See {@code RaftRecovery.backup}. */
  public static BackupSummary backup(
      LogReplay replay, Path directory, Path file, BackupOptions options) {
    return with(
        replay,
        directory,
        () -> beside(directory),
        last -> {
          try (DirectoryDisk disk = DirectoryDisk.open(configOf(last.owner, last.copy));
              OrderedStorage state = disk.openState()) {
            return new StateSaver(last.owner.cluster(), last.owner.member())
                .save(state, file, options, Instant.now());
          }
        });
  }

  /** See {@code RaftRecovery.forceNewCluster}. */
  public static DirectorySummary forceNewCluster(
      LogReplay replay, RaftStoreConfig config, Path left, Set<MemberId> assumedLost) {
    Survey.Trigger trigger = new Survey.Trigger(true, assumedLost);
    return forceNewCluster(
            replay, config, left, last -> last.survey(config, trigger), Long.MAX_VALUE)
        .orElseThrow();
  }

  /** Recovers in place by an earlier survey, unless the log goes beyond {@code indexMax}. */
  static Optional<DirectorySummary> forceNewCluster(
      LogReplay replay, RaftStoreConfig config, Survey survey, long indexMax) {
    return forceNewCluster(replay, config, config.dataDirectory(), last -> survey, indexMax);
  }

  private static Optional<DirectorySummary> forceNewCluster(
      LogReplay replay,
      RaftStoreConfig config,
      Path left,
      Function<ForceNewCluster, Survey> survey,
      long indexMax) {

    Path target = config.dataDirectory();
    boolean isInPlace =
        left.toAbsolutePath().normalize().equals(target.toAbsolutePath().normalize());
    return with(
        replay,
        left,
        isInPlace ? () -> within(left) : () -> beside(target),
        last -> {
          if (last.summary.lastIndex() > indexMax) {
            return Optional.empty();
          }
          List<String> findings = last.requireLost(config, survey);
          Path next = isInPlace ? last.copy.resolveSibling("next") : target;
          int sequences = last.bootstrap(config, next);
          if (isInPlace) {
            last.source.replaceWith(next);
          }
          if (sequences > 0) {
            findings.add(SequenceJump.describe(sequences, SEQUENCE_JUMP));
          }
          return Optional.of(withFindings(last.summary, findings));
        });
  }

  /**
   * Replaces the content of {@code directory} with what {@code fill} writes to an empty one, if no
   * key was ever written there. Only a replay shows that, because the state may lag behind the log.
   */
  static <T> T replaceIfNeverWritten(LogReplay replay, Path directory, Function<Path, T> fill) {
    try {
      return with(
          replay,
          directory,
          () -> within(directory),
          last -> {
            last.requireNeverWritten(directory);
            Path next = last.copy.resolveSibling("next");
            T filled = fill.apply(next);
            last.source.replaceWith(next);
            return filled;
          });
    } catch (CorruptionException damage) {
      InvalidConfigException rejection = notEmpty(directory, DAMAGED);
      rejection.addSuppressed(damage);
      throw rejection;
    }
  }

  private void requireNeverWritten(Path directory) {
    long revision = summary.revision().value();
    if (revision != StoreMeta.EMPTY.revision()) {
      throw notEmpty(directory, "already contains data at revision " + revision);
    }
    if (!summary.findings().isEmpty()) {
      throw notEmpty(directory, DAMAGED);
    }
  }

  private static InvalidConfigException notEmpty(Path directory, String finding) {
    return new InvalidConfigException(
        "dataDirectory", directory.toString(), "must be empty, but " + finding + "; move it aside");
  }

  private List<String> requireLost(
      RaftStoreConfig config, Function<ForceNewCluster, Survey> survey) {
    if (owner.equals(ClosedDirectory.UNKNOWN)) {
      throw new CorruptionException(NO_IDENTITY)
          .withRemedy("save the data with 'replistore backup', and restore that file");
    }
    if (!config.clusterName().equals(owner.cluster())) {
      throw new InvalidConfigException(
          "clusterName",
          config.clusterName(),
          "must match the cluster name in the data, " + owner.cluster());
    }
    List<String> findings =
        new ArrayList<>(
            new SurvivorCheck(
                    summary.member(),
                    summary.members(),
                    summary.lastIndex(),
                    !summary.findings().isEmpty(),
                    survey.apply(this))
                .requireLost());
    findings.add(
        "any writes after revision "
            + summary.revision().value()
            + " (log index "
            + summary.lastIndex()
            + ") are lost, even if they were acknowledged");
    return findings;
  }

  private Survey survey(RaftStoreConfig config, Survey.Trigger trigger) {
    try (DirectoryDisk disk = DirectoryDisk.open(configOf(owner, copy))) {
      return Survey.takeOffline(config, summary, disk, trigger);
    }
  }

  @FunctionalInterface
  private interface Use<T> {
    T apply(ForceNewCluster last) throws IOException;
  }

  /** Creates an empty temporary directory. */
  @FunctionalInterface
  private interface Workspace {
    Path create() throws IOException;
  }

  private static Path beside(Path directory) throws IOException {
    Path place = directory.toAbsolutePath();
    Path parent = place.getParent() == null ? place : place.getParent();
    return Files.createTempDirectory(parent, place.getFileName() + ".copy");
  }

  private static Path within(Path directory) throws IOException {
    Path temporary = directory.resolve("recovery.tmp");
    DurableFiles.deleteTree(temporary);
    return PrivateFiles.createDirectory(temporary);
  }

  /** Runs {@code use} on a temporary copy of {@code directory}, which stays locked meanwhile. */
  private static <T> T with(LogReplay replay, Path directory, Workspace workspace, Use<T> use) {
    try (ClosedDirectory source = ClosedDirectory.lock(directory)) {
      Path temporary = workspace.create();
      try {
        Path copy = temporary.resolve("member");
        DirectoryDisk.Owner owner = source.copyTo(copy);
        return use.apply(
            new ForceNewCluster(source, owner, copy, replayOrSalvage(replay, owner, copy)));
      } finally {
        DurableFiles.deleteTree(temporary);
      }
    } catch (IOException e) {
      throw new StorageException("cannot copy or replace the data directory " + directory, e);
    }
  }

  private static DirectorySummary replayOrSalvage(
      LogReplay replay, DirectoryDisk.Owner owner, Path copy) throws IOException {
    List<String> findings = new ArrayList<>();
    if (owner.equals(ClosedDirectory.UNKNOWN)) {
      findings.add(NO_IDENTITY);
    }
    DirectorySummary summary;
    try {
      summary = replay.run(configOf(owner, copy));
    } catch (CorruptionException damage) {
      findings.add(Salvage.rebuild(configOf(owner, copy), owner.index(), damage));
      summary = replay.run(configOf(owner, copy));
    }
    findings.forEach(
        finding -> log.warn("{} store={} member={}", finding, owner.cluster(), owner.member()));
    return withFindings(summary, findings);
  }

  private static DirectorySummary withFindings(DirectorySummary summary, List<String> more) {
    return new DirectorySummary(
        summary.cluster(),
        summary.member(),
        summary.clusterId(),
        summary.members(),
        summary.lastTerm(),
        summary.lastIndex(),
        summary.revision(),
        Stream.concat(summary.findings().stream(), more.stream()).toList());
  }

  private static RaftStoreConfig configOf(DirectoryDisk.Owner owner, Path copy) {
    return configOf(owner.cluster(), owner.member(), copy);
  }

  private static RaftStoreConfig configOf(String cluster, MemberId member, Path directory) {
    return RaftStoreConfig.builder()
        .clusterName(cluster)
        .self(member.name(), "127.0.0.1:1")
        .dataDirectory(directory)
        .build();
  }

  /**
   * Seeds {@code directory} with the data, as a cluster whose only voter is that of {@code config}.
   * Returns the number of sequences that it has advanced.
   */
  private int bootstrap(RaftStoreConfig config, Path directory) {
    int incarnation = Incarnation.newNumber(RANDOM);
    ClusterId clusterId = new ClusterId(ClusterId.ofNewCluster(RANDOM).id(), true);
    List<MemberEntry> members = new ArrayList<>();
    members.add(new MemberEntry(config.self(), config.selfAddress(), true, incarnation, false));
    summary.members().stream()
        .filter(member -> !member.id().equals(config.self()))
        .map(ForceNewCluster::expected)
        .forEach(members::add);
    // The replay has raised the copy to the minimum version. An open rollback window stays open.
    ClusterVersion version = DirectoryDisk.versionOf(copy);
    MemberTable table =
        new MemberTable(
            members,
            Set.of(),
            Optional.empty(),
            List.of(),
            clusterId.id(),
            Optional.empty(),
            List.of(),
            version);
    long base = RANDOM.nextLong() | 1;
    long firstTerm = Math.max(DirectorySeed.termByClock(), summary.lastTerm().value() + 1);
    return DirectorySeed.fill(
        configOf(owner.cluster(), config.self(), directory),
        directory,
        (state, index, term) -> load(state, index, term, firstTerm),
        loaded ->
            new DirectorySeed.Beginning(
                table, clusterId, incarnation, base, firstTerm, table.version()));
  }

  /** The other members are readmitted as soon as they start with an empty directory. */
  private static MemberEntry expected(Member member) {
    return new MemberEntry(member.id(), member.address(), false, Incarnation.FIRST, member.voter());
  }

  private int load(OrderedStorage state, long index, long term, long firstTerm) {
    Path checkpoint = copy.resolveSibling("checkpoint");
    try (DirectoryDisk disk = DirectoryDisk.open(configOf(owner, copy));
        OrderedStorage old = disk.openState()) {
      old.checkpoint(checkpoint);
    }
    state.restore(checkpoint);
    long revision = RevisionJump.make(state, index, term, firstTerm);
    return SequenceJump.make(state, revision, SEQUENCE_JUMP);
  }
}
