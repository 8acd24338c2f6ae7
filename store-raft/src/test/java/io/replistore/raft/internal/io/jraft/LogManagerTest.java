package io.replistore.raft.internal.io.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.core.OwnThread;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.raft.internal.io.memory.MemoryDisk;
import io.replistore.raft.shaded.alipay.sofa.jraft.FSMCaller;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.conf.ConfigurationManager;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.BallotBox;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.FSMCallerImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.NodeMetrics;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftException;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.LogManagerOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogManager.StableClosure;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import io.replistore.raft.shaded.disruptor.RingBuffer;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The patches to jraft's log manager. */
class LogManagerTest {
  private static final Error NO_MEMORY = new OutOfMemoryError("injected");

  @TempDir Path root;

  private final LogManagerImpl log = new LogManagerImpl();

  /** The errors for which it has stopped its member. */
  private final List<Object> errors = new CopyOnWriteArrayList<>();

  private LogStorage disk;

  /** Runs once, when an entry is about to be read from the disk. */
  private volatile Runnable beforeRead = () -> {};

  /** How many entries a failed write has written. */
  private volatile IntSupplier failedWrite;

  /** The method of the log storage that throws. */
  private volatile String failingMethod = "";

  private volatile boolean failsToTruncateConfigurations;

  @BeforeEach
  void open() {
    RaftOptions raft = new RaftOptions();
    disk = new MemoryDisk(root).raftStorages(false, 0, cause -> {}).createLogStorage("log", raft);
    LogManagerOptions options = new LogManagerOptions();
    options.setGroupId("log-manager");
    options.setRaftOptions(raft);
    options.setNodeMetrics(new NodeMetrics(false));
    options.setConfigurationManager(
        new ConfigurationManager() {
          @Override
          public void truncatePrefix(long firstIndexKept) {
            if (failsToTruncateConfigurations) {
              throw NO_MEMORY;
            }
            super.truncatePrefix(firstIndexKept);
          }
        });
    options.setLogStorage(Proxies.of(LogStorage.class, disk, this::onDisk));
    options.setFsmCaller(Proxies.of(FSMCaller.class, null, (method, args) -> errors.add(args[0])));
    assertThat(log.init(options)).isTrue();
  }

  private Object onDisk(Method method, Object[] args) throws Throwable {
    if (method.getName().equals(failingMethod)) {
      throw NO_MEMORY;
    } else if (method.getName().equals("getEntry")) {
      Runnable first = beforeRead;
      beforeRead = () -> {};
      first.run();
    } else if (method.getName().equals("appendEntries") && failedWrite != null) {
      return failedWrite.getAsInt();
    }
    return Proxies.call(disk, method, args);
  }

  @AfterEach
  void close() throws InterruptedException {
    log.shutdown();
    log.join();
  }

  private CompletableFuture<Status> append(long index) {
    return append(index, 1);
  }

  private CompletableFuture<Status> append(long index, int bytes) {
    LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
    entry.setId(new LogId(index, 1));
    entry.setData(ByteBuffer.wrap(new byte[bytes]));
    List<LogEntry> entries = new ArrayList<>(List.of(entry));
    CompletableFuture<Status> written = new CompletableFuture<>();
    log.appendEntries(
        entries,
        new StableClosure(entries) {
          @Override
          public void run(Status status) {
            written.complete(status);
          }
        });
    return written;
  }

  private void snapshot(long index) {
    log.setSnapshot(
        SnapshotMeta.newBuilder().setLastIncludedIndex(index).setLastIncludedTerm(1).build());
  }

  /** A follower on a small volume counts these bytes against its free space. */
  @Test
  void pendingBytes_countAnEntryUntilItIsWrittenAndApplied() {
    NodeProgress progress = new NodeProgress(new BallotBox(), new FSMCallerImpl(), log);
    append(1, 10_000).join();
    append(2, 10_000).join();
    await().until(() -> log.diskId().getIndex() == 2);
    assertThat(progress.pendingBytes()).isBetween(20_000L, 21_000L);

    log.setAppliedId(new LogId(1, 1));
    assertThat(progress.pendingBytes()).isBetween(10_000L, 11_000L);

    log.setAppliedId(new LogId(2, 1));
    assertThat(progress.pendingBytes()).isZero();
  }

  /** A leader reads the entry for a follower that is far behind. */
  @Test
  void getEntry_truncatedConcurrently_isNotCorruption() {
    for (long index = 1; index <= 4; index++) {
      assertThat(append(index).join().isOk()).isTrue();
    }
    await().until(() -> log.diskId().getIndex() == 4);
    log.setAppliedId(new LogId(4, 1));
    snapshot(2);
    beforeRead =
        () -> {
          snapshot(3);
          await().until(() -> disk.getFirstLogIndex() == 3);
        };

    assertThat(log.getEntry(1)).isNull();
    assertThat(errors).isEmpty();
    assertThat(append(5).join().isOk()).isTrue();
  }

  /** The entry already has its index, so a follower would treat it as written when it is resent. */
  @Test
  void appendEntries_throws_rejectsFurtherEntries() {
    Error failure = new OutOfMemoryError("on purpose");
    log.addLastLogIndexListener(index -> {
      throw failure;
    });

    assertThatThrownBy(() -> append(1)).isSameAs(failure);
    assertThat(errors).singleElement().isInstanceOf(RaftException.class);
    assertThat(append(1).join().isOk()).isFalse();
    assertThat(OwnThread.call(log::getLastLogIndex)).succeedsWithin(Duration.ofMinutes(1));
  }

  @Test
  void appendEntries_afterAFailure_reportsAgain() {
    failedWrite = () -> 0;
    assertThat(append(1).join().isOk()).isFalse();
    errors.clear();

    assertThat(append(2).join().isOk()).isFalse();

    assertThat(errors).hasSize(1);
  }

  @Test
  void diskThread_throws_reportsTheCause() {
    failingMethod = "truncatePrefix";

    snapshot(1);

    await().until(() -> !errors.isEmpty());
    assertThat((RaftException) errors.get(0)).hasCause(NO_MEMORY);
  }

  @Test
  void appendEntries_wakingWaitersThrows_unlocks() throws ReflectiveOperationException {
    Field waiters = LogManagerImpl.class.getDeclaredField("waitMap");
    waiters.setAccessible(true);
    waiters.set(
        log,
        new HashMap<Long, Object>() {
          @Override
          public Collection<Object> values() {
            throw NO_MEMORY;
          }
        });
    long waiter = log.wait(0, (argument, errorCode) -> true, null);

    assertThatThrownBy(() -> append(1)).isSameAs(NO_MEMORY);

    log.removeWaiter(waiter);
    assertUnlocked();
  }

  @Test
  void setSnapshot_truncationThrows_unlocks() {
    failsToTruncateConfigurations = true;

    assertThatThrownBy(() -> snapshot(1)).isSameAs(NO_MEMORY);

    assertUnlocked();
  }

  private void assertUnlocked() {
    await("another thread gets the lock").until(OwnThread.call(log::getLastLogIndex)::isDone);
  }

  /** A vote needs it, because it must know what is on disk. */
  @Test
  void getLastLogId_writeFails_endsWithAnError() {
    assertEndsWithAnError(() -> 0);
  }

  @Test
  void getLastLogId_writeThrows_endsWithAnError() {
    assertEndsWithAnError(() -> {
      throw new IllegalStateException("on purpose");
    });
  }

  /** Holds the disk thread in an earlier write, so that the request itself triggers the flush. */
  private void assertEndsWithAnError(IntSupplier write) {
    CompletableFuture<Integer> firstWrite = new CompletableFuture<>();
    failedWrite =
        () -> {
          failedWrite = write;
          return firstWrite.join();
        };
    var _ = append(1);
    await().until(() -> failedWrite == write);
    CompletableFuture<Status> written = append(2);
    CompletableFuture<LogId> last = OwnThread.call(() -> log.getLastLogId(true));
    RingBuffer<?> queue = log.disruptor().getRingBuffer();
    await().until(() -> queue.getCursor() == 2);

    firstWrite.complete(1);

    await().until(last::isDone);
    assertThat(last).isCompletedExceptionally();
    assertThat(written.join().isOk()).isFalse();
    assertThat(errors).isNotEmpty();
  }
}
