package io.replistore.history.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Result;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.backup.BackupHeader;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.core.Backup;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import io.replistore.history.Operation;
import io.replistore.history.Request;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Writes backups, always to the same file, and restores them. A backup is recorded as a
 * linearizable read of all keys, so every check of reads also checks backups.
 */
final class BackupClient extends Client {
  private static final Duration PAUSE = Duration.ofMillis(100);

  private final Path file;
  private Revision last = Revision.ZERO;

  BackupClient(Traffic traffic, String workload, int number) {
    super(traffic, workload, number);
    try {
      file = Files.createTempDirectory("replistore-backup").resolve("backup");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  void step() {
    move();
    pause(PAUSE);
    endpoint().ifPresent(this::makeBackup);
  }

  private void makeBackup(Endpoint endpoint) {
    Request all = new Request.Kv(Op.range(KeyRange.all()));
    Operation made = note(endpoint, all, () -> restored(endpoint, endpoint.backup(file)));
    if (Files.exists(file)) {
      Backup backup = read();
      assertThat(backup.verify().revision())
          .as("the revision of the file")
          .isGreaterThanOrEqualTo(last);
      // A power failure may still undo a backup that was not acknowledged.
      last = made.isOk() ? backup.header().revision() : last;
    } else {
      assertThat(last).as("the previous backup").isEqualTo(Revision.ZERO);
    }
    if (made.isOk()) {
      readPast(endpoint, read());
    }
  }

  private Operation note(Endpoint endpoint, Request request, Supplier<Result> action) {
    return traffic()
        .recorder()
        .note(name(), workload(), endpoint.incarnation(), action, () -> request);
  }

  /** Reads the whole file at once, because it may be replaced at any time. */
  private Backup read() {
    try {
      byte[] bytes = Files.readAllBytes(file);
      return Backup.open("of " + name(), () -> new ByteArrayInputStream(bytes));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private RangeResult restored(Endpoint endpoint, Header made) {
    try (ReplicatedStore store =
        InMemoryStore.restore(
            read(), o -> o.everything().sequenceJump(0), o -> o.ticker(new ManualTicker()))) {
      assertThat(store.status().revision().value())
          .as("the revision of the restored store")
          .isGreaterThan(traffic().recorder().newestRevision());
      return response(endpoint, made, store.kv().range(KeyRange.all()).keyValues().stream());
    }
  }

  /** Reads a historical revision that the backup contains. */
  private void readPast(Endpoint endpoint, Backup backup) {
    BackupHeader header = backup.header();
    long oldest = header.compactRevision().map(Revision::value).orElse(1L);
    long newest = header.revision().value();
    Revision past = Revision.of(oldest + random().nextInt((int) (newest - oldest) + 1));
    Op.Range range = new Op.Range(KeyRange.all(), RangeOptions.DEFAULT.atRevision(past));
    note(
        endpoint,
        new Request.Stream(range),
        () -> {
          try (Stream<KeyValue> entries = backup.entries(KeyRange.all(), past)) {
            return response(endpoint, new Header(header.member(), past, new Term(0)), entries);
          }
        });
  }

  private static RangeResult response(Endpoint endpoint, Header header, Stream<KeyValue> entries) {
    List<KeyValue> written =
        entries
            .map(entry ->
                new KeyValue(
                    entry.key(),
                    endpoint.written(entry.value()),
                    entry.createRevision(),
                    entry.modRevision(),
                    entry.version(),
                    entry.lease()))
            .toList();
    return new RangeResult(header, written, false, written.size());
  }

  @Override
  void leave() throws IOException {
    try (Stream<Path> left = Files.list(file.getParent())) {
      for (Path each : left.toList()) {
        Files.delete(each);
      }
    }
    Files.delete(file.getParent());
  }
}
