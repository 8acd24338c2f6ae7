package io.replistore.examples.demo;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares one member's data with the files on disk and with the reported write outcomes. */
final class FinalCheck {
  private final ReplicatedStore member;
  private final Revision revision;
  private long files;
  private long bytes;
  private long changedOnDisk;
  private long acknowledged;

  FinalCheck(ReplicatedStore member, Revision revision) {
    this.member = member;
    this.revision = revision;
  }

  /** Compares every byte below {@code prefix} with the file on disk. */
  void compareFiles(String prefix, List<ImportedFile> imported) {
    Map<Bytes, ImportedFile> expected =
        imported.stream().collect(Collectors.toMap(ImportedFile::key, Function.identity()));
    try (Stream<KeyValue> stored = localRange(prefix)) {
      stored.forEach(each -> compareFile(each, take(expected, each.key())));
    }
    NotSoException.unless(expected.isEmpty(), where() + "is missing " + expected.keySet());
  }

  /** Checks that every acknowledged write is present, and every rejected write absent. */
  void compareWrites(Map<String, Fate> fates) {
    Map<String, String> stored = new HashMap<>();
    try (Stream<KeyValue> range = localRange(Writer.PREFIX)) {
      range.forEach(each -> stored.put(each.keyUtf8(), each.valueUtf8()));
    }
    fates.forEach((key, fate) -> compareWrite(key, fate, stored.containsKey(key)));
    stored.forEach(this::compareValue);
    NotSoException.unless(
        fates.keySet().containsAll(stored.keySet()), where() + "has unexpected keys");
  }

  long files() {
    return files;
  }

  long bytes() {
    return bytes;
  }

  /** The number of files that changed on disk after the import. */
  long changedOnDisk() {
    return changedOnDisk;
  }

  long acknowledged() {
    return acknowledged;
  }

  private Stream<KeyValue> localRange(String prefix) {
    return member.kv().stream(
        KeyRange.prefix(prefix), o -> o.serializable().notOlderThan(revision));
  }

  private void compareFile(KeyValue stored, ImportedFile file) {
    if (!isOnDisk(file, stored.value())) {
      NotSoException.unless(
          file.hasContent(stored.value()), where() + "has wrong content for " + stored.key());
      changedOnDisk++;
    }
    files++;
    bytes += stored.value().length();
  }

  private ImportedFile take(Map<Bytes, ImportedFile> expected, Bytes key) {
    return NotSoException.present(expected.remove(key), where() + "has an unexpected key: " + key);
  }

  private static boolean isOnDisk(ImportedFile file, Bytes content) {
    try {
      return content.equals(Bytes.of(Files.readAllBytes(file.path())));
    } catch (IOException e) {
      return false;
    }
  }

  private void compareWrite(String key, Fate fate, boolean isThere) {
    NotSoException.unless(
        isThere || fate != Fate.ACKNOWLEDGED, where() + "lost an acknowledged write: " + key);
    NotSoException.unless(
        !isThere || fate != Fate.REFUSED, where() + "applied a rejected write: " + key);
    acknowledged += fate == Fate.ACKNOWLEDGED ? 1 : 0;
  }

  private void compareValue(String key, String value) {
    NotSoException.unless(
        value.equals(Writer.valueOf(key)), where() + "has a wrong value for " + key);
  }

  private String where() {
    return "member " + DemoCluster.nameOf(member) + " ";
  }
}
