package io.replistore.raft.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LongValuesTest {
  @Test
  void stored_manyValues_someAreLongAndAllRoundTrip() {
    List<Bytes> values = IntStream.range(0, 1000).mapToObj(i -> Bytes.utf8("c-" + i)).toList();

    assertThat(values)
        .allSatisfy(v -> assertThat(LongValues.written(LongValues.stored(v))).isEqualTo(v));
    assertThat(values)
        .filteredOn(v -> LongValues.stored(v).length() > 32 * 1024)
        .hasSizeBetween(5, 60);
  }
}
