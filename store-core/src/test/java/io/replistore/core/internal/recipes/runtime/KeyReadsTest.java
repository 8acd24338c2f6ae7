package io.replistore.core.internal.recipes.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyReadsTest {
  private static final int MIB = 1 << 20;

  private int requests;

  private static ReplicatedStore open(StoreLimits.Builder limits) {
    return InMemoryStore.create(o -> o.ticker(new ManualTicker()).limits(limits.build()));
  }

  private static List<Bytes> keys(int count) {
    return IntStream.range(0, count).mapToObj(i -> Bytes.utf8("k" + i)).toList();
  }

  private List<KeyValue> read(ReplicatedStore store, List<Bytes> keys) {
    KeyReads reads =
        new KeyReads(
            () -> {
              requests++;
              return store.txn();
            },
            o -> o);
    return reads.read(keys, key -> key, (_, found) -> found);
  }

  @Test
  void hugeValues_areReadSingly() {
    try (ReplicatedStore store = open(StoreLimits.builder())) {
      keys(3).forEach(key -> store.kv().put(key, Bytes.of(new byte[MIB])));

      assertThat(read(store, keys(3))).hasSize(3);
      assertThat(requests).isEqualTo(3);
    }
  }

  @Test
  void randomSizesAndLimits_returnsWhatSingleGetsReturn() {
    Random random = new Random(1);
    for (int round = 0; round < 10; round++) {
      StoreLimits.Builder limits =
          StoreLimits.builder().responseBytesMax(MIB).txnOpsMax(1 + random.nextInt(128));
      try (ReplicatedStore store = open(limits)) {
        List<Bytes> keys = keys(100);
        for (Bytes key : keys) {
          if (random.nextInt(5) > 0) {
            int bytes = random.nextInt(random.nextInt(15) == 0 ? MIB : 10);
            store.kv().put(key, Bytes.of(new byte[bytes]));
          }
        }

        assertThat(read(store, keys))
            .isEqualTo(keys.stream().flatMap(key -> store.kv().get(key).find().stream()).toList());
      }
    }
  }

  @Test
  void smallValues_shareRequests() {
    try (ReplicatedStore store = open(StoreLimits.builder())) {
      keys(641).forEach(key -> store.kv().put(key, key));

      assertThat(read(store, keys(641))).hasSize(641);
      assertThat(requests).isEqualTo(11);
    }
  }
}
