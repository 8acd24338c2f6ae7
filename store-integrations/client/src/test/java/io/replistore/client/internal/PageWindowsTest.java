package io.replistore.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.Sort;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.RangePage;
import io.replistore.core.internal.frontend.RangeStream;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PageWindowsTest {
  private static final int KEYS = 40_000;
  private static final int PAGE = 10;

  private final Random random = new Random(1);
  private List<Bytes> keys = List.of();
  private int keyBytesMax;
  private boolean descending;
  private long counted;
  private long requests;

  /** Without windows, each key would be counted 2,000 times. */
  @ParameterizedTest
  @CsvSource({
    "padded, false", "unpadded, false", "tenants, false", "hex, false", "binary, false",
    "padded, true", "unpadded, true", "tenants, true", "hex, true", "binary, true"
  })
  void stream_returnsAllKeys_andTheServerCountsEachOnlyAFewTimes(String shape, boolean down) {
    descending = down;
    keys = IntStream.range(0, KEYS).mapToObj(i -> key(shape, i)).distinct().sorted().toList();
    keyBytesMax = keys.stream().mapToInt(Bytes::length).max().orElseThrow();

    PageWindows pages = new PageWindows(this::read, keyBytesMax, down);
    RangeOptions options = RangeOptions.DEFAULT.sort(new Sort(Sort.Target.KEY, down));
    List<Bytes> streamed =
        RangeStream.open(KeyRange.all(), options, pages).map(KeyValue::key).toList();

    assertThat(streamed).isEqualTo(down ? keys.reversed() : keys);
    assertThat(counted).isLessThan(100L * KEYS);
    // A page that ends with a key of the maximum length takes one more request.
    assertThat(requests).isLessThan(3L * KEYS / PAGE);
  }

  /** Short keys of the lowest and the highest bytes, so that edges fall on keys and on bounds. */
  @Test
  void stream_randomKeysAndRanges_returnsTheKeysOfTheRange() {
    keyBytesMax = 6;
    for (int round = 0; round < 100; round++) {
      keys = Stream.generate(this::awkwardKey).limit(3_000).distinct().sorted().toList();
      descending = random.nextBoolean();
      KeyRange range = KeyRange.atLeast(awkwardKey()).before(awkwardKey());
      RangeOptions options = RangeOptions.DEFAULT.sort(new Sort(Sort.Target.KEY, descending));
      PageWindows pages = new PageWindows(this::read, keyBytesMax, descending);

      assertThat(RangeStream.open(range, options, pages).map(KeyValue::key).toList())
          .isEqualTo(
              (descending ? keys.reversed() : keys).stream().filter(range::contains).toList());
    }
  }

  private Bytes awkwardKey() {
    byte[] bytes = new byte[1 + random.nextInt(keyBytesMax)];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) random.nextInt(-2, 3);
    }
    return Bytes.of(bytes);
  }

  @Test
  void apply_serverHasLongerKeysThanTheClientAllows_doesNotSkipThem() {
    keys = List.of(Bytes.utf8("a"), Bytes.utf8("ab"), Bytes.utf8("b"));
    keyBytesMax = 2;

    RangePage page =
        new PageWindows(this::read, 1, false).apply(KeyRange.atLeast(Bytes.utf8("a\0")));

    assertThat(page.keyValues()).map(KeyValue::key).isEqualTo(keys.subList(1, 3));
  }

  private Bytes key(String shape, int i) {
    return switch (shape) {
      case "padded" -> Bytes.utf8("/jobs/%020d".formatted(i));
      case "unpadded" -> Bytes.utf8("/jobs/" + i);
      case "tenants" -> Bytes.utf8("/tenant/" + i % 100 + "/sessions/" + i);
      case "hex" -> Bytes.utf8("/token/" + Long.toHexString(random.nextLong()));
      default -> {
        byte[] bytes = new byte[1 + random.nextInt(6)];
        random.nextBytes(bytes);
        yield Bytes.of(bytes);
      }
    };
  }

  private RangePage read(KeyRange range) {
    Bytes end = range.endExclusive();
    List<Bytes> found = keys.subList(index(range.start()), end == null ? keys.size() : index(end));
    counted += found.size();
    requests++;
    Revision one = Revision.of(1);
    List<KeyValue> page =
        (descending ? found.reversed() : found)
            .stream()
                .limit(PAGE)
                .map(key -> new KeyValue(key, Bytes.empty(), one, one, 1, LeaseId.NONE))
                .toList();
    return new RangePage(page, found.size() > PAGE, found.size());
  }

  private int index(Bytes key) {
    assertThat(key.length()).isLessThanOrEqualTo(keyBytesMax);
    int index = Collections.binarySearch(keys, key);
    return index < 0 ? -index - 1 : index;
  }
}
