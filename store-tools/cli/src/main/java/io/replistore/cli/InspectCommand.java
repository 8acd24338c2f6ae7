package io.replistore.cli;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.backup.BackupHeader;
import io.replistore.api.cluster.DirectorySummary;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.core.Backup;
import io.replistore.raft.RaftRecovery;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the contents of a backup or a backup folder, or the state of a data directory. */
@Command(
    name = "inspect",
    description = {
      "Shows the contents of a backup or a backup folder, or the state of a data directory.",
      "For a backup, prints its header, one key or a list of keys. For the data directory of"
          + " a stopped member, prints its last log entry and the membership. For a folder of"
          + " scheduled backups, lists its clusters, files and gaps.",
      "Each line has the key, a tab and the value. Non-printable bytes are escaped as \\xff,"
          + " \\n or \\t, and a backslash as \\\\. Keys in arguments use the same escapes.",
      "The exit status is 1 if KEY does not exist."
    })
@SuppressWarnings("NullAway.Init") // picocli injects the annotated fields.
final class InspectCommand implements Callable<Integer> {
  @Parameters(
      index = "0",
      paramLabel = "FILE",
      description =
          "A backup, an etcd snapshot, a folder of scheduled backups, or a data directory.")
  private Path file;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "KEY",
      description = "The key to show. Default: the backup's header.")
  private @Nullable Bytes key;

  @ArgGroup private @Nullable Listed listed;

  @Option(names = "--revision", paramLabel = "N", description = "Read keys at this revision.")
  private @Nullable Long revision;

  @Option(names = "--limit", paramLabel = "N", description = "List at most N keys.")
  private long limit = Long.MAX_VALUE;

  @ArgGroup private Form form = new Form();

  private final Output out;
  private final PrintWriter errors;

  InspectCommand(Output out, PrintWriter errors) {
    this.out = out;
    this.errors = errors;
  }

  /** The keys to list. */
  private static final class Listed {
    @Option(
        names = "--prefix",
        paramLabel = "TEXT",
        description = "List the keys with this prefix.")
    private Bytes prefix = Bytes.empty();

    @Option(names = "--all", description = "List all keys.")
    @SuppressWarnings("unused") // Implied by the presence of the group.
    private boolean all;
  }

  /** The output format. */
  private static final class Form {
    @Option(names = "--json", description = "Print JSON, including revisions and leases.")
    private boolean json;

    @Option(names = "--keys-only", description = "Omit the values.")
    private boolean keysOnly;

    @Option(names = "--raw", description = "Print only the values, as raw bytes.")
    private boolean raw;
  }

  @Override
  public Integer call() {
    if (key != null && listed != null) {
      throw new InvalidArgumentException(
          "KEY", key.toString(), "cannot be combined with --prefix or --all");
    }
    if (Files.isDirectory(file)) {
      return inspectDirectory();
    }
    return SnapshotFile.isSnapshot(file) ? inspectEtcd() : inspect(Backup.open(file));
  }

  private int inspectEtcd() {
    if (key != null || listed != null) {
      try (TemporaryBackup backup = new TemporaryBackup()) {
        EtcdImport.forReading(file, backup.path());
        return inspect(Backup.open(backup.path()));
      }
    }
    EtcdContents contents = EtcdImport.verify(file);
    if (form.json) {
      out.json(contents);
    } else {
      contents.print(file + ": etcd snapshot", out);
    }
    return Replistore.DONE;
  }

  private int inspect(Backup backup) {
    Revision at = revision == null ? backup.header().revision() : Revision.of(revision);
    if (key != null) {
      return printKey(backup.get(key, at), key, at);
    }
    if (listed == null) {
      printHeader(backup.header());
    } else {
      printList(backup, KeyRange.prefix(listed.prefix), at);
    }
    return Replistore.DONE;
  }

  private int inspectDirectory() {
    if (key != null || listed != null) {
      throw new InvalidArgumentException(
          "FILE",
          file.toString(),
          "is a directory; run 'backup' or 'assemble' on it to see its keys");
    }
    if (FolderReport.hasBackups(file)) {
      return inspectFolder();
    }
    DirectorySummary summary = RaftRecovery.summarize(file);
    if (form.json) {
      out.json(summary);
      return Replistore.DONE;
    }
    row("cluster", summary.cluster());
    row("cluster ID", summary.clusterId().orElse("none"));
    row("member", summary.member());
    row("last entry", "index " + summary.lastIndex() + ", term " + summary.lastTerm().value());
    row("revision", summary.revision().value());
    summary
        .members()
        .forEach(one -> row(one.voter() ? "voter" : "learner", one.id() + " at " + one.address()));
    summary.findings().forEach(finding -> row("warning", finding));
    return Replistore.DONE;
  }

  private int inspectFolder() {
    FolderReport report = FolderReport.read(file, false);
    if (form.json) {
      out.json(report);
    } else {
      report.print(out);
    }
    return Replistore.DONE;
  }

  private void printList(Backup backup, KeyRange range, Revision at) {
    if (limit < 1) {
      throw new InvalidArgumentException("--limit", Long.toString(limit), "must be at least 1");
    }
    try (Stream<KeyValue> entries = backup.entries(range, at)) {
      entries.limit(limit).forEach(this::print);
    }
  }

  private int printKey(Optional<KeyValue> found, Bytes key, Revision at) {
    if (found.isEmpty()) {
      String shown = ByteText.of(key);
      errors.println(Replistore.message("no key " + shown + " at revision " + at.value()));
      return Replistore.NO;
    }
    print(found.get());
    return Replistore.DONE;
  }

  private void print(KeyValue entry) {
    if (form.raw) {
      out.raw(entry.value());
    } else if (form.json) {
      out.json(entry);
    } else if (form.keysOnly) {
      out.line(ByteText.of(entry.key()));
    } else {
      out.line(ByteText.of(entry.key()) + "\t" + ByteText.of(entry.value()));
    }
  }

  private void printHeader(BackupHeader header) {
    if (form.json) {
      out.json(header);
      return;
    }
    row("cluster", header.cluster());
    row("cluster ID", header.clusterId().orElse("none"));
    row("written by", header.member() + ", release " + header.release());
    row("created", header.createdAt());
    row("revision", header.revision().value());
    row("history", history(header));
    row("data", header.liveBytes() + " bytes");
  }

  private static String history(BackupHeader header) {
    return header
        .compactRevision()
        .map(from -> from.equals(header.revision()) ? "none" : "from revision " + from.value())
        .orElse("all");
  }

  private void row(String name, Object value) {
    out.line(String.format("%-12s%s", name, ByteText.ofMessage(value.toString())));
  }
}
