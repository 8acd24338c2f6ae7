package io.replistore.raft.internal.common.wire;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.UnsafeBytes;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.StoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads values that {@link HessianWriter} has written. The input may come from a malicious peer, so
 * each method either returns a valid value or throws {@link MalformedMessageException}, whatever
 * the input is.
 *
 * <p>This does not use Hessian's own reader. Every member reads every command, and for a small one
 * that reader takes twice the time and the memory. Besides, it reads objects where a number should
 * be, and mistakes the end of the input for a value.
 */
public final class HessianReader {
  /** Longest text in any message: member names, addresses, reasons. */
  private static final int STRING_CHARS_MAX = 4_096;

  private final byte[] input;
  private int at;

  HessianReader(byte[] input) {
    this(input, 0);
  }

  HessianReader(byte[] input, int start) {
    this.input = input;
    this.at = start;
  }

  /** Reads a whole message: its format, which must be {@code version}, and then {@code body}. */
  static <T> T decode(byte[] bytes, String what, int version, Function<HessianReader, T> body) {
    HessianReader in = new HessianReader(bytes);
    int found = in.takeInt(what);
    if (found != version) {
      requireVersion(what + " format", found, version);
    }
    T message = body.apply(in);
    in.expectEnd(what);
    return message;
  }

  /** Numbers have variable length; the first byte determines the form. */
  int takeInt(String what) {
    int first = next(what);
    if (first >= 0x80 && first <= 0xbf) {
      return first - 0x90;
    }
    if (first >= 0xc0 && first <= 0xcf) {
      return ((first - 0xc8) << 8) | next(what);
    }
    if (first >= 0xd0 && first <= 0xd7) {
      return ((first - 0xd4) << 16) | (int) number(2, what);
    }
    if (first == 'I') {
      return (int) number(4, what);
    }
    throw malformed(what);
  }

  long takeLong(String what) {
    long first = next(what);
    if (first >= 0xd8 && first <= 0xef) {
      return first - 0xe0;
    }
    if (first >= 0xf0) {
      return ((first - 0xf8) << 8) | next(what);
    }
    if (first >= 0x38 && first <= 0x3f) {
      return ((first - 0x3c) << 16) | number(2, what);
    }
    if (first == 'w') {
      return (int) number(4, what);
    }
    if (first == 'L') {
      return number(8, what);
    }
    throw malformed(what);
  }

  boolean takeBoolean(String what) {
    int value = next(what);
    if (value != 'T' && value != 'F') {
      throw malformed(what);
    }
    return value == 'T';
  }

  String takeString(String what) {
    int first = next(what);
    int length = first == 'S' ? (int) number(2, what) : first;
    if (length > STRING_CHARS_MAX || (first > 0x1f && first != 'S')) {
      throw malformed(what);
    }
    StringBuilder value = new StringBuilder(length);
    while (value.length() < length) {
      value.append(takeChar(what));
    }
    return value.toString();
  }

  /** Reads one UTF-16 code unit. A supplementary character is two units of three bytes each. */
  private char takeChar(String what) {
    int first = next(what);
    if (first < 0x80) {
      return (char) first;
    }
    if ((first & 0xe0) == 0xc0) {
      return (char) (((first & 0x1f) << 6) | (next(what) & 0x3f));
    }
    if ((first & 0xf0) == 0xe0) {
      int middle = (next(what) & 0x3f) << 6;
      return (char) (((first & 0x0f) << 12) | middle | (next(what) & 0x3f));
    }
    throw malformed(what);
  }

  Duration takeDuration() {
    long seconds = takeLong("seconds");
    int nanos = takeInt("nanoseconds");
    if (nanos < 0 || nanos > 999_999_999) {
      throw malformed("nanoseconds");
    }
    return Duration.ofSeconds(seconds, nanos);
  }

  Revision takeRevision() {
    return Revision.of(takeNonNegative("revision"));
  }

  MemberId takeId() {
    try {
      return MemberId.of(takeString("member"));
    } catch (StoreException e) {
      throw malformed("member", e);
    }
  }

  Set<MemberId> takeIds() {
    return new HashSet<>(takeList("members", this::takeId));
  }

  Member takeMember() {
    return new Member(takeId(), takeString("address"), takeBoolean("voter flag"));
  }

  long takeNonNegative(String what) {
    long value = takeLong(what);
    if (value < 0) {
      throw malformed(what);
    }
    return value;
  }

  <T> Optional<T> takeOptional(String what, Supplier<T> value) {
    return takeBoolean(what) ? Optional.of(value.get()) : Optional.empty();
  }

  /** Bytes are written in chunks, of which the last has a type of its own. */
  byte[] takeArray(String what) {
    byte[] value = new byte[takeCount(what)];
    int filled = 0;
    int type;
    do {
      type = next(what);
      int length = chunkLength(type, what);
      if (length > value.length - filled || length > input.length - at) {
        throw malformed(what);
      }
      System.arraycopy(input, at, value, filled, length);
      at += length;
      filled += length;
    } while (type == 'b');
    if (filled < value.length) {
      throw malformed(what);
    }
    return value;
  }

  private int chunkLength(int type, String what) {
    if (type >= 0x20 && type <= 0x2f) {
      return type - 0x20;
    }
    if (type == 'b' || type == 'B') {
      return (int) number(2, what);
    }
    throw malformed(what);
  }

  Bytes takeBytes(String what) {
    return UnsafeBytes.wrap(takeArray(what));
  }

  @Nullable Bytes takeNullableBytes(String what) {
    return takeBoolean(what) ? takeBytes(what) : null;
  }

  /**
   * Reads how many elements follow. Each element takes at least one byte, so the number cannot
   * exceed the remaining input.
   */
  int takeCount(String what) {
    int count = takeInt(what);
    if (count < 0 || count > input.length - at) {
      throw malformed(what);
    }
    return count;
  }

  /** Reads a count, then that many elements. */
  <T> List<T> takeList(String what, Supplier<T> element) {
    List<T> elements = new ArrayList<>();
    for (int left = takeCount(what); left > 0; left--) {
      elements.add(element.get());
    }
    return elements;
  }

  /** Reads a count, then that many keys with their values. */
  <K, V> Map<K, V> takeMap(String what, Supplier<K> key, Supplier<V> value) {
    Map<K, V> entries = new HashMap<>();
    for (int left = takeCount(what); left > 0; left--) {
      entries.put(key.get(), value.get());
    }
    return entries;
  }

  /** Throws unless {@code found} is {@code version}. */
  public static void requireVersion(String what, int found, int version) {
    if (found != version) {
      throw malformed(
          found > version
              ? what
                  + ": version "
                  + found
                  + " is from a newer release; this release reads version "
                  + version
              : what);
    }
  }

  /** Throws if there is more input. Must be called after the last value. */
  void expectEnd(String what) {
    if (at < input.length) {
      throw malformed(what);
    }
  }

  /** The exception for a value that was read but is not valid. */
  public static MalformedMessageException malformed(String what) {
    return new MalformedMessageException("malformed " + what);
  }

  public static MalformedMessageException malformed(String what, Throwable cause) {
    return new MalformedMessageException("malformed " + what, cause);
  }

  private int next(String what) {
    if (at >= input.length) {
      throw malformed(what);
    }
    return input[at++] & 0xff;
  }

  /** Reads a big-endian number of {@code length} bytes. */
  private long number(int length, String what) {
    long number = 0;
    for (int i = 0; i < length; i++) {
      number = (number << 8) | next(what);
    }
    return number;
  }
}
