package io.replistore.cli;

import io.replistore.raft.RaftRecovery;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Backs up the data directory of a stopped member. */
@Command(
    name = "backup",
    description = {
      "Backs up the data directory of a stopped member.",
      "The backup contains everything that this member received, so choose the member with"
          + " the highest term and index (see 'inspect'). To back up a running cluster, use the"
          + " Java API or 'etcdctl snapshot save'."
    })
@SuppressWarnings("NullAway.Init") // picocli injects the annotated fields.
final class BackupCommand implements Callable<Integer> {
  @Parameters(
      index = "0",
      paramLabel = "DIRECTORY",
      description = "The member's data directory. It is not modified.")
  private Path directory;

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "The backup file to write. An existing file is replaced atomically.")
  private Path file;

  @Option(names = "--without-history", description = "Omit the history of keys.")
  private boolean withoutHistory;

  private final Output out;

  BackupCommand(Output out) {
    this.out = out;
  }

  @Override
  public Integer call() {
    List<String> findings = RaftRecovery.summarize(directory).findings();
    VerifyCommand.print(
        file,
        RaftRecovery.backup(directory, file, o -> withoutHistory ? o.withoutHistory() : o),
        out);
    findings.forEach(finding -> out.line("warning: " + ByteText.ofMessage(finding)));
    return Replistore.DONE;
  }
}
