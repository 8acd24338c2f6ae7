package io.replistore.core.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.Backup;
import io.replistore.core.BackupArchive;
import io.replistore.core.BackupFolder;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Point-in-time recovery from full and incremental backups. */
class BackupArchiveTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @TempDir Path directory;
  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  private final Random random = new Random(5);
  private final Map<Revision, List<KeyValue>> history = new TreeMap<>();
  private BackupTarget target;
  private BackupArchive archive;

  @BeforeEach
  void start() {
    target = new BackupFolder(directory.resolve("kept"));
    archive = new BackupArchive(target, "local");
    store
        .maintenance()
        .scheduleBackups(target, o -> o.keepLast(2).keepDaily(0).incrementalEvery(MINUTE));
    clock.advance(Duration.ZERO);
  }

  @AfterEach
  void close() {
    store.close();
  }

  private static List<KeyValue> entries(Stream<KeyValue> from) {
    try (Stream<KeyValue> entries = from) {
      return entries.toList();
    }
  }

  private void changeFor(int minutes) {
    for (int i = 0; i < minutes; i++) {
      for (int n = random.nextInt(4); n > 0; n--) {
        String key = "k" + random.nextInt(15);
        if (random.nextInt(3) == 0) {
          store.kv().delete(key);
        } else {
          store.kv().put(key, "v" + i);
        }
        history.put(store.status().revision(), entries(store.kv().stream(KeyRange.all())));
      }
      clock.advance(MINUTE);
    }
  }

  private List<KeyValue> assembled(Revision revision) {
    Path file = directory.resolve("assembled");
    assertThat(archive.assemble(file, revision).revision()).isEqualTo(revision);
    Backup backup = Backup.open(file);
    assertThat(backup.verify().keys()).isEqualTo(history.get(revision).size());
    return entries(backup.entries(KeyRange.all()));
  }

  private void assertAssembled(Stream<Revision> revisions) {
    List<Revision> some = revisions.toList();
    assertThat(some).isNotEmpty();
    some.forEach(at -> assertThat(assembled(at)).as("%s", at).isEqualTo(history.get(at)));
  }

  @Test
  void assemble_atAnyRevision_matchesTheStoreAtThatRevision() {
    changeFor(150);

    assertAssembled(history.keySet().stream().filter(at -> at.value() % 7 == 0));
    Revision last = store.status().revision();
    assertThat(archive.assemble(directory.resolve("newest")).revision()).isEqualTo(last);
    assertThatThrownBy(() -> archive.assemble(directory.resolve("no"), last.next()))
        .isInstanceOf(FutureRevisionException.class);
  }

  /** History is retained for 30 minutes, so the full backups do not cover the time between them. */
  @Test
  void assemble_whenTheHistoryIsShort_usesTheChanges() {
    for (int i = 0; i < 7; i++) {
      changeFor(30);
      store.kv().compact(store.status().revision());
    }

    long half = history.size() / 2;
    assertAssembled(
        history.keySet().stream().filter(at -> at.value() > half && at.value() % 5 == 0));
    assertThatThrownBy(() -> assembled(Revision.of(5))).isInstanceOf(CompactedException.class);
  }

  @Test
  void changes_alreadyCompacted_areReplacedByAFullBackup() throws Exception {
    store.kv().put("a", "1");
    store.kv().put("a", "2");
    store.kv().compact(store.status().revision());
    clock.advance(MINUTE);

    assertThat(target.list()).hasSize(2).allMatch(name -> name.endsWith(".backup"));
    history.put(store.status().revision(), entries(store.kv().stream(KeyRange.all())));
    changeFor(3);
    assertAssembled(history.keySet().stream());
  }

  @Test
  void assemble_atTime_containsWhatWasBackedUpByThen() {
    store.kv().put("a", "1");
    clock.advance(MINUTE);
    store.kv().put("a", "2");
    clock.advance(MINUTE);
    Path file = directory.resolve("then");

    archive.assemble(file, Instant.EPOCH.plus(MINUTE).plusSeconds(59));

    assertThat(Backup.open(file).get("a").orElseThrow().valueUtf8()).isEqualTo("1");
    assertThatThrownBy(() -> archive.assemble(file, Instant.EPOCH.minusSeconds(1)))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> new BackupArchive(target, "other").assemble(file))
        .isInstanceOf(InvalidArgumentException.class);
  }

  /** The newest backup's history covers the revision, but the backup no longer has the lease. */
  @Test
  void assemble_beforeALeaseEnded_restoresItsKeys() {
    LeaseId lease = store.leases().grant(Duration.ofHours(1)).id();
    Revision first = store.kv().put("a", "1", o -> o.lease(lease)).revision();
    clock.advance(MINUTE);
    Revision last = store.kv().put("b", "1", o -> o.lease(lease)).revision();
    store.leases().revoke(lease);
    changeFor(70);

    assertThat(restored(first)).containsExactly("a");
    assertThat(restored(last)).as("between two files").containsExactly("a", "b");
  }

  private List<String> restored(Revision revision) {
    Path file = directory.resolve("assembled");
    archive.assemble(file, revision);
    try (ReplicatedStore restored = InMemoryStore.restore(Backup.open(file))) {
      return entries(restored.kv().stream(KeyRange.all())).stream().map(KeyValue::keyUtf8).toList();
    }
  }

  @Test
  void assemble_damagedFile_onlyMattersIfItIsNeeded() throws Exception {
    target.write("local-19690101T000000.000Z.backup", out -> {});
    changeFor(5);
    Path file = directory.resolve("newest");
    assertThat(archive.assemble(file).revision()).isEqualTo(store.status().revision());

    target.write("local-20300101T000000.000Z.changes", out -> out.write(1));
    assertThatThrownBy(() -> archive.assemble(file)).isInstanceOf(InvalidBackupException.class);
    assertAssembled(history.keySet().stream());
  }

  @Test
  void assemble_changesFileIsMissing_reportsTheGap() throws Exception {
    for (int i = 0; i < 3; i++) {
      store.kv().put("a", "v" + i);
      clock.advance(MINUTE);
    }
    target.delete("local-19700101T000200.000Z.changes");
    Path file = directory.resolve("newest");

    assertThatThrownBy(() -> archive.assemble(file))
        .isInstanceOfSatisfying(
            InvalidBackupException.class,
            e -> assertThat(e.problem()).isEqualTo(InvalidBackupException.Problem.INCOMPLETE))
        .hasMessageContainingAll("revisions 3 to 3 is missing", "assemble revision 2");
    assertThat(archive.assemble(file, Revision.of(2)).keys()).isOne();

    target.delete("local-19700101T000000.000Z.backup");
    assertThatThrownBy(() -> archive.assemble(file)).hasMessageContaining("the full backup before");
  }

  @Test
  void assemble_newestFullBackupIsDamaged_usesTheChangesInstead() throws Exception {
    changeFor(65);
    Path damaged = directory.resolve("kept/local-19700101T010000.001Z.backup");
    byte[] bytes = Files.readAllBytes(damaged);
    Files.write(damaged, Arrays.copyOf(bytes, bytes.length - 1));

    assertAssembled(Stream.of(store.status().revision()));
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void files_areReadableByTheOwnerOnly() throws Exception {
    changeFor(5);
    archive.assemble(directory.resolve("assembled"));
    store.maintenance().backup(directory.resolve("manual"));

    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path path : paths.skip(1).toList()) {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
            .as("%s", path)
            .isEqualTo(Files.isDirectory(path) ? "rwx------" : "rw-------");
      }
    }
  }

  @Test
  void changes_areNotAStandaloneBackup() throws Exception {
    changeFor(5);
    String changes =
        target.list().stream().filter(name -> name.endsWith(".changes")).findFirst().orElseThrow();

    assertThatThrownBy(() -> Backup.open("it", () -> target.read(changes)))
        .hasMessageContaining("is an incremental backup");
  }
}
