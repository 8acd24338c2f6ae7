package io.replistore.cli;

import static io.replistore.cli.MalformedException.check;

import io.replistore.api.Bytes;
import io.replistore.api.UnsafeBytes;
import io.replistore.cli.BoltReader.Extent;
import io.replistore.core.internal.store.backup.format.KeyVersion;
import java.nio.ByteBuffer;

/**
 * A version of a key in etcd's database. Its value stays in the file until it is needed, because it
 * may be larger than the heap.
 *
 * @param version the version, with an empty value
 */
record EtcdRecord(KeyVersion version, Extent value) {
  private static final int VALUE_FIELD = 5;
  private static final int SUMMARY_BYTES = 6 * Long.BYTES + Integer.BYTES;

  /** A tag and a number, as varints. */
  private static final int FIELD_HEADER_BYTES_MAX = 20;

  /** Reads the {@code mvccpb.KeyValue} of {@code revision}. */
  static EtcdRecord read(BoltReader database, Bytes revision, Extent record) {
    Proto fields = new Proto();
    Extent value = record.part(0, 0);
    for (long at = 0; at < record.length(); ) {
      long headerBytes = Math.min(FIELD_HEADER_BYTES_MAX, record.length() - at);
      ByteBuffer header = database.buffer(record.part(at, headerBytes));
      long tag = Proto.varint(header);
      long number = Proto.varint(header);
      int field = (int) (tag >>> 3);
      at += header.position();
      if ((tag & 7) == Proto.VARINT) {
        fields.add(field, number);
        continue;
      }
      check(
          (tag & 7) == Proto.DELIMITED && number >= 0 && number <= record.length() - at,
          "a record has an invalid field");
      if (field == VALUE_FIELD) {
        value = record.part(at, number);
      } else {
        fields.add(field, database.read(record.part(at, number)));
      }
      at += number;
    }
    return new EtcdRecord(EtcdSchema.version(revision, fields), value);
  }

  /** All but the key of a put, so that its record need not be read and parsed again. */
  Bytes summary() {
    ByteBuffer out = ByteBuffer.allocate(SUMMARY_BYTES);
    out.putLong(version.mod()).putInt(version.sub());
    out.putLong(version.create()).putLong(version.version()).putLong(version.lease());
    return UnsafeBytes.wrap(out.putLong(value.offset()).putLong(value.length()).array());
  }

  static EtcdRecord ofSummary(Bytes key, Bytes summary) {
    ByteBuffer in = ByteBuffer.wrap(UnsafeBytes.array(summary));
    return new EtcdRecord(
        new KeyVersion(
            key,
            in.getLong(),
            in.getInt(),
            false,
            in.getLong(),
            in.getLong(),
            in.getLong(),
            Bytes.empty()),
        new Extent(in.getLong(), in.getLong()));
  }

  KeyVersion withValue(BoltReader database) {
    return new KeyVersion(
        version.key(),
        version.mod(),
        version.sub(),
        version.deleted(),
        version.create(),
        version.version(),
        version.lease(),
        database.readValue(value));
  }
}
