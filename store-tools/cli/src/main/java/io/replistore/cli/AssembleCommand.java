package io.replistore.cli;

import io.replistore.api.Revision;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.error.AmbiguousBackupException;
import io.replistore.core.BackupArchive;
import io.replistore.core.BackupFolder;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Combines scheduled full and incremental backups into one backup. */
@Command(
    name = "assemble",
    description = {
      "Builds one backup from a folder of scheduled backups.",
      "By default it contains the latest state. With incremental backups, it can contain the"
          + " state at an earlier time or revision.",
      "If the folder has several clusters with this name, they are listed, and --cluster-id is"
          + " required. A restored cluster is chosen over those that it replaced."
    })
@SuppressWarnings("NullAway.Init") // picocli injects the annotated fields.
final class AssembleCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "FOLDER", description = "The folder of scheduled backups.")
  private Path folder;

  @Parameters(index = "1", paramLabel = "FILE", description = "The backup file to write.")
  private Path file;

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      required = true,
      description = "The name of the cluster.")
  private String cluster;

  @Option(
      names = "--cluster-id",
      paramLabel = "ID",
      description = "The cluster to use if several have this name; see 'inspect FOLDER'.")
  private @Nullable String clusterId;

  @ArgGroup private @Nullable Moment moment;

  private final Output out;
  private final PrintWriter errors;

  AssembleCommand(Output out, PrintWriter errors) {
    this.out = out;
    this.errors = errors;
  }

  /** The point in time to restore. */
  private static final class Moment {
    @Option(
        names = "--time",
        paramLabel = "TIME",
        description = "Use the state at this time, such as 2026-12-21T13:10:00Z.")
    private @Nullable Instant time;

    @Option(names = "--revision", paramLabel = "N", description = "Use the state at this revision.")
    private long revision;
  }

  @Override
  public Integer call() {
    BackupArchive all = new BackupArchive(new BackupFolder(folder), cluster);
    try {
      VerifyCommand.print(file, assemble(clusterId == null ? all : all.clusterId(clusterId)), out);
      return Replistore.DONE;
    } catch (AmbiguousBackupException e) {
      errors.println(
          Replistore.message(
              "%s has backups of %s clusters named \"%s\"; choose one with --cluster-id:"
                  .formatted(folder, e.clusters().size(), cluster)));
      e.clusters().forEach(one -> errors.println("  " + ByteText.ofMessage(one.toString())));
      return Replistore.FAILED;
    }
  }

  private BackupSummary assemble(BackupArchive archive) {
    if (moment == null) {
      return archive.assemble(file);
    }
    return moment.time == null
        ? archive.assemble(file, Revision.of(moment.revision))
        : archive.assemble(file, moment.time);
  }
}
