package io.replistore.cli;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.backup.BackupHeader;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.InvalidBackupException.Problem;
import io.replistore.api.error.StorageException;
import io.replistore.cli.BoltReader.Extent;
import io.replistore.core.internal.store.backup.format.BackedUpLease;
import io.replistore.core.internal.store.backup.format.BackupWriter;
import io.replistore.core.internal.store.backup.format.BlockBuilder;
import io.replistore.core.internal.store.backup.format.FileHeader;
import io.replistore.core.internal.store.backup.format.KeyVersion;
import io.replistore.core.internal.store.codec.StoreSize;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Converts an etcd snapshot, or a copy of {@code member/snap/db}, into a backup without history.
 * The result depends only on the snapshot: members form one cluster only if they restored the same
 * bytes.
 */
final class EtcdImport {
  /** The default of {@code --initial-cluster-token}. A snapshot has no cluster name. */
  private static final String CLUSTER = "etcd-cluster";

  private static final int BACKUP_FORMAT = 1;
  private static final int REJECTIONS_LISTED_MAX = 20;
  private static final int ALARM_CORRUPT = 2;

  private final BoltReader database;
  private final DiskSorter sorter;
  private final StoreLimits limits;
  private final List<String> warnings = new ArrayList<>();
  private final List<String> rejections = new ArrayList<>();
  private long rejected;
  private long compacted;
  private long revision = 1;
  private int nextSub;
  private long versions;
  private long keys;
  private long leases;
  private long bytes;

  private EtcdImport(BoltReader database, DiskSorter sorter, StoreLimits limits) {
    this.database = database;
    this.sorter = sorter;
    this.limits = limits;
  }

  /** Converts {@code file}, and throws if a store with {@code limits} cannot take all of it. */
  static EtcdContents forRestore(Path file, Path backup, StoreLimits limits) {
    return convert(file, Optional.of(backup), limits, true);
  }

  /** Converts {@code file}. What a restore would reject is among the warnings. */
  static EtcdContents forReading(Path file, Path backup) {
    return convert(file, Optional.of(backup), StoreLimits.DEFAULT, false);
  }

  /** As {@link #forReading}, without writing a backup. */
  static EtcdContents verify(Path file) {
    return convert(file, Optional.empty(), StoreLimits.DEFAULT, false);
  }

  private static EtcdContents convert(
      Path file, Optional<Path> backup, StoreLimits limits, boolean isStrict) {
    try (RandomFile in = SnapshotFile.open(file);
        DiskSorter sorter = new DiskSorter()) {
      return new EtcdImport(new BoltReader(file.toString(), in), sorter, limits)
          .convert(file.toString(), backup, isStrict);
    } catch (MalformedException e) {
      throw new InvalidBackupException(
          file.toString(), Problem.CHANGED, e.getMessage() + "; take a new etcd snapshot");
    }
  }

  private EtcdContents convert(String name, Optional<Path> backup, boolean isStrict) {
    checkBuckets(name);
    database.forEach(EtcdSchema.META, (key, value) -> readMeta(name, key, value));
    database.forEach(EtcdSchema.KEYS, this::sort);
    // The last revision has no version if it was a bump, or a delete that compaction has removed.
    revision = Math.max(revision, compacted);
    checkKeysAndLeases();
    EtcdUsers users = EtcdUsers.read(database);
    Map<Bytes, Bytes> reserved = users.toKeys(this::reject, warnings::add);
    reserved.forEach((key, value) -> bytes += StoreSize.ofVersion(key.length(), value.length()));
    if (rejected > rejections.size()) {
      rejections.add((rejected - rejections.size()) + " more entries");
    }
    if (isStrict && rejected > 0) {
      throw new InvalidArgumentException(
          "FILE", name, "must hold only what can be restored: " + String.join(". ", rejections));
    }
    addWarnings();
    backup.ifPresent(path -> write(path, reserved));
    return new EtcdContents(
        revision, keys, leases, users.users(), users.roles(), users.isEnabled(), warnings);
  }

  private void reject(String reason) {
    if (++rejected <= REJECTIONS_LISTED_MAX) {
      rejections.add(reason);
    }
  }

  private void checkBuckets(String name) {
    for (String bucket : EtcdSchema.DATA_BUCKETS) {
      if (!database.has(bucket)) {
        throw new InvalidBackupException(
            name, Problem.NO_BACKUP, "it is a bbolt database without etcd's bucket " + bucket);
      }
    }
    for (String bucket : database.buckets()) {
      if (!EtcdSchema.DATA_BUCKETS.contains(bucket)
          && !EtcdSchema.CLUSTER_BUCKETS.contains(bucket)) {
        reject("bucket " + bucket + " is not part of etcd 3.4 to 3.8");
      }
    }
  }

  /** Versions arrive in revision order, so the sorter keeps the newest of each key. */
  private void sort(Bytes at, Extent record) {
    if (EtcdSchema.isBump(at, record.length(), compacted)) {
      return;
    }
    EtcdRecord parsed = EtcdRecord.read(database, at, record);
    KeyVersion version = parsed.version();
    revision = version.mod();
    nextSub = version.sub() + 1;
    versions++;
    sorter.add(version.key(), version.deleted() ? Bytes.empty() : parsed.summary());
  }

  private void forEachKey(Consumer<EtcdRecord> action) {
    sorter.forEach((key, data) -> {
      if (!data.isEmpty()) {
        action.accept(EtcdRecord.ofSummary(key, data));
      }
    });
  }

  private void readMeta(String name, Bytes key, Extent value) {
    if (key.equals(EtcdSchema.COMPACTED) || key.equals(EtcdSchema.COMPACTING)) {
      compacted = Math.max(compacted, EtcdSchema.mainOf(database.read(value)));
    } else if (key.equals(EtcdSchema.STORAGE_VERSION)) {
      Bytes version = database.read(value);
      if (!version.utf8().matches("3\\.[4-8]\\..*")) {
        throw new InvalidBackupException(
            name, Problem.NEWER, "it is from etcd " + version + "; etcd 3.4 to 3.8 are supported");
      }
    }
  }

  private void forEachLease(Consumer<BackedUpLease> action) {
    database.forEach(
        EtcdSchema.LEASES,
        (id, value) -> action.accept(EtcdSchema.lease(id, database.read(value))));
  }

  private void checkKeysAndLeases() {
    try (LeaseJoin join = new LeaseJoin()) {
      forEachLease(lease -> checkLease(lease, join));
      forEachKey(key -> checkKey(key, join));
      join.forEach(
          lease -> {},
          (key, id) ->
              reject(
                  "key %s has the unknown lease %x; delete it or put it again".formatted(key, id)));
    }
  }

  private void checkLease(BackedUpLease lease, LeaseJoin join) {
    join.addLease(lease.id(), lease.ttlMillis());
    leases++;
    bytes += StoreSize.LEASE_BYTES;
    long max = limits.leaseTtlMax().toMillis();
    if (lease.ttlMillis() > max) {
      rejectOver("lease " + Long.toHexString(lease.id()), "leaseTtlMax", lease.ttlMillis(), max);
    }
  }

  private void checkKey(EtcdRecord record, LeaseJoin join) {
    KeyVersion version = record.version();
    Bytes key = version.key();
    int valueBytes = (int) Math.min(record.value().length(), Integer.MAX_VALUE);
    keys++;
    bytes += StoreSize.ofVersion(key.length(), valueBytes);
    if (isReserved(version)) {
      reject("key " + key + " begins with 32 bytes of 0xff, which are reserved; delete it");
    } else if (key.length() > limits.keyBytesMax()) {
      rejectOver("key " + key, "keyBytesMax", key.length(), limits.keyBytesMax());
    } else if (valueBytes > limits.valueBytesMax()) {
      rejectOver("key " + key, "valueBytesMax", valueBytes, limits.valueBytesMax());
    } else {
      join.addKey(version);
    }
  }

  private void rejectOver(String what, String limit, long actual, long max) {
    reject("%s exceeds %s (%d > %d); delete it or use --limit".formatted(what, limit, actual, max));
  }

  private static boolean isReserved(KeyVersion version) {
    return version.key().compareTo(EtcdUsers.RESERVED) >= 0;
  }

  private void addWarnings() {
    if (versions > keys) {
      warnings.add("history is not migrated: " + (versions - keys) + " older versions and deletes");
    }
    if (!database.hasDigest()) {
      warnings.add(
          "a copy of member/snap/db has no checksum, and lacks the last writes unless etcd was"
              + " stopped gracefully; prefer 'etcdctl snapshot save'");
    }
    database.forEach(
        EtcdSchema.ALARMS,
        (alarm, _) -> {
          if (Proto.parse(alarm).number(2) == ALARM_CORRUPT) {
            warnings.add("etcd had raised the CORRUPT alarm; use a snapshot of a healthy member");
          }
        });
    rejections.forEach(reason -> warnings.add("'restore' rejects this file: " + reason));
  }

  private void write(Path backup, Map<Bytes, Bytes> reserved) {
    Revision at = Revision.of(revision);
    BackupHeader header =
        new BackupHeader(
            BACKUP_FORMAT,
            CLUSTER,
            Optional.empty(),
            MemberId.of("etcd"),
            at,
            Optional.of(at),
            bytes,
            Instant.EPOCH,
            "etcd");
    try (OutputStream out = Files.newOutputStream(backup)) {
      BackupWriter.writeReproducibly(FileHeader.of(header), to -> addTo(to, reserved), out);
    } catch (IOException e) {
      throw new StorageException("cannot write " + backup, e);
    }
  }

  private void addTo(BlockBuilder blocks, Map<Bytes, Bytes> reserved) {
    forEachLease(blocks::add);
    forEachKey(record -> {
      if (!isReserved(record.version())) {
        blocks.add(record.withValue(database));
      }
    });
    // Users have no revisions in etcd, so they become part of the last one.
    reserved.forEach((key, value) ->
        blocks.add(new KeyVersion(key, revision, nextSub++, false, revision, 1, 0, value)));
  }
}
