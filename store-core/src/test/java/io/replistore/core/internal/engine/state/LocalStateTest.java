package io.replistore.core.internal.engine.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.core.internal.engine.TestState;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.mvcc.StateCopy;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import io.replistore.core.time.ManualTicker;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Startup and shutdown of a member's state. */
class LocalStateTest {
  private static final Op.Put PUT =
      new Op.Put(Bytes.utf8("a"), Bytes.utf8("1"), PutOptions.DEFAULT);

  @TempDir Path directory;

  private LocalState open() {
    return TestState.open(
        RocksDbStorage.open(directory.resolve("state"), RocksDbOptions.DEFAULT),
        new ManualTicker());
  }

  private static void apply(LocalState state, long index) {
    state.machine().apply(List.of(new LogEntry(index, 1, new Command.Put(PUT, 0), true)));
  }

  @Test
  void close_keepsWhatWasApplied() {
    LocalState state = open();
    apply(state, 1);
    state.close();

    state = open();
    assertThat(state.machine().appliedIndex()).isEqualTo(1);
    state.close();
  }

  @Test
  void abandon_losesWhatWasNotFlushed() {
    LocalState state = open();
    apply(state, 1);
    state.machine().flush();
    apply(state, 2);
    state.abandon();

    assertThatThrownBy(state.serving()::check).isInstanceOf(StoreClosedException.class);
    state = open();
    assertThat(state.machine().appliedIndex()).isEqualTo(1);
    state.abandon();
  }

  @Test
  void checkReadable_storeClosesDuringTheCheck_reportsTheClose() {
    try (LocalState state = open();
        StateCopy copy = state.store().copy()) {
      BooleanSupplier recalledByClose =
          () -> {
            state.endServing();
            return true;
          };
      StateCopy racing =
          new StateCopy(copy.meta(), copy.members(), copy.snapshot(), recalledByClose, () -> {});

      assertThatThrownBy(() -> state.checkReadable(racing))
          .isInstanceOf(StoreClosedException.class);
    }
  }

  @Test
  void check_hostBlocks_delaysRequests() throws InterruptedException {
    CountDownLatch arrived = new CountDownLatch(1);
    CountDownLatch open = new CountDownLatch(1);
    Runnable gate =
        () -> {
          arrived.countDown();
          awaitQuietly(open);
        };
    try (LocalState state = TestState.gatedBy(StoreLimits.DEFAULT, gate)) {
      AtomicInteger served = new AtomicInteger();
      Thread caller =
          new Thread(() -> {
            state.serving().check();
            served.incrementAndGet();
          });
      caller.start();

      arrived.await();
      assertThat(served).hasValue(0);
      open.countDown();
      caller.join();
      assertThat(served).hasValue(1);
    }
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
