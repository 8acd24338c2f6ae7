package io.replistore.core.internal.store.codec;

import java.util.HexFormat;

/** Test notation for bytes: hexadecimal, with spaces between fields. */
final class Hex {
  private Hex() {}

  static String of(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }

  static byte[] bytes(String hex) {
    return HexFormat.of().parseHex(hex.replace(" ", ""));
  }
}
