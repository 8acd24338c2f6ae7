package io.replistore.core.internal.store.codec;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.UnsupportedFormatException;

/** Validation shared by the decoders of all on-disk layouts. */
final class Layout {
  /** The version of every value layout of this release, stored as the first byte of each value. */
  static final byte VERSION = 1;

  private Layout() {}

  /** Checks that {@code value} is of this version and at least {@code minimum} bytes long. */
  static void check(byte[] value, int minimum, String what) {
    check(value, value.length, minimum, what);
  }

  /** Checks a value that occupies the first {@code length} bytes. */
  static void check(byte[] value, int length, int minimum, String what) {
    checkLength(length, minimum, what);
    checkVersion(value[0], VERSION, what);
  }

  /** A higher version comes from a newer release. A version below 1 never existed. */
  private static void checkVersion(byte version, int newest, String what) {
    if (version > newest) {
      throw new UnsupportedFormatException(what, version, newest);
    }
    if (version < VERSION) {
      throw new CorruptionException(what + " has the invalid layout version " + version);
    }
  }

  /**
   * The version of {@code value}, for a layout of which this release reads all versions up to
   * {@code newest}.
   */
  static int versionOf(byte[] value, int newest, String what) {
    checkLength(value.length, 1, what);
    checkVersion(value[0], newest, what);
    return value[0];
  }

  /** Checks that {@code value} is of this version and exactly {@code expected} bytes long. */
  static void checkExact(byte[] value, int expected, String what) {
    check(value, 1, what);
    checkExactLength(value, expected, what);
  }

  /** Checks that {@code key} has at least {@code minimum} bytes and the prefix {@code part}. */
  static void checkPart(byte[] key, byte part, int minimum, String what) {
    checkPart(key, key.length, part, minimum, what);
  }

  /** Checks a key that occupies the first {@code length} bytes. */
  static void checkPart(byte[] key, int length, byte part, int minimum, String what) {
    checkLength(length, minimum, what);
    if (key[0] != part) {
      throw new CorruptionException(what + " has prefix byte " + key[0] + ", expected " + part);
    }
  }

  static void checkLength(int length, int minimum, String what) {
    if (length < minimum) {
      throw new CorruptionException(what + " has " + length + " bytes, needs at least " + minimum);
    }
  }

  static void checkExactLength(byte[] bytes, int expected, String what) {
    if (bytes.length != expected) {
      throw new CorruptionException(what + " has " + bytes.length + " bytes, needs " + expected);
    }
  }
}
