package io.replistore.cli;

import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.backup.RestoreOptions;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.core.Backup;
import io.replistore.core.internal.engine.state.SequenceJump;
import io.replistore.core.internal.store.backup.Restored;
import io.replistore.core.internal.store.backup.format.BackedUpLease;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.RaftMember;
import io.replistore.raft.internal.control.recovery.BackupRestore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restores a backup into the data directory of a member. */
@Command(
    name = "restore",
    description = {
      "Restores a backup into the empty data directory of a member of a new cluster.",
      "Run this for every initial member, with the same backup and options, then start the"
          + " members. If it fails, run it again: a partially restored directory is never opened.",
      "Leases restart with their full TTL. Locks, claims and service registrations are dropped."
          + " Ephemeral keys are kept.",
      "Also restores a snapshot of etcd 3.4 to 3.8, with all leases, users and roles. It may be compressed with gzip or zip."
    })
@SuppressWarnings("NullAway.Init") // picocli injects the annotated fields.
final class RestoreCommand implements Callable<Integer> {
  static final String ASSUMED_TTL_WARNING =
      "keys whose TTL is not in the backup expire after "
          + BackedUpLease.ASSUMED_TTL.toMinutes()
          + " minutes";

  @Parameters(index = "0", paramLabel = "FILE", description = "The backup or etcd snapshot.")
  private Path file;

  @Parameters(
      index = "1",
      paramLabel = "DIRECTORY",
      description = "The empty data directory to start the member with afterwards.")
  private Path directory;

  @Option(
      names = "--self",
      paramLabel = "NAME",
      required = true,
      description = "The name of this member.")
  private String self;

  @Option(
      names = "--peers",
      paramLabel = "NAME=ADDRESS",
      required = true,
      split = ",",
      description = "All initial members, including this one, as in their configuration.")
  private Map<String, String> peers;

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "The name of the new cluster. Default: the name in the backup.")
  private @Nullable String cluster;

  @Option(
      names = "--revision",
      paramLabel = "N",
      description = "Restore the state at this revision.")
  private @Nullable Long revision;

  @Option(
      names = "--everything",
      description = "Also restore locks, claims and service registrations.")
  private boolean everything;

  @Option(
      names = "--beyond",
      paramLabel = "N",
      description =
          "Continue above this revision. Needed if a clock is or was wrong, or an earlier"
              + " release has restored the cluster since the backup.")
  private @Nullable Long beyond;

  @Option(
      names = "--sequence-jump",
      paramLabel = "N",
      description = "How many numbers each sequence skips. Default: ${DEFAULT-VALUE}.")
  private long sequenceJump = RestoreOptions.DEFAULT.sequenceJump();

  @Option(
      names = "--limit",
      paramLabel = "NAME=NUMBER",
      description = "A non-default store limit, such as quotaBytes=8589934592.")
  private Map<String, Long> limits = Map.of();

  private final Output out;

  RestoreCommand(Output out) {
    this.out = out;
  }

  @Override
  public Integer call() {
    EtcdDirectory.requireOutside(directory);
    if (!SnapshotFile.isSnapshot(file)) {
      String name = clusterName(file);
      Restored restored = BackupRestore.restore(RaftMember::replay, config(name), file, options());
      print(restored.summary().keys(), name);
      printDeviations(restored);
      return Replistore.DONE;
    }
    EtcdDirectory.requireNoMember(directory);
    try (TemporaryBackup backup = new TemporaryBackup()) {
      EtcdContents contents = EtcdImport.forRestore(file, backup.path(), limits());
      String name = clusterName(backup.path());
      // Clients of etcd keep their leases, including those without keys.
      Restored restored =
          BackupRestore.restore(
              RaftMember::replay, config(name), backup.path(), options().everything());
      EtcdDirectory.keepEtcdOut(directory);
      contents.print(file + ": etcd snapshot", out);
      print(contents.keys(), name);
      printDeviations(restored);
      return Replistore.DONE;
    }
  }

  private String clusterName(Path backup) {
    return cluster == null ? Backup.open(backup).header().cluster() : cluster;
  }

  private void print(long keys, String name) {
    out.line("restored " + keys + " keys for member " + self + " of cluster " + name);
    out.line(
        "initial members: "
            + String.join(", ", peers.keySet())
            + "; the member will not start if its configuration lists others");
  }

  private void printDeviations(Restored restored) {
    if (restored.heldKeysDropped() > 0) {
      out.line(
          "dropped "
              + restored.heldKeysDropped()
              + " keys of locks, claims and service registrations");
    }
    if (restored.sequencesAdvanced() > 0) {
      out.line(SequenceJump.describe(restored.sequencesAdvanced(), sequenceJump));
    }
    if (restored.keysWithAssumedTtl() > 0) {
      out.line("warning: " + restored.keysWithAssumedTtl() + " " + ASSUMED_TTL_WARNING);
    }
  }

  private RaftStoreConfig config(String name) {
    String address = peers.get(self);
    if (address == null) {
      throw new InvalidArgumentException("--peers", peers.toString(), "must include " + self);
    }
    return RaftStoreConfig.builder()
        .clusterName(name)
        .self(self, address)
        .peers(
            peers.entrySet().stream()
                .map(peer -> peer.getKey() + "=" + peer.getValue())
                .toArray(String[]::new))
        .dataDirectory(directory)
        .limits(limits())
        // A restore opens no connections.
        .allowPlaintextOutsideLoopback()
        .build();
  }

  private RestoreOptions options() {
    RestoreOptions options = RestoreOptions.DEFAULT.sequenceJump(sequenceJump);
    RestoreOptions chosen = everything ? options.everything() : options;
    chosen = revision == null ? chosen : chosen.atRevision(Revision.of(revision));
    return beyond == null ? chosen : chosen.beyond(Revision.of(beyond));
  }

  private StoreLimits limits() {
    StoreLimits.Builder builder = StoreLimits.builder();
    limits.forEach((name, number) -> set(builder, name, number));
    return builder.build();
  }

  /** Only the limits that restored data can exceed, and those that must be at least as large. */
  private static void set(StoreLimits.Builder builder, String name, long number) {
    switch (name) {
      case "keyBytesMax" -> builder.keyBytesMax(intOf(name, number));
      case "valueBytesMax" -> builder.valueBytesMax(intOf(name, number));
      case "requestBytesMax" -> builder.requestBytesMax(intOf(name, number));
      case "responseBytesMax" -> builder.responseBytesMax(number);
      case "quotaBytes" -> builder.quotaBytes(number);
      case "leaseTtlMax" -> builder.leaseTtlMax(Duration.ofMillis(number));
      default ->
          throw new InvalidArgumentException(
              "--limit",
              name,
              "must be one of keyBytesMax, valueBytesMax, requestBytesMax, responseBytesMax,"
                  + " quotaBytes and leaseTtlMax");
    }
  }

  private static int intOf(String name, long number) {
    if (number != (int) number) {
      throw new InvalidArgumentException(name, Long.toString(number), "must be below 2 GiB");
    }
    return (int) number;
  }
}
