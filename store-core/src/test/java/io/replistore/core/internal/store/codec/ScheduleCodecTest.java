package io.replistore.core.internal.store.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.error.UnsupportedFormatException;
import io.replistore.core.internal.store.codec.ScheduleCodec.Clock;
import io.replistore.core.internal.store.codec.ScheduleCodec.Due;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ScheduleCodecTest {
  private static byte[] bytes(String first, long... numbers) {
    return Hex.bytes(
        first
            + LongStream.of(numbers)
                .mapToObj(HexFormat.of()::toHexDigits)
                .collect(Collectors.joining()));
  }

  @Test
  void clock_golden() {
    Clock clock = new Clock(1, 2, new Due(3, 4, 5));

    assertThat(ScheduleCodec.clockKey()).isEqualTo(bytes("4c", 0));
    assertThat(ScheduleCodec.encode(clock)).isEqualTo(bytes("03", 1, 2, 3, 4, 5));
    assertThat(ScheduleCodec.decodeClock(bytes("03", 1, 2, 3, 4, 5))).isEqualTo(clock);
  }

  @Test
  void clock_readAsALease_isOfANewerRelease() {
    assertThatThrownBy(() -> LeaseCodec.decode(ScheduleCodec.encode(Clock.ZERO)))
        .isInstanceOf(UnsupportedFormatException.class);
  }

  @Test
  void scheduledLease_golden() {
    LeaseCodec.Entry lease = new LeaseCodec.Entry(2, 1, 9, true).scheduled(5, 2);

    assertThat(LeaseCodec.scheduledKey(-7)).isEqualTo(bytes("53", -7));
    assertThat(LeaseCodec.encode(lease)).isEqualTo(bytes("02", 2, 0, 9, 2_000_005));
    assertThat(LeaseCodec.decode(LeaseCodec.encode(lease))).isEqualTo(lease);
    assertThat(ScheduleCodec.key(Due.of(-7, lease))).isEqualTo(bytes("44", 2_000_005, 9, -7));
    assertThat(ScheduleCodec.undoKey(3, -7)).isEqualTo(bytes("55", 3, -7));
  }

  @Test
  void recordWithTtl_golden() {
    byte[] record = RecordCodec.encodePut(1, Bytes.utf8("k"), 2, 3, 4, Bytes.utf8("v"), 5);

    assertThat(record)
        .startsWith(bytes("0154", 1, 2, 3, 4, 5))
        .endsWith(Hex.bytes("000000016b76"))
        .hasSize(48);
    assertThat(RecordCodec.decode(record))
        .isEqualTo(new RecordCodec.Entry(false, Bytes.utf8("k"), 2, 3, 4, Bytes.utf8("v"), 5));
  }

  @Test
  void after_beyondTheRange_isTheEndOfTime() {
    assertThat(ScheduleCodec.after(Long.MAX_VALUE / 2, 9_000_000_000_000L))
        .isEqualTo(Long.MAX_VALUE);
  }
}
