package io.replistore.cli;

import io.replistore.api.backup.BackupSummary;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.StorageException;
import io.replistore.core.Backup;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks the integrity of backups. */
@Command(
    name = "verify",
    description = {
      "Checks the integrity of backups.",
      "Reads each file completely. Also accepts etcd snapshots, and the .changes files of"
          + " incremental backups.",
      "For a folder of scheduled backups, checks every file and reports gaps between them.",
      "The exit status is 1 if a file is corrupt or missing from a folder."
    })
@SuppressWarnings("NullAway.Init") // picocli injects the annotated fields.
final class VerifyCommand implements Callable<Integer> {
  /** The file name suffix of incremental backups. */
  private static final String CHANGES = ".changes";

  @Option(names = "--json", description = "Print one line of JSON per valid backup, or per folder.")
  private boolean asJson;

  @Parameters(
      paramLabel = "FILE",
      arity = "1..*",
      description = "Backups, or folders of scheduled backups.")
  private List<Path> files;

  private final Output out;
  private final PrintWriter errors;

  VerifyCommand(Output out, PrintWriter errors) {
    this.out = out;
    this.errors = errors;
  }

  /** What {@code --json} prints. */
  record Verified(String file, BackupSummary summary) {}

  record VerifiedEtcd(String file, EtcdContents etcd) {}

  @Override
  public Integer call() {
    return files.stream().mapToInt(this::verify).max().orElse(Replistore.DONE);
  }

  private int verify(Path file) {
    try {
      if (Files.isDirectory(file)) {
        return verifyFolder(file);
      }
      if (SnapshotFile.isSnapshot(file)) {
        printEtcd(file, EtcdImport.verify(file));
      } else if (file.toString().endsWith(CHANGES)) {
        printChanges(file, Backup.verifyChanges(file));
      } else {
        print(file, Backup.open(file).verify());
      }
      return Replistore.DONE;
    } catch (InvalidBackupException | StorageException e) {
      out.flush();
      errors.println(Replistore.message(e));
      return e instanceof InvalidBackupException ? Replistore.NO : Replistore.FAILED;
    }
  }

  private int verifyFolder(Path folder) {
    if (!FolderReport.hasBackups(folder)) {
      out.flush();
      errors.println(Replistore.message("the directory " + folder + " has no scheduled backups"));
      return Replistore.FAILED;
    }
    FolderReport report = FolderReport.read(folder, true);
    if (asJson) {
      out.json(report);
    } else {
      report.print(out);
      out.line(ByteText.ofMessage(report.verdict()));
    }
    return report.status();
  }

  private void print(Path file, BackupSummary summary) {
    if (asJson) {
      out.json(new Verified(file.toString(), summary));
    } else {
      print(file, summary, out);
    }
  }

  private void printEtcd(Path file, EtcdContents contents) {
    if (asJson) {
      out.json(new VerifiedEtcd(file.toString(), contents));
    } else {
      contents.print(file + ": valid etcd snapshot", out);
    }
  }

  private void printChanges(Path file, BackupSummary summary) {
    if (asJson) {
      out.json(new Verified(file.toString(), summary));
    } else {
      String name = ByteText.ofMessage(file.toString());
      out.line(name + ": valid, changes up to revision " + summary.revision().value());
    }
  }

  /** Prints the summary of the valid backup {@code file}. */
  static void print(Path file, BackupSummary summary, Output out) {
    String name = ByteText.ofMessage(file.toString());
    long revision = summary.revision().value();
    out.line(name + ": valid, " + summary.keys() + " keys at revision " + revision);
  }
}
