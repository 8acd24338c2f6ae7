package io.replistore.cli;

import io.replistore.api.Bytes;
import io.replistore.api.UnsafeBytes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A protobuf message of etcd's database. These have only varints and length-delimited fields. */
final class Proto {
  static final int VARINT = 0;
  static final int DELIMITED = 2;

  private final List<Field> fields = new ArrayList<>();

  private record Field(long tag, long number, Bytes bytes) {}

  /** Parses {@code encoded}, or throws {@link MalformedException}. */
  static Proto parse(Bytes encoded) {
    Proto message = new Proto();
    ByteBuffer in = encoded.asReadOnlyBuffer();
    while (in.hasRemaining()) {
      long tag = varint(in);
      long number = varint(in);
      if ((tag & 7) == VARINT) {
        message.fields.add(new Field(tag, number, Bytes.empty()));
      } else if ((tag & 7) == DELIMITED && number >= 0 && number <= in.remaining()) {
        byte[] bytes = new byte[(int) number];
        in.get(bytes);
        message.fields.add(new Field(tag, number, UnsafeBytes.wrap(bytes)));
      } else {
        throw new MalformedException("a record has an invalid field");
      }
    }
    return message;
  }

  static long varint(ByteBuffer in) {
    long number = 0;
    for (int shift = 0; shift < Long.SIZE && in.hasRemaining(); shift += 7) {
      byte next = in.get();
      number |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return number;
      }
    }
    throw new MalformedException("a record has an invalid number");
  }

  private static long tag(int field, int type) {
    return (long) field << 3 | type;
  }

  /** The value of a numeric field; 0 if it is absent. */
  long number(int field) {
    long number = 0;
    for (Field one : fields) {
      number = one.tag() == tag(field, VARINT) ? one.number() : number;
    }
    return number;
  }

  /** The value of a length-delimited field; empty if it is absent. */
  Bytes bytes(int field) {
    List<Bytes> all = repeated(field);
    return all.isEmpty() ? Bytes.empty() : all.getLast();
  }

  List<Bytes> repeated(int field) {
    List<Bytes> all = new ArrayList<>();
    for (Field one : fields) {
      if (one.tag() == tag(field, DELIMITED)) {
        all.add(one.bytes());
      }
    }
    return all;
  }

  Proto add(int field, long number) {
    fields.add(new Field(tag(field, VARINT), number, Bytes.empty()));
    return this;
  }

  Proto add(int field, Bytes bytes) {
    fields.add(new Field(tag(field, DELIMITED), bytes.length(), bytes));
    return this;
  }

  Bytes encode() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (Field field : fields) {
      writeVarint(out, field.tag());
      writeVarint(out, field.number());
      out.writeBytes(UnsafeBytes.array(field.bytes()));
    }
    return UnsafeBytes.wrap(out.toByteArray());
  }

  private static void writeVarint(ByteArrayOutputStream out, long number) {
    long rest = number;
    for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
      out.write((int) rest | 0x80);
    }
    out.write((int) rest);
  }
}
