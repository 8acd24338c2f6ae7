package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.kv.Op;
import io.replistore.core.NeedsProcesses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** More keys with a TTL than the heap could hold. */
@NeedsProcesses
class TtlKeysInSmallHeapTest {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** The test's cost grows with the heap that it must fill. */
  private static final int HEAP_MIB = 32;

  @Test
  void put_moreThanTheHeapCouldTrack_raisesNoAlarm(@TempDir Path root) throws Exception {
    SmallHeap.run(Member.class, HEAP_MIB, root);
  }

  /** The process with the small heap. */
  static final class Member {
    private static int keys;

    private Member() {}

    public static void main(String[] args) {
      try (TcpCluster cluster =
          new TcpCluster(Path.of(args[0]), 1, o -> o.requestTimeout(TIMEOUT))) {
        exceedTheHeap(cluster.start("a"));
      }
    }

    private static void putWhile(ReplicatedStore store, BooleanSupplier condition) {
      for (; condition.getAsBoolean(); keys += 100) {
        store
            .txn()
            .then(
                IntStream.range(keys, keys + 100)
                    .mapToObj(i -> Op.put("/seen/" + i, "", o -> o.ttl(DAY)))
                    .toArray(Op[]::new))
            .commit();
      }
    }

    private static void exceedTheHeap(ReplicatedStore store) {
      putWhile(store, () -> store.monitoring().leases() < 150_000);
      assertThat(store.status().alarms()).isEmpty();
      assertThatThrownBy(store.leases()::list).isInstanceOf(ResponseTooLargeException.class);

      store.kv().delete(KeyRange.prefix("/seen/"));

      assertThat(store.leases().list().leases()).isEmpty();
    }
  }
}
