package io.replistore.core.internal.frontend.scope;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.InvalidArgumentException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a range in a namespace maps to full keys. */
class KeyPrefixTest {
  private static final List<Bytes> KEYS = keysUpTo(3);

  private static Bytes hex(String digits) {
    return Bytes.of(HexFormat.of().parseHex(digits));
  }

  /** All keys up to that length, built from the lowest, middle and highest byte values. */
  private static List<Bytes> keysUpTo(int length) {
    List<Bytes> all = new ArrayList<>(List.of(Bytes.empty()));
    for (int from = 0, round = 0; round < length; round++) {
      int to = all.size();
      for (Bytes shorter : List.copyOf(all.subList(from, to))) {
        for (int b : new int[] {0x00, 0x01, 0x61, 0xfe, 0xff}) {
          all.add(shorter.concat(Bytes.of((byte) b)));
        }
      }
      from = to;
    }
    all.remove(0);
    return all;
  }

  private static KeyRange range(String kind, String from, String to) {
    return switch (kind) {
      case "single" -> KeyRange.single(hex(from));
      case "prefix" -> KeyRange.prefix(hex(from));
      case "closedOpen" -> KeyRange.closedOpen(hex(from), hex(to));
      case "atLeast" -> KeyRange.atLeast(hex(from));
      case "all" -> KeyRange.all();
      default -> KeyRange.none();
    };
  }

  /** An empty end means no upper bound. */
  @ParameterizedTest
  @CsvSource({
    "2f61, single, 62, '', 2f6162, 2f616200",
    "2f61, prefix, 62, '', 2f6162, 2f6163",
    "2f61, prefix, 62ff, '', 2f6162ff, 2f6163",
    "2f61, prefix, ff, '', 2f61ff, 2f62",
    "2f61, prefix, '', '', 2f6100, 2f62",
    "2f61, closedOpen, 62, 6300, 2f6162, 2f616300",
    "2f61, atLeast, 62, '', 2f6162, 2f62",
    "2f61, all, '', '', 2f6100, 2f62",
    "2fff, atLeast, 62, '', 2fff62, 30",
    "2fff, all, '', '', 2fff00, 30",
    "ffff, single, 62, '', ffff62, ffff6200",
    "ffff, prefix, ff, '', ffffff, ''",
    "ffff, prefix, 62, '', ffff62, ffff63",
    "ffff, closedOpen, 62, 63, ffff62, ffff63",
    "ffff, atLeast, 62, '', ffff62, ''",
    "ffff, all, '', '', ffff00, ''",
    "00, all, '', '', 0000, 01",
    "00, prefix, 00, '', 0000, 0001",
  })
  void whole_range_matchesTheTable(
      String prefix, String kind, String from, String to, String start, String end) {
    KeyRange whole = new KeyPrefix(hex(prefix)).whole(range(kind, from, to));

    assertThat(whole.start()).isEqualTo(hex(start));
    assertThat(whole.endExclusive()).isEqualTo(end.isEmpty() ? null : hex(end));
  }

  @Test
  void whole_noneRange_isNone() {
    assertThat(new KeyPrefix(hex("ff")).whole(KeyRange.none())).isEqualTo(KeyRange.none());
  }

  /** For many prefixes, ranges and keys: no key is missed, and no outside key is included. */
  @Test
  void whole_anyRange_containsExactlyThePrefixedKeys() {
    List<KeyRange> ranges = ranges();
    List<String> wrong = new ArrayList<>();
    for (Bytes prefix : keysUpTo(2)) {
      KeyPrefix namespace = new KeyPrefix(prefix);
      for (KeyRange range : ranges) {
        KeyRange whole = namespace.whole(range);
        for (Bytes key : KEYS) {
          boolean isInside = key.startsWith(prefix) && !key.equals(prefix);
          boolean isWanted = isInside && range.contains(key.slice(prefix.length(), key.length()));
          if (whole.contains(key) != isWanted || namespace.isInside(key) != isInside) {
            wrong.add("in " + prefix + ": " + key + " of " + range);
          }
        }
      }
    }
    assertThat(wrong).isEmpty();
  }

  private static List<KeyRange> ranges() {
    List<Bytes> bounds = keysUpTo(2);
    List<KeyRange> ranges = new ArrayList<>(List.of(KeyRange.all(), KeyRange.none()));
    for (Bytes from : bounds) {
      ranges.add(KeyRange.single(from));
      ranges.add(KeyRange.prefix(from));
      ranges.add(KeyRange.atLeast(from));
      bounds.stream()
          .filter(to -> from.compareTo(to) < 0 && (from.hashCode() + to.hashCode()) % 7 == 0)
          .forEach(to -> ranges.add(KeyRange.closedOpen(from, to)));
    }
    return ranges;
  }

  @Test
  void own_ofAWholeKey_stripsThePrefix() {
    KeyPrefix namespace = new KeyPrefix(hex("61ff"));

    assertThat(KEYS).allMatch(key -> namespace.own(namespace.whole(key)).equals(key));
    assertThatThrownBy(() -> namespace.own(hex("61ff"))).isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(() -> namespace.own(hex("6200"))).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void emptyKeyOrPrefix_isRejected() {
    assertThatThrownBy(() -> new KeyPrefix(hex("61")).whole(Bytes.empty()))
        .isInstanceOf(EmptyKeyException.class);
    assertThatThrownBy(() -> new KeyPrefix(Bytes.empty()))
        .isInstanceOf(InvalidArgumentException.class)
        .hasMessageContaining("prefix");
    assertThatThrownBy(() -> new KeyPrefix(hex("61")).inner(Bytes.empty()))
        .isInstanceOf(InvalidArgumentException.class);
  }
}
