package io.replistore.raft.internal.recovery;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Term;
import io.replistore.api.backup.BackupOptions;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.Remains;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StorageException;
import io.replistore.core.backup.RevisionJump;
import io.replistore.core.backup.StateSaver;
import io.replistore.core.members.Incarnation;
import io.replistore.core.members.MemberEntry;
import io.replistore.core.members.MemberTable;
import io.replistore.core.storage.DurableFiles;
import io.replistore.core.storage.OrderedStorage;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.MemberEnvironment;
import io.replistore.raft.internal.RaftMember;
import io.replistore.raft.internal.context.PauseGate;
import io.replistore.raft.internal.disk.DirectoryDisk;
import io.replistore.raft.internal.founding.Founding;
import io.replistore.raft.internal.transport.InProcessNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Replays a closed member's entire log and bootstraps a new cluster from the result. The member
 * runs on a copy of its directory, isolated from the network.
 */
public final class LastMember {
  private static final SecureRandom RANDOM = new SecureRandom();

  private final DirectoryDisk.Owner owner;
  private final Path copy;
  private final Remains remains;

  private LastMember(DirectoryDisk.Owner owner, Path copy, Remains remains) {
    this.owner = owner;
    this.copy = copy;
    this.remains = remains;
  }

  /** See {@code RaftRecovery.inspect}. */
  public static Remains inspect(Path directory) {
    return with(directory, directory, last -> last.remains);
  }

  /** See {@code RaftRecovery.backup}. */
  public static BackupSummary backup(Path directory, Path file, BackupOptions options) {
    return with(
        directory,
        directory,
        last -> {
          try (DirectoryDisk disk = DirectoryDisk.open(configOf(last.owner, last.copy));
              OrderedStorage state = disk.openState()) {
            return new StateSaver(last.owner.cluster(), last.owner.member())
                .save(state, file, options, Instant.now());
          }
        });
  }

  /** See {@code RaftRecovery.foundAnew}. */
  public static Remains foundAnew(RaftStoreConfig config, Path left) {
    return with(
        left,
        config.dataDirectory(),
        last -> {
          try (DirectoryDisk disk = DirectoryDisk.open(configOf(last.owner, last.copy))) {
            new OtherMembers(config, last.remains)
                .requireLost(MemberEnvironment.real(config).network(), disk);
          }
          last.found(config);
          return last.remains;
        });
  }

  @FunctionalInterface
  private interface Use<T> {
    T apply(LastMember last) throws IOException;
  }

  /**
   * Runs {@code use} on a temporary copy of {@code directory}.
   *
   * @param near the path next to which the copy is created
   */
  private static <T> T with(Path directory, Path near, Use<T> use) {
    Path place = near.toAbsolutePath();
    Path parent = place.getParent() == null ? place : place.getParent();
    try {
      Path temporary = Files.createTempDirectory(parent, place.getFileName() + ".copy");
      try {
        Path copy = temporary.resolve("member");
        DirectoryDisk.Owner owner = DirectoryDisk.copy(directory, copy);
        return use.apply(new LastMember(owner, copy, replay(owner, copy)));
      } finally {
        DurableFiles.deleteTree(temporary);
      }
    } catch (IOException e) {
      throw new StorageException("cannot copy the data directory " + directory, e);
    }
  }

  private static RaftStoreConfig configOf(DirectoryDisk.Owner owner, Path copy) {
    return RaftStoreConfig.builder()
        .clusterName(owner.cluster())
        .self(owner.member().name(), "127.0.0.1:1")
        .dataDirectory(copy)
        .build();
  }

  private static Remains replay(DirectoryDisk.Owner owner, Path copy) {
    MemberEnvironment alone = MemberEnvironment.onDisk(new InProcessNetwork(0), new PauseGate());
    RaftMember member = RaftMember.open(configOf(owner, copy), alone);
    try (ReplicatedStore store = member.store()) {
      RaftMember.LastEntry last = member.applyAll();
      List<Member> members = store.cluster().members();
      return new Remains(
          owner.cluster(),
          owner.member(),
          member.founding(),
          members,
          new Term(last.term()),
          last.index(),
          store.status().revision());
    }
  }

  /** Seeds the directory in {@code config} with the data, as a cluster with one voter. */
  private void found(RaftStoreConfig config) {
    if (!config.clusterName().equals(owner.cluster())) {
      throw new InvalidConfigException(
          "clusterName",
          config.clusterName(),
          "must match the cluster name in the data, " + owner.cluster());
    }
    int incarnation = Incarnation.newNumber(RANDOM);
    Founding founding = new Founding(Founding.ofNewCluster(RANDOM).id(), true);
    List<MemberEntry> members = new ArrayList<>();
    members.add(new MemberEntry(config.self(), config.selfAddress(), true, incarnation, false));
    remains.members().stream()
        .filter(member -> !member.id().equals(config.self()))
        .map(LastMember::expected)
        .forEach(members::add);
    MemberTable table =
        new MemberTable(members, Set.of(), Optional.empty(), List.of(), founding.id());
    long base = RANDOM.nextLong() | 1;
    long firstTerm = Math.max(DirectorySeed.termByClock(), remains.lastTerm().value() + 1);
    Long unused =
        DirectorySeed.fill(
            config,
            (state, index, term) -> load(state, index, term, firstTerm),
            loaded ->
                new DirectorySeed.Beginning(
                    table, founding, incarnation, base, firstTerm, table.version()));
  }

  /** The other members are readmitted as soon as they start with an empty directory. */
  private static MemberEntry expected(Member member) {
    return new MemberEntry(member.id(), member.address(), false, Incarnation.FIRST, member.voter());
  }

  private long load(OrderedStorage state, long index, long term, long firstTerm) {
    Path checkpoint = copy.resolveSibling("checkpoint");
    try (DirectoryDisk disk = DirectoryDisk.open(configOf(owner, copy));
        OrderedStorage old = disk.openState()) {
      old.checkpoint(checkpoint);
    }
    state.restore(checkpoint);
    return RevisionJump.make(state, index, term, firstTerm);
  }
}
