package io.replistore.core.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.lease.LeaseId;
import io.replistore.core.NeedsProcesses;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.mvcc.StateCopy;
import io.replistore.core.internal.store.mvcc.StoreHasher;
import io.replistore.core.internal.store.mvcc.StoredLeases;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A process killed at a crash point keeps everything that it reported as durable. After applying
 * the rest of the log, its state equals that of a process that never crashed.
 */
@NeedsProcesses
class CrashTest {
  @TempDir private Path directory;

  static Stream<CrashPoint> inTheMiddle() {
    return Stream.of(CrashPoint.values()).filter(CrashPoint::isHalfWay);
  }

  static Stream<CrashPoint> beforeAndAfter() {
    return Stream.of(CrashPoint.values()).filter(point -> !point.isHalfWay());
  }

  @ParameterizedTest
  @MethodSource("beforeAndAfter")
  void open_afterKillBetweenOperations_recovers(CrashPoint point) throws Exception {
    open_afterKillDuringAnOperation_recovers(point);
  }

  @ParameterizedTest
  @MethodSource("inTheMiddle")
  void open_afterKillDuringAnOperation_recovers(CrashPoint point) throws Exception {
    Process process = CrashingProcess.start(directory, point);
    assertThat(process.waitFor()).isNotZero();
    assertThat(output()).contains(HaltingStorage.haltMarker(point));

    OrderedStorage storage = RocksDbStorage.open(directory.resolve("data"), RocksDbOptions.DEFAULT);
    LocalState state = CrashMember.open(storage, Runnable::run);
    try {
      long applied = state.machine().appliedIndex();
      assertThat(applied)
          .as("acknowledged writes survive")
          .isGreaterThanOrEqualTo(CrashingProcess.acknowledged(directory));
      assertIsAfter(applied, state, storage);
      CrashMember.applyUpTo(state, CrashLog.LAST_INDEX, () -> {});
      assertIsAfter(CrashLog.LAST_INDEX, state, storage);
    } finally {
      state.close();
    }
  }

  private String output() {
    try {
      return Files.readString(directory.resolve("output"));
    } catch (IOException e) {
      return e.toString();
    }
  }

  /**
   * The state is byte for byte that of a member that applied up to {@code index} without a crash.
   */
  private static void assertIsAfter(long index, LocalState state, OrderedStorage storage) {
    OrderedStorage other = new InMemoryStorage();
    LocalState expected = CrashMember.open(other, Runnable::run);
    try {
      CrashMember.applyUpTo(expected, index, () -> {});
      assertThat(hash(state)).as("hash at index %s", index).isEqualTo(hash(expected));
      assertThat(leases(state)).isEqualTo(leases(expected));
      StoreMeta meta = state.store().meta();
      assertThat(meta.compactedRevision())
          .as("the compaction has finished")
          .isEqualTo(meta.compactRevision());
      assertThat(content(storage)).isEqualTo(content(other));
    } finally {
      expected.close();
    }
  }

  private static long hash(LocalState state) {
    try (StateCopy copy = state.store().copy()) {
      return StoreHasher.hash(copy, copy.meta().revision(), () -> {});
    }
  }

  private static List<String> content(OrderedStorage storage) {
    List<String> content = new ArrayList<>();
    HexFormat hex = HexFormat.of();
    try (StorageSnapshot snapshot = storage.snapshot()) {
      for (Table table : Table.values()) {
        try (StorageIterator i = snapshot.iterator(table, new byte[0], null)) {
          for (; i.isValid(); i.next()) {
            content.add(table + " " + hex.formatHex(i.key()) + " " + hex.formatHex(i.value()));
          }
        }
      }
    }
    return content;
  }

  private static Map<LeaseId, LeaseCodec.Entry> leases(LocalState state) {
    Map<LeaseId, LeaseCodec.Entry> leases = new TreeMap<>();
    try (ReadView view = state.store().read()) {
      StoredLeases.forEach(view.snapshot(), leases::put);
    }
    return leases;
  }
}
