package io.replistore.server.ctl;

import io.replistore.gateway.shaded.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;

/** A command's positional arguments and flags. Flag names are those of etcdctl. */
final class Arguments {
  private final List<String> words;
  private final Map<String, String> flags;

  Arguments(List<String> words, Map<String, String> flags) {
    this.words = words;
    this.flags = flags;
  }

  String word(int index, String what) {
    if (index >= words.size()) {
      throw new CtlException(what + " is missing");
    }
    return words.get(index);
  }

  boolean has(int index) {
    return index < words.size();
  }

  boolean isOn(String flag) {
    return flags.getOrDefault(flag, "false").equals("true");
  }

  String text(String flag, String otherwise) {
    return flags.getOrDefault(flag, otherwise);
  }

  long number(String flag, int radix) {
    return number(flags.getOrDefault(flag, "0"), "--" + flag, radix);
  }

  static long number(String text, String what, int radix) {
    try {
      return Long.parseUnsignedLong(text, radix);
    } catch (NumberFormatException e) {
      throw new CtlException(what + " is not a number: " + text);
    }
  }

  /** The key at {@code index}; with --prefix it may be empty, which means all keys. */
  ByteString key(int index) {
    String key = isOn("prefix") && !has(index) ? "" : word(index, "the key");
    boolean meansAll = key.isEmpty() && (isOn("prefix") || isOn("from-key"));
    return meansAll ? ByteString.copyFrom(new byte[1]) : ByteString.copyFromUtf8(key);
  }

  /** The wire {@code range_end} of the range that starts at {@code key}. */
  ByteString end(int index, ByteString key) {
    if (isOn("from-key") || (isOn("prefix") && key.size() == 1 && key.byteAt(0) == 0)) {
      return ByteString.copyFrom(new byte[1]);
    }
    if (isOn("prefix")) {
      return afterPrefix(key);
    }
    return has(index) ? ByteString.copyFromUtf8(word(index, "the range end")) : ByteString.EMPTY;
  }

  private static ByteString afterPrefix(ByteString prefix) {
    byte[] end = prefix.toByteArray();
    for (int i = end.length - 1; i >= 0; i--) {
      if (end[i] != (byte) 0xff) {
        end[i]++;
        return ByteString.copyFrom(end, 0, i + 1);
      }
    }
    return ByteString.copyFrom(new byte[1]);
  }
}
