package io.replistore.core.internal.common.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.internal.MonitoringExtensions;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.common.memory.MemoryBudget.Row;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryBudgetTest {
  private static final long MIB = 1 << 20;

  private static MemoryBudget byDefault(long heapMib, long containerMib) {
    return MemoryBudget.ofMember(OptionalLong.empty(), heapMib * MIB, containerMib * MIB);
  }

  private static MemoryBudget chosen(long bytes, long heapMib, long containerMib) {
    return MemoryBudget.ofMember(OptionalLong.of(bytes), heapMib * MIB, containerMib * MIB);
  }

  private static long onHeap(MemoryBudget budget) {
    return Stream.of(Row.values()).mapToLong(budget::bytes).sum() + budget.cacheBytes() * 5 / 2;
  }

  @ParameterizedTest
  @CsvSource({"64,256", "128,256", "192,256", "384,512", "384,768", "512,2048", "32768,65536"})
  void rows_byDefault_fitTheHeapAndTheContainer(long heap, long container) {
    MemoryBudget budget = byDefault(heap, container);

    assertThat(onHeap(budget)).isLessThanOrEqualTo(heap * MIB * 3 / 4);
    assertThat(budget.rocksDbBytes() + budget.logBytes())
        .isLessThanOrEqualTo((container - heap) * MIB / 2);
    assertThat(budget.cacheBytes()).isPositive();
    assertThat(budget.bytes(Row.RESPONSES)).isEqualTo(heap * MIB / 8);
    assertThat(budget.viewBytes()).isEqualTo(heap * MIB / 2);
    assertThat(chosen(budget.totalBytes(), heap, container)).isEqualTo(budget);
  }

  @ParameterizedTest
  @CsvSource({"128,512,2048", "128,384,512", "200,8192,16384", "512,512,1024", "4096,512,8192"})
  void rows_ofAChosenBudget_doNotExceedIt(long total, long heap, long container) {
    MemoryBudget budget = chosen(total * MIB, heap, container);

    assertThat(budget.totalBytes()).isEqualTo(total * MIB);
    assertThat(onHeap(budget) + budget.rocksDbBytes() + budget.logBytes())
        .isLessThanOrEqualTo(total * MIB);
    assertThat(onHeap(budget)).isLessThanOrEqualTo(heap * MIB * 3 / 4);
    assertThat(budget.rocksDbBytes()).isGreaterThanOrEqualTo(MemoryBudget.ROCKSDB_BYTES_MIN);
  }

  @Test
  void default_withoutAContainer_isAsDocumented() {
    assertThat(MemoryBudget.ofMember(OptionalLong.empty(), 512 * MIB, ContainerLimit.NONE))
        .isEqualTo(new MemoryBudget(384 * MIB, 32 * MIB, 128 * MIB, 48 * MIB));
  }

  /** A JVM that sees 256 MiB has a heap of 128 MiB, but the limit might not come from a cgroup. */
  @ParameterizedTest
  @ValueSource(longs = {256 * MIB, 8192 * MIB, ContainerLimit.NONE})
  void default_smallHeap_fitsAMachineOfTwiceThatSize(long container) {
    MemoryBudget budget = MemoryBudget.ofMember(OptionalLong.empty(), 128 * MIB, container);

    assertThat(budget.rocksDbBytes() + budget.logBytes()).isEqualTo(48 * MIB);
  }

  @Test
  void default_heapLargerThanTheContainer_followsTheContainer() {
    assertThat(byDefault(4096, 512).totalBytes()).isLessThan(512 * MIB);
  }

  @Test
  void memoryBytes_tooSmallOrBeyondTheContainer_isRejected() {
    assertThatThrownBy(() -> chosen(512, 512, 1024))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContainingAll("memoryBytes", "at least " + 128 * MIB);
    assertThatThrownBy(() -> chosen(2048 * MIB, 512, 1024))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContainingAll("memoryBytes", "container's limit of " + 1024 * MIB);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void memoryBytes_beyondTheMachine_isRejected() {
    assertThatThrownBy(() -> MemoryBudget.ofMember(1L << 50))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContainingAll("memoryBytes", "exceeds");
  }

  @Test
  void memoryBytes_ofAnInMemoryStore_limitsResponsesAndTheGateway() {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.memoryBytes(48 * MIB))) {
      for (int i = 0; i < 9; i++) {
        store.kv().put(Bytes.utf8("k" + i), Bytes.of(new byte[1 << 20]));
      }

      assertThatThrownBy(() -> store.kv().range(KeyRange.all()))
          .isInstanceOf(ResponseTooLargeException.class);
      assertThat(MonitoringExtensions.of(store.monitoring()).gatewayMemoryBytes())
          .isEqualTo(12 * MIB);
    }
  }
}
