package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A state whose storage is replaced by a repair. */
class SuspendedStateTest {
  private static final Bytes KEY = Bytes.utf8("a");

  private final LocalState state = TestState.open(new InMemoryStorage(), new ManualTicker());
  private final List<WatchSignal> ofApplication = new ArrayList<>();
  private final List<WatchSignal> ofLibrary = new ArrayList<>();
  private final ManualRepair repair = new ManualRepair(state);
  private Revision next;

  @BeforeEach
  void suspendAfterThreeWrites() {
    put();
    put();
    put();
    next = Revision.of(state.store().revision()).next();
    state.hub().register(KeyRange.single(KEY), WatchOptions.DEFAULT, ofApplication::add);
    state.hub().registerOwn(KeyRange.single(KEY), WatchOptions.DEFAULT, ofLibrary::add);
    repair.suspend();
  }

  @AfterEach
  void close() {
    state.abandon();
  }

  private void put() {
    Command put = new Command.Put(new Op.Put(KEY, KEY, PutOptions.DEFAULT), 0);
    state.machine().apply(List.of(new LogEntry(state.machine().appliedIndex() + 1, 1, put, true)));
  }

  @Test
  void read_admittedBeforeTheRepair_neverSeesThePartialState() {
    repair.restartOn(InMemoryStorage::new);
    put();
    long partial = state.store().revision();
    assertThatThrownBy(() -> state.read(ReadView::revision))
        .isInstanceOf(UnavailableException.class);

    put();
    repair.resume();

    assertThat(state.read(ReadView::revision)).isEqualTo(partial + 1);
    assertThatThrownBy(() -> state.serving().checkReadable(partial))
        .isInstanceOf(UnavailableException.class);
  }

  @Test
  void watch_ofTheApplication_isNotifiedToListAgainOnceThatCanSucceed() {
    assertThat(ofLibrary).containsExactly(new WatchSignal.Compacted(next, next));
    repair.restartOn(InMemoryStorage::new);
    for (int i = 0; i < 5; i++) {
      put();
    }
    assertThat(ofApplication).isEmpty();

    repair.resume();

    assertThat(ofApplication).containsExactly(new WatchSignal.Compacted(next, next));
  }

  @Test
  void watch_newHistoryIsShorter_receivesItsEvents() {
    repair.restartOn(InMemoryStorage::new);
    repair.resume();
    List<WatchSignal> signals = new ArrayList<>();
    state.hub().register(KeyRange.single(KEY), WatchOptions.DEFAULT, signals::add);

    put();

    assertThat(signals).hasSize(1);
    assertThat(signals.get(0).events().get(0).revision())
        .isEqualTo(Revision.of(state.store().revision()));
  }

  @Test
  void failure_isReportedOnlyWhileTheRepairIsOverdue() {
    assertThat(state.serving().now().reportedFailure()).isNull();

    repair.onOverdue();
    assertThat(state.serving().now().reportedFailure()).isInstanceOf(CorruptionException.class);
    assertThat(state.serving().rejection()).isInstanceOf(UnavailableException.class);

    repair.restartOn(InMemoryStorage::new);
    assertThat(state.serving().now().reportedFailure()).isNull();
  }

  @Test
  void close_duringTheRepair_isFinal() {
    state.abandon();

    assertThat(ofApplication).singleElement().isInstanceOf(WatchSignal.Closed.class);
    assertThat(repair.resume()).isFalse();
    assertThat(state.serving().rejection()).isInstanceOf(StoreClosedException.class);
  }
}
