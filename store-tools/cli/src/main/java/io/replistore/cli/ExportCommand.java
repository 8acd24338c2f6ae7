package io.replistore.cli;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.raft.RaftRecovery;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes an etcd snapshot. */
@Command(
    name = "export",
    description = {
      "Writes an etcd snapshot, for 'etcdutl snapshot restore'.",
      "It has the current keys with their revisions, the leases, and the users and roles."
          + " History and passwords that were set in Replistore are not exported.",
      "etcd continues one billion revisions after the source, so that clients list again."
    })
@SuppressWarnings("NullAway.Init") // picocli injects the annotated fields.
final class ExportCommand implements Callable<Integer> {
  @Parameters(
      index = "0",
      paramLabel = "SOURCE",
      description = "A backup, or the data directory of a stopped member.")
  private Path source;

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "The snapshot to write. It must not exist yet.")
  private Path file;

  @Option(
      names = "--disable-auth",
      description =
          "Export users and roles, but with authentication disabled. Required if the password of"
              + " root was set in Replistore.")
  private boolean disablesAuth;

  private final Output out;

  ExportCommand(Output out) {
    this.out = out;
  }

  @Override
  public Integer call() {
    if (Files.exists(file)) {
      // It may be the source, or the snapshot that is kept for a rollback.
      throw new InvalidArgumentException("FILE", file.toString(), "must not exist yet");
    }
    if (!Files.isDirectory(source)) {
      export(source);
    } else if (FolderReport.hasBackups(source)) {
      throw new InvalidArgumentException(
          "SOURCE", source.toString(), "is a folder of backups; run 'assemble' on it first");
    } else {
      List<String> findings = RaftRecovery.summarize(source).findings();
      try (TemporaryBackup backup = new TemporaryBackup()) {
        RaftRecovery.backup(source, backup.path(), options -> options);
        export(backup.path());
      }
      findings.forEach(finding -> out.line("warning: " + ByteText.ofMessage(finding)));
    }
    return Replistore.DONE;
  }

  private void export(Path backup) {
    EtcdExport.write(backup, file, disablesAuth).print(file + ": etcd snapshot", out);
  }
}
