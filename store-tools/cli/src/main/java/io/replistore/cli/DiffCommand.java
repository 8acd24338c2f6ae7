package io.replistore.cli;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.backup.BackupDifference;
import io.replistore.core.Backup;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares two backups. */
@Command(
    name = "diff",
    description = {
      "Compares two backups.",
      "Lines begin with - for an entry only in BEFORE, + for one only in AFTER, and ~ for a"
          + " key that has the same value but was rewritten or attached to another lease.",
      "The exit status is 1 if the backups differ."
    })
@SuppressWarnings("NullAway.Init") // picocli injects the annotated fields.
final class DiffCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "BEFORE", description = "The first backup.")
  private Path before;

  @Parameters(index = "1", paramLabel = "AFTER", description = "The second backup.")
  private Path after;

  @Option(
      names = "--prefix",
      paramLabel = "TEXT",
      description = "Compare only the keys with this prefix.")
  private Bytes prefix = Bytes.empty();

  @Option(names = "--values", description = "Compare only values (omit the ~ lines).")
  private boolean valuesOnly;

  @Option(names = "--json", description = "Print one line of JSON per key.")
  private boolean asJson;

  private final Output out;

  DiffCommand(Output out) {
    this.out = out;
  }

  @Override
  public Integer call() {
    KeyRange range = KeyRange.prefix(prefix);
    int status = Replistore.DONE;
    try (Stream<BackupDifference> all = Backup.open(before).differences(Backup.open(after))) {
      Iterator<BackupDifference> wanted =
          all.filter(one -> range.contains(one.key()))
              .filter(one -> !valuesOnly || !hasSameValue(one))
              .iterator();
      while (wanted.hasNext()) {
        print(wanted.next());
        status = Replistore.NO;
      }
    }
    return status;
  }

  private static boolean hasSameValue(BackupDifference one) {
    return one.before().map(KeyValue::value).equals(one.after().map(KeyValue::value));
  }

  private void print(BackupDifference one) {
    if (asJson) {
      out.json(one);
    } else if (hasSameValue(one)) {
      one.after().ifPresent(entry -> print("~ ", entry));
    } else {
      one.before().ifPresent(entry -> print("- ", entry));
      one.after().ifPresent(entry -> print("+ ", entry));
    }
  }

  private void print(String sign, KeyValue entry) {
    out.line(sign + ByteText.of(entry.key()) + "\t" + ByteText.of(entry.value()));
  }
}
