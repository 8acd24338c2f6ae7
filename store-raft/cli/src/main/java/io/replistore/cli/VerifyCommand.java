package io.replistore.cli;

import io.replistore.api.backup.BackupSummary;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.StorageException;
import io.replistore.core.Backup;
import java.io.PrintWriter;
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
      "Reads each file completely. Also accepts the .changes files of incremental backups.",
      "The exit status is 1 if a file is corrupt."
    })
@SuppressWarnings("NullAway.Init") // picocli injects the annotated fields.
final class VerifyCommand implements Callable<Integer> {
  /** The file name suffix of incremental backups. */
  private static final String CHANGES = ".changes";

  @Option(names = "--json", description = "Print one line of JSON per valid backup.")
  private boolean asJson;

  @Parameters(paramLabel = "FILE", arity = "1..*", description = "The backups.")
  private List<Path> files;

  private final Output out;
  private final PrintWriter errors;

  VerifyCommand(Output out, PrintWriter errors) {
    this.out = out;
    this.errors = errors;
  }

  /** What {@code --json} prints. */
  record Verified(String file, BackupSummary summary) {}

  @Override
  public Integer call() {
    return files.stream().mapToInt(this::verify).max().orElse(Replistore.DONE);
  }

  private int verify(Path file) {
    try {
      if (file.toString().endsWith(CHANGES)) {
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

  private void print(Path file, BackupSummary summary) {
    if (asJson) {
      out.json(new Verified(file.toString(), summary));
    } else {
      print(file, summary, out);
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
