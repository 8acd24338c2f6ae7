package io.replistore.core.internal.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.kv.Op;
import io.replistore.api.registry.Registration;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.api.registry.ServiceView;
import io.replistore.api.topic.Topic;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.function.ToLongBiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * A call on one item costs about the same with 5x as many items. The cost is measured as the
 * caller's allocation, which does not depend on the machine's load.
 */
class CostOfOneItemTest {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final int CALLS = 16;

  @Test
  void queue_newConsumer() {
    assertIndependentOfSize(
        300,
        (store, size) -> {
          SharedQueue queue = store.coordination().queue("q");
          IntStream.range(0, size).forEach(i -> queue.add("item"));
          return allocated(
              () -> {},
              () -> {
                try (QueueConsumer consumer = queue.consumer()) {
                  consumer.take(Duration.ofHours(1)).orElseThrow().complete();
                }
              });
        });
  }

  @Test
  void registry_instancesAfterOneChange() {
    assertIndependentOfSize(
        50,
        (store, size) -> {
          ServiceRegistry registry =
              store.namespace(Bytes.utf8("/team")).coordination().registry("main");
          Iterator<Registration> registered =
              IntStream.range(0, size)
                  .mapToObj(i -> registry.register(ServiceInstance.of("s", "a:" + i)))
                  .toList()
                  .iterator();
          ServiceView view = registry.follow("s");
          long bytes =
              allocated(
                  () -> {
                    registered.next().close();
                    view.await(store.status().revision()).join();
                  },
                  view::instances);
          assertThat(view.instances())
              .containsExactlyElementsOf(registry.discover("s"))
              .hasSize(size - CALLS);
          return bytes;
        });
  }

  @Test
  void config_changeOfOneValue() {
    assertIndependentOfSize(
        1_000, // too large for the history to keep a copy
        (store, size) -> {
          for (int from = 0; from < size; from += 100) {
            IntStream names = IntStream.range(from, from + 100);
            store
                .txn()
                .then(names.mapToObj(i -> Op.put("/c/" + i, "1")).toArray(Op[]::new))
                .commit();
          }
          ConfigView<Integer> config = store.coordination().config("/c/", v -> v.integer("0", 0));
          return allocated(
              () -> config.await(store.status().revision()).join(),
              () -> config.change(edit -> edit.put("0", Integer.toString(config.value() + 1))));
        });
  }

  @Test
  void topic_trim() {
    assertIndependentOfSize(
        4_000,
        (store, size) -> {
          Topic<String> topic =
              store.coordination().topic("t", Codec.utf8(), o -> o.messagesMax(size));
          IntStream.range(0, size / 100)
              .forEach(i -> topic.publishAll(Collections.nCopies(100, "m")));
          return allocated(() -> {}, () -> topic.publishAll(Collections.nCopies(32, "m")));
        });
  }

  private static void assertIndependentOfSize(
      int size, ToLongBiFunction<ReplicatedStore, Integer> bytes) {
    long small = inNewStore(size, bytes);
    assertThat(inNewStore(5 * size, bytes)).isLessThan(2 * small);
  }

  private static long inNewStore(int size, ToLongBiFunction<ReplicatedStore, Integer> bytes) {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      return bytes.applyAsLong(store, size);
    }
  }

  /** The most that a call allocates. The first half of the calls loads classes and fills caches. */
  private static long allocated(Runnable before, Runnable call) {
    long[] bytes = new long[CALLS];
    for (int i = 0; i < CALLS; i++) {
      before.run();
      long start = THREADS.getCurrentThreadAllocatedBytes();
      call.run();
      bytes[i] = THREADS.getCurrentThreadAllocatedBytes() - start;
    }
    return Arrays.stream(bytes, CALLS / 2, CALLS).max().orElseThrow();
  }
}
