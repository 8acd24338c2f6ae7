package io.replistore.core.internal.store.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.backup.BackupHeader;
import io.replistore.api.backup.RestoreOptions;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.Backup;
import io.replistore.core.BackupArchive;
import io.replistore.core.BackupFolder;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.frontend.Touches;
import io.replistore.core.internal.store.backup.format.BackedUpLease;
import io.replistore.core.internal.store.backup.format.BackupContents;
import io.replistore.core.internal.store.backup.format.BackupReader;
import io.replistore.core.internal.store.backup.format.BackupSource;
import io.replistore.core.internal.store.backup.format.BackupWriter;
import io.replistore.core.internal.store.backup.format.FileHeader;
import io.replistore.core.internal.store.backup.format.KeyVersion;
import io.replistore.core.internal.store.mvcc.StoredLeases;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore has every key of its revision, whatever became of its lease. */
class RestoredLeasesTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration DAY = Duration.ofDays(1);

  @TempDir Path directory;
  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));

  @AfterEach
  void close() {
    store.close();
  }

  private Path backup(ReplicatedStore of, String name) {
    Path file = directory.resolve(name);
    of.maintenance().backup(file);
    return file;
  }

  private ReplicatedStore restore(Path file, Revision at) {
    return InMemoryStore.restore(Backup.open(file), o -> o.atRevision(at), o -> o.ticker(clock));
  }

  private static Duration ttl(ReplicatedStore in, String key) {
    return in.leases().timeToLive(in.kv().get(key).keyValue().lease()).granted();
  }

  private Revision putForADay(String key) {
    return store.kv().put(key, "1", o -> o.ttl(DAY)).revision();
  }

  @Test
  void restore_leasesEndedLater_grantsThemWithTheirTtl_S10_5() {
    LeaseId lease = store.leases().grant(MINUTE).id();
    store.kv().put("revoked", "1", o -> o.lease(lease));
    putForADay("deleted");
    Revision good = putForADay("refreshed");
    store.leases().revoke(lease);
    store.kv().delete("deleted");
    store.kv().put("refreshed", "2", o -> o.ttl(MINUTE));

    try (ReplicatedStore restored = restore(backup(store, "file"), good)) {
      assertThat(ttl(restored, "revoked")).isEqualTo(MINUTE);
      assertThat(ttl(restored, "deleted")).isEqualTo(DAY);
      assertThat(ttl(restored, "refreshed")).isEqualTo(DAY);
      assertThat(restored.leases().list().leases()).hasSize(3);
      clock.advance(DAY.plusSeconds(1));
      assertThat(restored.kv().range(KeyRange.all()).count()).isZero();
    }
  }

  @Test
  void touch_afterARestore_restartsTheTtl_S2_10() {
    Revision put = putForADay("login");
    try (ReplicatedStore restored = restore(backup(store, "file"), put)) {
      clock.advance(DAY.minus(MINUTE));
      restored.kv().touch("login", o -> o);

      clock.advance(DAY.minus(MINUTE));
      assertThat(restored.kv().get("login").exists()).isTrue();
      clock.advance(MINUTE.plus(MINUTE));
      assertThat(restored.kv().get("login").exists()).isFalse();
    }
  }

  @Test
  void touch_ofAKeyThatIsOlderThanARestore_keepsAnOrdinaryLease_S2_10() {
    LeaseId lease = LeaseId.of(0x4123_4567_89AB_CDEFL); // resembles a revision that is skipped
    store.leases().grant(lease, DAY);
    Revision put = store.kv().put("worker", "1", o -> o.lease(lease)).revision();
    try (ReplicatedStore restored = restore(backup(store, "file"), put)) {
      restored.kv().touch("worker", o -> o);
      restored.kv().touch("worker", o -> o);

      assertThat(restored.kv().get("worker").keyValue().lease()).isEqualTo(lease);
    }
  }

  @Test
  void touch_atARevisionOf16Digits_recognizesTheTtlByItsId() {
    putForADay("login");
    try (ReplicatedStore restored =
        InMemoryStore.restore(
            Backup.open(backup(store, "file")),
            o -> o.beyond(Revision.of(1_700_000_000_000_000L)),
            o -> o.ticker(clock))) {
      long now = restored.kv().touch("login", o -> o).revision().value();
      LeaseId renewed = restored.kv().get("login").keyValue().lease();

      assertThat(Touches.isGrantedBetween(renewed, now, now)).as("as a client does").isTrue();
    }
  }

  @Test
  void restore_ofARestoredStore_stillKnowsTheTtl() {
    Revision put = putForADay("token");
    try (ReplicatedStore first = restore(backup(store, "first"), put)) {
      Revision good = first.status().revision();
      first.leases().revoke(first.kv().get("token").keyValue().lease());

      try (ReplicatedStore second = restore(backup(first, "second"), good)) {
        assertThat(ttl(second, "token")).isEqualTo(DAY);
      }
    }
  }

  @Test
  void diff_onlyOneVersionHasItsTtl_findsNoDifference() {
    Revision good = putForADay("token");
    BackupContents before = BackupContents.open(BackupSource.file(backup(store, "before")));
    store.kv().delete("token");
    BackupContents after = BackupContents.open(BackupSource.file(backup(store, "after")));

    try (BackupDiff diff =
        new BackupDiff(before.keys(Bytes.empty(), good), after.keys(Bytes.empty(), good))) {
      assertThat(diff.next()).isNull();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 70})
  void assemble_incrementalFilesListNoLeasesOfKeys_hasEveryTtl(int minutesLater)
      throws IOException {
    BackupFolder folder = new BackupFolder(directory.resolve("kept"));
    putForADay("in the full backup");
    store.maintenance().scheduleBackups(folder, o -> o.incrementalEvery(MINUTE));
    clock.advance(Duration.ZERO);
    putForADay("in an incremental one");
    clock.advance(MINUTE);
    Revision good = putForADay("between two files");
    store.kv().delete("between two files");
    clock.advance(MINUTE.multipliedBy(minutesLater));
    Path file = directory.resolve("assembled");

    new BackupArchive(folder, "local").assemble(file, good);

    try (ReplicatedStore restored = restore(file, good)) {
      assertThat(restored.kv().range(KeyRange.all()).keyValues())
          .map(entry -> ttl(restored, entry.keyUtf8()))
          .containsExactly(DAY, DAY, DAY);
    }
    assertThat(folder.list())
        .filteredOn(name -> name.endsWith(".changes"))
        .map(name ->
            BackupReader.verify(BackupSource.file(folder.directory().resolve(name))).leases())
        .containsOnly(0L);
  }

  @Test
  void restore_format1LacksLeases_schedulesThemForAnHourAndCountsTheirKeys() throws IOException {
    Path file = directory.resolve("old");
    long[] leases = {3, 3, 5, -1};
    try (OutputStream out = Files.newOutputStream(file)) {
      BackupHeader header =
          new BackupHeader(
              1,
              "c",
              Optional.empty(),
              MemberId.of("m"),
              Revision.of(1),
              Optional.empty(),
              0,
              Instant.EPOCH,
              "0.4.0");
      BackupWriter.writeReproducibly(
          FileHeader.of(header),
          blocks -> {
            blocks.add(new BackedUpLease(4, 1_000, 0));
            blocks.add(new BackedUpLease(5, 1_000, 0));
            for (int i = 0; i < leases.length; i++) {
              // Format 1 must omit this TTL.
              blocks.add(
                  new KeyVersion(
                      Bytes.utf8("k" + i), 1, i, false, 1, 1, leases[i], Bytes.empty(), 9));
            }
          },
          out);
    }
    InMemoryStorage storage = new InMemoryStorage();

    Restored restored =
        new BackupLoader(RestoreOptions.DEFAULT, StoreLimits.DEFAULT, key -> false)
            .load(BackupSource.file(file), storage, 1, 1);

    assertThat(restored.keysWithAssumedTtl()).isEqualTo(3);
    assertThat(restored.summary().leases()).isEqualTo(3);
    List<Duration> deadlines = new ArrayList<>();
    try (StorageSnapshot snapshot = storage.snapshot()) {
      StoredLeases.forEach(
          snapshot, (id, lease) -> deadlines.add(Duration.ofNanos(lease.deadlineNanos())));
    }
    assertThat(deadlines)
        .containsExactly(Duration.ofHours(1), Duration.ofSeconds(1), Duration.ofHours(1));
  }
}
