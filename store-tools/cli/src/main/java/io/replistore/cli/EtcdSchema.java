package io.replistore.cli;

import static io.replistore.cli.MalformedException.check;

import io.replistore.api.Bytes;
import io.replistore.core.internal.store.backup.format.BackedUpLease;
import io.replistore.core.internal.store.backup.format.KeyVersion;
import java.nio.ByteBuffer;
import java.util.List;

/** The buckets in the database of etcd 3.4 to 3.8, and the encoding of versions and leases. */
final class EtcdSchema {
  static final String KEYS = "key";
  static final String LEASES = "lease";
  static final String META = "meta";
  static final String AUTH = "auth";
  static final String USERS = "authUsers";
  static final String ROLES = "authRoles";
  static final String ALARMS = "alarm";

  static final List<String> DATA_BUCKETS = List.of(KEYS, LEASES, META, AUTH, USERS, ROLES);

  /** These describe the old cluster, and are not migrated. */
  static final List<String> CLUSTER_BUCKETS =
      List.of(ALARMS, "cluster", "members", "members_removed");

  static final Bytes COMPACTED = Bytes.utf8("finishedCompactRev");
  static final Bytes COMPACTING = Bytes.utf8("scheduledCompactRev");
  static final Bytes STORAGE_VERSION = Bytes.utf8("storageVersion");

  private static final int REVISION_BYTES = 17;

  /** Leaves room for the jump after a restore. */
  private static final long REVISION_MAX = 1L << 62;

  private static final long TTL_SECONDS_MAX = 9_000_000_000L;

  private EtcdSchema() {}

  /** The key of a version: main(8), an underscore, sub(8). That of a delete also ends in "t". */
  static Bytes revision(long main, long sub) {
    return Bytes.of(
        ByteBuffer.allocate(REVISION_BYTES).putLong(main).put((byte) '_').putLong(sub).array());
  }

  static long mainOf(Bytes revision) {
    check(
        (revision.length() == REVISION_BYTES || isDelete(revision)) && revision.at(8) == '_',
        "a revision is malformed");
    long main = revision.asReadOnlyBuffer().getLong();
    check(main >= 0 && main < REVISION_MAX, "a revision is out of range");
    return main;
  }

  private static boolean isDelete(Bytes revision) {
    return revision.length() == REVISION_BYTES + 1 && revision.at(REVISION_BYTES) == 't';
  }

  /**
   * Whether this is the empty record with which {@code etcdutl snapshot restore --bump-revision}
   * raises the revision. It always marks that revision as compacted too.
   */
  static boolean isBump(Bytes revision, long recordBytes, long compacted) {
    return recordBytes == 0
        && mainOf(revision) <= compacted
        && revision.equals(revision(mainOf(revision), 0));
  }

  /** Decodes the fields of an {@code mvccpb.KeyValue}. */
  static KeyVersion version(Bytes revision, Proto fields) {
    long mod = mainOf(revision);
    long sub = revision.asReadOnlyBuffer().getLong(9);
    Bytes key = fields.bytes(1);
    check(mod > 0 && sub >= 0 && sub < 1 << 30 && !key.isEmpty(), "a version is malformed");
    if (isDelete(revision)) {
      return KeyVersion.delete(key, mod, (int) sub);
    }
    long create = fields.number(2);
    long version = fields.number(4);
    check(
        fields.number(3) == mod && create > 0 && create <= mod && version > 0,
        "a key has inconsistent revisions");
    return new KeyVersion(
        key, mod, (int) sub, false, create, version, fields.number(6), fields.bytes(5));
  }

  static Bytes encode(KeyVersion version) {
    return new Proto()
        .add(1, version.key())
        .add(2, version.create())
        .add(3, version.mod())
        .add(4, version.version())
        .add(5, version.value())
        .add(6, version.lease())
        .encode();
  }

  /** Decodes a {@code leasepb.Lease}. A restore resets the remaining TTL, so it is not read. */
  static BackedUpLease lease(Bytes key, Bytes record) {
    Proto fields = Proto.parse(record);
    long id = fields.number(1);
    long seconds = fields.number(2);
    check(
        id != 0 && key.equals(bigEndian(id)) && seconds > 0 && seconds <= TTL_SECONDS_MAX,
        "a lease is malformed");
    return new BackedUpLease(id, seconds * 1000, 0);
  }

  /** etcd counts whole seconds. Rounding up never expires a lease early. */
  static Bytes encode(BackedUpLease lease) {
    return new Proto().add(1, lease.id()).add(2, (lease.ttlMillis() + 999) / 1000).encode();
  }

  static Bytes bigEndian(long number) {
    return Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
  }
}
