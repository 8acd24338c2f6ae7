package io.replistore.core.internal.recipes.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.registry.ServiceInstance;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The stored encoding of an instance. */
class InstanceCodecTest {
  private final InstanceKeys keys = new InstanceKeys(Bytes.utf8("/r/"));
  private final InstanceCodec codec = new InstanceCodec(keys);

  private KeyValue entry(ServiceInstance instance, Bytes value) {
    Bytes key = keys.of(instance.service(), instance.id());
    return new KeyValue(key, value, Revision.of(2), Revision.of(2), 1, LeaseId.NONE);
  }

  @Test
  void encode_golden() {
    ServiceInstance instance =
        new ServiceInstance("orders", "a", "host:80", Map.of("z", "é", "b", ""));

    assertThat(HexFormat.of().formatHex(InstanceCodec.encode(instance).toByteArray()))
        .isEqualTo(
            "01" // version
                + "0007686f73743a3830" // host:80
                + "0002"
                + "000162" // b
                + "0000"
                + "00017a" // z
                + "0002c3a9");
    assertThat(keys.of("a/b", "50%")).isEqualTo(Bytes.utf8("/r/a%2Fb/50%25"));
  }

  @Test
  void randomInstances_roundTrip() {
    Random random = new Random(5);
    for (int i = 0; i < 500; i++) {
      Map<String, String> metadata = new HashMap<>();
      for (int entries = random.nextInt(5); entries > 0; entries--) {
        metadata.put(text(random), text(random));
      }
      ServiceInstance instance =
          new ServiceInstance("s" + text(random), "i" + text(random), text(random), metadata);
      assertThat(codec.decode(entry(instance, InstanceCodec.encode(instance)))).isEqualTo(instance);
    }
  }

  private static String text(Random random) {
    return random
        .ints(random.nextInt(6), 0, 0x3000)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }

  @Test
  void largestInstance_fits() {
    Map<String, String> metadata = new HashMap<>();
    for (int i = 0; i < ServiceInstance.METADATA_ENTRIES_MAX; i++) {
      metadata.put(i + "x".repeat(1_000), "y".repeat(ServiceInstance.TEXT_BYTES_MAX));
    }
    ServiceInstance instance = new ServiceInstance("s", "i", "é".repeat(512), metadata);

    assertThat(codec.decode(entry(instance, InstanceCodec.encode(instance)))).isEqualTo(instance);
    assertThat(InstanceCodec.encode(instance).length()).isLessThan(133_120);
  }

  @Test
  void damagedValues_areRejected() {
    ServiceInstance instance =
        ServiceInstance.of("s", "address").id("i").with("a", "b").with("c", "d");
    byte[] whole = InstanceCodec.encode(instance).toByteArray();
    for (int length = 0; length < whole.length; length++) {
      rejected(instance, Bytes.of(whole).slice(0, length));
    }
    rejected(instance, Bytes.of(whole).concat(Bytes.of((byte) 0)));
    byte[] otherVersion = whole.clone();
    otherVersion[0] = 2;
    rejected(instance, Bytes.of(otherVersion));
    // Metadata that is out of order is not a valid encoding.
    byte[] unordered = whole.clone();
    unordered[whole.length - 10] = 'e';
    rejected(instance, Bytes.of(unordered));
  }

  private void rejected(ServiceInstance instance, Bytes value) {
    assertThatThrownBy(() -> codec.decode(entry(instance, value)))
        .as("%s", value)
        .isInstanceOf(InvalidArgumentException.class);
    assertThat(codec.decodeOrWarn(entry(instance, value))).isEmpty();
  }

  @Test
  void instance_beyondItsLimits_isRejected() {
    ServiceInstance instance = ServiceInstance.of("s", "a");

    assertThatThrownBy(() -> ServiceInstance.of("", "a"))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> instance.id("")).isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> instance.with("half", "\ud83d"))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> instance.with("é".repeat(513), ""))
        .isInstanceOfSatisfying(
            LimitExceededException.class,
            e -> {
              assertThat(e.limit()).isEqualTo("textBytesMax");
              assertThat(e.actual()).isEqualTo(1_026);
            });
    Map<String, String> many = new HashMap<>();
    for (int i = 0; i < 65; i++) {
      many.put("n" + i, "");
    }
    assertThatThrownBy(() -> new ServiceInstance("s", "i", "", many))
        .isInstanceOf(LimitExceededException.class);
  }
}
