package io.replistore.raft.internal.common.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class HessianReaderTest {
  private static final List<Consumer<HessianReader>> READS =
      List.of(
          in -> in.takeInt("x"),
          in -> in.takeLong("x"),
          in -> in.takeBoolean("x"),
          in -> in.takeString("x"),
          in -> in.takeArray("x"),
          in -> in.takeNullableBytes("x"),
          in -> in.takeCount("x"));

  /** Values around each boundary between Hessian's six number encodings. */
  @Test
  void take_numberInAnyEncoding_roundTrips() {
    for (int bits = 0; bits < Long.SIZE; bits++) {
      for (long near = -40; near <= 40; near++) {
        checkNumber((1L << bits) + near);
        checkNumber(-(1L << bits) + near);
      }
    }
  }

  private static void checkNumber(long value) {
    HessianReader in =
        new HessianReader(
            new HessianWriter(1).putLong(value).putInt((int) value).putLong(-value).toByteArray());
    assertThat(in.takeLong("x")).isEqualTo(value);
    assertThat(in.takeInt("x")).isEqualTo((int) value);
    assertThat(in.takeLong("x")).isEqualTo(-value);
    in.expectEnd("x");
  }

  @Test
  void takeString_anyCharactersAndLength_roundTrips() {
    String mixed = "a\0\u007f\u0080\u07ff\u0800\uffff\ud83d\ude00\ud83d";
    for (int length : new int[] {0, 1, 31, 32, 33, 1_023, 1_024, 4_096}) {
      String text = mixed.repeat(length).substring(0, length);
      HessianReader in = new HessianReader(new HessianWriter(1).putString(text).toByteArray());
      assertThat(in.takeString("x")).isEqualTo(text);
      in.expectEnd("x");
    }
    byte[] tooLong = new HessianWriter(1).putString("a".repeat(4_097)).toByteArray();
    assertThatThrownBy(() -> new HessianReader(tooLong).takeString("x"))
        .isInstanceOf(MalformedMessageException.class);
  }

  @Test
  void take_anyInput_isValueOrRejected() {
    long seed = 1;
    Random random = new Random(seed);
    for (int i = 0; i < 100_000; i++) {
      byte[] input = new byte[random.nextInt(40)];
      random.nextBytes(input);
      takeAll(input, random.nextInt(READS.size()));
    }
  }

  /** Every type byte, followed by input that nests deeply or declares a large length. */
  @Test
  void take_anyTypeBeforeDeepOrLongInput_isValueOrRejected() {
    for (int first = 0; first < 256; first++) {
      for (int rest :
          new int[] {0x00, 0x43, 0x48, 0x4d, 0x52, 0x56, 0x57, 0x58, 0x60, 0x7f, 0xff}) {
        byte[] input = new byte[100_000];
        Arrays.fill(input, (byte) rest);
        input[0] = (byte) first;
        for (int read = 0; read < READS.size(); read++) {
          takeAll(input, read);
        }
      }
    }
  }

  @Test
  void take_object_isRejectedAndItsClassNotTouched() {
    for (byte[] object : Hostile.objects()) {
      for (int read = 0; read < READS.size(); read++) {
        takeAll(object, read);
      }
    }
    byte[] object = Hostile.objects().get(0);
    assertThatThrownBy(() -> new HessianReader(object).takeInt("x"))
        .isInstanceOf(MalformedMessageException.class);
    assertThat(Marker.Witness.EVENTS).hasValue(0);
  }

  /** Propagates any throwable except {@link MalformedMessageException}, including errors. */
  private static void takeAll(byte[] input, int first) {
    HessianReader in = new HessianReader(input);
    try {
      for (int i = 0; i < 8; i++) {
        READS.get((first + i) % READS.size()).accept(in);
      }
    } catch (MalformedMessageException e) {
      // Expected.
    }
  }
}
