package io.replistore.raft.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.error.BackupFailedException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Op;
import io.replistore.core.Backup;
import io.replistore.core.LoopDisk;
import io.replistore.core.NeedsPrograms;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * All members share a file system that fills up and is freed later. Requires permission to mount
 * file systems.
 */
@NeedsPrograms
class FullDiskTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Bytes VALUE = Bytes.of(Damage.incompressible(2_000));

  @TempDir Path directory;

  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final Set<String> rejected = ConcurrentHashMap.newKeySet();
  private int number;

  @BeforeEach
  void mayMount() {
    String obstacle = LoopDisk.obstacle();
    assumeTrue(obstacle.isEmpty(), obstacle);
  }

  @Test
  void fill_oneMember_losesNoAcknowledgedWrite() throws IOException {
    fillAndFree(1);
  }

  @Test
  void fill_threeMembers_losesNoAcknowledgedWrite() throws IOException {
    fillAndFree(3);
  }

  private void fillAndFree(int size) throws IOException {
    try (LoopDisk disk = LoopDisk.create(directory);
        TestCluster cluster =
            TestCluster.open(o ->
                o.size(size)
                    .directory(disk.root())
                    .awaitTimeout(TIMEOUT)
                    .config(c -> c.snapshotEntries(500).requestTimeout(Duration.ofSeconds(3))))) {
      for (int i = 0; i < 1_200; i++) {
        write(cluster.members().get(i % size).store());
      }
      Path ballast = disk.fill();
      // The last of the three members has no quorum.
      await().atMost(TIMEOUT).until(() -> failures(cluster).size() > size / 2);
      assertThat(failures(cluster))
          .allMatch(failure -> failure instanceof StorageException)
          .allMatch(failure -> failure.getMessage().contains("No space left on device"));
      cluster.members().forEach(TestMember::stop);
      disk.fill(); // the space that they have released
      assertThatThrownBy(cluster.members().get(0)::restart).isInstanceOf(StorageException.class);

      Files.delete(ballast);
      cluster.members().forEach(TestMember::restart);
      cluster.awaitConverged();
      for (TestMember member : cluster.members()) {
        List<KeyValue> all = member.store().kv().range(KeyRange.prefix("k")).keyValues();
        assertThat(all).extracting(KeyValue::keyUtf8).containsAll(acknowledged);
        assertThat(all).noneMatch(entry -> rejected.contains(entry.keyUtf8()));
        assertThat(all).allMatch(entry -> entry.version() == 1);
        write(member.store());
      }
      assertThat(acknowledged).contains("k" + number);
    }
  }

  /**
   * Small values fill the index, whose merges and tombstones need more space than the reserve has.
   */
  @Test
  void smallValues_fillTheVolume_canBeDeletedWithoutAFailure() throws IOException {
    fillAndDelete(config -> config, 0);

    assertThat(number).as("the accepted keys").isGreaterThan(90_000);
  }

  @Test
  void longKeys_fillTheVolumeOfAMemberThatReservesForThem_canBeDeletedWithoutAFailure()
      throws IOException {
    fillAndDelete(RaftStoreConfig.Builder::reservesForLongKeys, 600);

    assertThat(number).as("the accepted keys").isGreaterThan(5_000);
  }

  private void fillAndDelete(UnaryOperator<RaftStoreConfig.Builder> options, int keyPadding)
      throws IOException {
    try (LoopDisk disk =
            LoopDisk.create(directory.resolve("image"), directory.resolve("disk"), 48 << 20);
        TestCluster cluster =
            TestCluster.open(o ->
                o.size(1)
                    .directory(disk.root())
                    .awaitTimeout(TIMEOUT)
                    .config(c -> options.apply(c.requestTimeout(TIMEOUT))))) {
      ReplicatedStore store = cluster.members().get(0).store();
      // A merge can cause a brief rejection before the volume is full.
      await()
          .during(Duration.ofSeconds(5))
          .atMost(TIMEOUT.multipliedBy(2))
          .until(() -> putUntilRejected(store, keyPadding) == 0);

      store.kv().deleteInSteps(KeyRange.prefix("k"));

      await()
          .atMost(TIMEOUT)
          .until(() ->
              store.monitoring().diskFreeBytes().orElse(0) > 20 << 20
                  && store.cluster().localHealth().healthy());
      store.kv().put("after", "1");
    }
  }

  /** Returns how many keys were accepted. */
  private int putUntilRejected(ReplicatedStore store, int keyPadding) {
    int before = number;
    Random random = new Random(before);
    byte[] value = new byte[100];
    byte[] padding = new byte[keyPadding];
    while (true) {
      Op[] puts = new Op[100];
      for (int i = 0; i < puts.length; i++) {
        random.nextBytes(value);
        random.nextBytes(padding);
        Bytes key = Bytes.utf8("k" + i + "/" + (number + i)).concat(Bytes.of(padding));
        puts[i] = Op.put(key, Bytes.of(value));
      }
      try {
        store.txn().when().then(puts).commit();
      } catch (NoSpaceException e) {
        return number - before;
      }
      number += puts.length;
    }
  }

  /** The members are on another file system, so they stay healthy. */
  @Test
  void backup_toFullDisk_keepsThePreviousBackup() throws IOException {
    try (LoopDisk disk = LoopDisk.create(directory);
        TestCluster cluster = TestCluster.open(o -> o.awaitTimeout(TIMEOUT))) {
      ReplicatedStore store = cluster.members().get(0).store();
      for (int i = 0; i < 500; i++) {
        write(store);
      }
      Path file = disk.root().resolve("backup");
      BackupSummary before = store.maintenance().backup(file).summary();
      Path ballast = disk.fill();
      write(store);

      assertThatThrownBy(() -> store.maintenance().backup(file))
          .isInstanceOf(BackupFailedException.class)
          .hasMessageContaining("No space left on device");

      assertThat(Backup.open(file).verify()).isEqualTo(before);
      assertThat(disk.root().toFile().list()).containsOnly("backup", "ballast", "lost+found");
      Files.delete(ballast);
      assertThat(store.maintenance().backup(file).summary().keys()).isEqualTo(number);
    }
  }

  /** The failures of all members, after another write on each. */
  private List<StoreException> failures(TestCluster cluster) {
    cluster.members().forEach(member -> write(member.store()));
    return cluster.members().stream()
        .flatMap(member -> member.store().status().failure().stream())
        .toList();
  }

  private void write(ReplicatedStore store) {
    String key = "k" + ++number;
    try {
      store.kv().put(Bytes.utf8(key), VALUE);
      acknowledged.add(key);
    } catch (IndeterminateException e) {
      // Indeterminate: the write may or may not be applied.
    } catch (StoreException e) {
      rejected.add(key);
    }
  }
}
