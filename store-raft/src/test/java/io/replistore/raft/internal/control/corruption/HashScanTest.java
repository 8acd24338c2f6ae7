package io.replistore.raft.internal.control.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.mvcc.NoCommitListener;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.wire.CheckCodec.Progress;
import io.replistore.raft.internal.common.wire.CheckCodec.Round;
import io.replistore.raft.internal.common.wire.CheckCodec.Stage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The member is at revision 4, and compacted at 3. */
class HashScanTest {
  private final ManualTicker clock = new ManualTicker();
  private final OrderedStorage storage = new InMemoryStorage();
  private final ReplicatedStore writer =
      LocalStore.open(storage, StoreLimits.DEFAULT, Optional.of(new ManualTicker()));
  private final List<Throwable> failures = new ArrayList<>();
  private MvccStore store;
  private long index;

  @BeforeEach
  void fill() {
    for (int i = 0; i < 3; i++) {
      writer.kv().put("k", "v" + i);
    }
    writer.kv().compact(Revision.of(3));
    store = new MvccStore(storage, new NoCommitListener(), 0);
    index = store.meta().appliedIndex();
  }

  @AfterEach
  void close() {
    writer.close();
    store.close();
  }

  private HashScan scan(long atIndex, long revision, long compactRevision) {
    Round round = new Round(1, atIndex, revision, compactRevision, Set.of());
    ScanPace pace = new ScanPace(clock, () -> false);
    HashScan scan = new HashScan(round, store, clock, Runnable::run, pace, failures::add);
    scan.start();
    clock.advance(Duration.ofSeconds(1));
    return scan;
  }

  @Test
  void compactedBeyondTheRound_deliversNoHash() {
    assertThat(scan(index - 1, 4, -1).progress()).isEqualTo(Progress.UNABLE);
  }

  @Test
  void lagging_waitsAndThenDeliversNoHash() {
    HashScan scan = scan(index + 1, 5, 3);
    assertThat(scan.progress().stage()).isEqualTo(Stage.RUNNING);
    clock.advance(HashScan.STALL_TIMEOUT);
    assertThat(scan.progress()).isEqualTo(Progress.UNABLE);
    assertThat(failures).isEmpty();
  }

  @Test
  void storageCannotBeRead_reportsTheFailure() {
    writer.close();
    assertThat(scan(index, 4, 3).progress()).isEqualTo(Progress.UNABLE);
    assertThat(failures).hasSize(1);
  }

  @Test
  void entryAppliedWithoutItsWrite_isNotTakenForLag() {
    assertThat(scan(index, 5, 3).progress().stage()).isEqualTo(Stage.DONE);
  }

  @Test
  void dataIsRemoved_hashIsWithdrawn() {
    HashScan scan = scan(index, 4, 3);
    assertThat(scan.progress().stage()).isEqualTo(Stage.DONE);
    close();
    assertThat(scan.progress()).isEqualTo(Progress.UNABLE);
  }
}
