package io.replistore.cli;

import io.replistore.api.Bytes;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.StorageException;
import io.replistore.core.internal.store.backup.BackupFile;
import io.replistore.core.internal.store.backup.format.BackedUpLease;
import io.replistore.core.internal.store.backup.format.BackupReader;
import io.replistore.core.internal.store.backup.format.BackupSource;
import io.replistore.core.internal.store.backup.format.KeyVersion;
import io.replistore.core.internal.store.backup.format.RevisionFilter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Converts a backup into an etcd snapshot without history. The result depends only on the backup:
 * etcd members that restore different revisions diverge.
 */
final class EtcdExport {
  /** What gateways record about their members. It has no meaning in another cluster. */
  private static final Bytes MEMBERS = EtcdUsers.RESERVED.concat(Bytes.utf8("member/"));

  /**
   * Clients may have seen revisions after the backup, which etcd must not reuse. This is the amount
   * that etcd's recovery guide suggests for {@code --bump-revision}.
   */
  private static final long REVISION_BUMP = 1_000_000_000;

  private final BackupReader backup;
  private final BoltWriter database;
  private final EtcdUsers users = new EtcdUsers();
  private final List<String> warnings = new ArrayList<>();
  private final LeaseJoin join;
  private long leases;
  private long keys;
  private long keysWithAssumedTtl;
  private long protectedNamespaces;
  private long reservedKeys;
  private long roundedLeases;

  private EtcdExport(BackupReader backup, BoltWriter database, LeaseJoin join) {
    this.backup = backup;
    this.database = database;
    this.join = join;
  }

  /** Replaces {@code snapshot} atomically, after all of {@code backup} was verified. */
  static EtcdContents write(Path backup, Path snapshot, boolean disablesAuth) {
    try (BackupReader reader = BackupReader.open(BackupSource.file(backup));
        BoltWriter database = new BoltWriter();
        LeaseJoin join = new LeaseJoin()) {
      EtcdContents contents = new EtcdExport(reader, database, join).convert(disablesAuth);
      return BackupFile.write(
          snapshot,
          out -> {
            database.writeSnapshot(out);
            return contents;
          });
    } catch (IOException e) {
      throw new StorageException("cannot write " + snapshot, e);
    }
  }

  private EtcdContents convert(boolean disablesAuth) {
    for (BackedUpLease lease = backup.nextLease(); lease != null; lease = backup.nextLease()) {
      join.addLease(lease.id(), lease.ttlMillis());
    }
    long revision = backup.header().revision().value() + REVISION_BUMP;
    Bytes at = EtcdSchema.revision(revision, 0);
    database.bucket(
        EtcdSchema.KEYS,
        bucket -> {
          addKeys(bucket);
          // etcdutl takes the revision from the last record, for its status and for a further bump.
          bucket.accept(at, Bytes.empty());
        });
    database.bucket(EtcdSchema.LEASES, this::addLeases);
    BackupSummary summary = backup.finish();
    addUsers(disablesAuth);
    database.bucket(EtcdSchema.META, Map.of(EtcdSchema.COMPACTED, at, EtcdSchema.COMPACTING, at));
    EtcdSchema.CLUSTER_BUCKETS.forEach(name -> database.bucket(name, Map.of()));
    warn(summary.versions() - summary.keys(), "older versions and deletes are not exported");
    warn(reservedKeys, "reserved keys, which begin with 32 bytes of 0xff, are not exported");
    warn(keysWithAssumedTtl, RestoreCommand.ASSUMED_TTL_WARNING);
    warn(
        protectedNamespaces,
        "namespaces have their own users, which etcd does not enforce; their keys and password hashes are exported as ordinary keys");
    warn(roundedLeases, "lease TTLs are rounded up to whole seconds");
    return new EtcdContents(
        revision, keys, leases, users.users(), users.roles(), users.isEnabled(), warnings);
  }

  private void warn(long count, String what) {
    if (count > 0) {
      warnings.add(count + " " + what);
    }
  }

  private void addLeases(BiConsumer<Bytes, Bytes> bucket) {
    join.forEach(
        lease -> {
          leases++;
          roundedLeases += lease.ttlMillis() % 1000 == 0 ? 0 : 1;
          bucket.accept(EtcdSchema.bigEndian(lease.id()), EtcdSchema.encode(lease));
        },
        (key, id) -> keysWithAssumedTtl++);
  }

  private void addKeys(BiConsumer<Bytes, Bytes> bucket) {
    long revision = backup.header().revision().value();
    RevisionFilter present =
        new RevisionFilter(backup::nextVersion, Bytes.empty(), revision, backup);
    try (RandomFile records = RandomFile.temporary();
        DiskSorter sorter = new DiskSorter()) {
      for (KeyVersion next = present.next(); next != null; next = present.next()) {
        if (next.key().compareTo(EtcdUsers.RESERVED) < 0) {
          Bytes record = EtcdSchema.encode(next);
          ByteBuffer place = ByteBuffer.allocate(Long.BYTES + Integer.BYTES);
          place.putLong(records.append(record.asReadOnlyBuffer())).putInt(record.length());
          sorter.add(EtcdSchema.revision(next.mod(), next.sub()), Bytes.of(place.array()));
          join.addKey(next);
          keys++;
          protectedNamespaces += EtcdUsers.protectsNamespace(next.key(), next.value()) ? 1 : 0;
        } else if (!users.addKey(next.key(), next.value()) && !next.key().startsWith(MEMBERS)) {
          reservedKeys++;
        }
      }
      sorter.forEach((at, data) -> {
        ByteBuffer place = data.asReadOnlyBuffer();
        bucket.accept(at, Bytes.copyOf(records.read(place.getLong(), place.getInt())));
      });
    }
  }

  private void addUsers(boolean disablesAuth) {
    if (disablesAuth && users.isEnabled()) {
      users.disable();
      warnings.add("etcd will accept any client until you run 'etcdctl auth enable'");
    }

    if (users.locksOutRoot()) {
      throw new InvalidArgumentException(
          "--disable-auth",
          "not set",
          "must be set, because etcd cannot verify the PBKDF2 password of root; then set the"
              + " passwords in etcd and enable authentication before admitting clients");
    }
    for (Bytes name : users.lostPasswords()) {
      warnings.add(
          "etcd cannot verify the PBKDF2 password of " + name + "; run 'etcdctl user passwd'");
    }
    users.writeTo(database);
  }
}
