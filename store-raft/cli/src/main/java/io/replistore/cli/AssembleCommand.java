package io.replistore.cli;

import io.replistore.api.Revision;
import io.replistore.api.backup.BackupSummary;
import io.replistore.core.BackupArchive;
import io.replistore.core.BackupFolder;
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
          + " state at an earlier time or revision."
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

  @ArgGroup private @Nullable Moment moment;

  private final Output out;

  AssembleCommand(Output out) {
    this.out = out;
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
    VerifyCommand.print(file, assemble(new BackupArchive(new BackupFolder(folder), cluster)), out);
    return Replistore.DONE;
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
