package io.replistore.core.internal.recipes.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidRangeException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.kv.Op;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.LiveView.State;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.view.ViewUpdate;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.TestContexts;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A view on a store without threads, where everything happens before a call returns. */
class LiveViewTest {
  private static final KeyRange RANGE = KeyRange.prefix("/a/");

  private final ManualTicker ticker = new ManualTicker();
  private final StoreLimits limits = StoreLimits.builder().watcherBacklogEventsMax(1).build();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(ticker).limits(limits));
  private final RecordingListener listener = new RecordingListener();

  @AfterEach
  void close() {
    store.close();
    assertThat(listener.misfits).isEmpty();
  }

  private Revision put(String key, String value) {
    return store.kv().put(key, value).revision();
  }

  /** Makes {@code changes} while no watcher can be called, so that views fall behind. */
  private void inListener(Runnable changes) {
    store
        .watch()
        .key(
            "/hold",
            signal -> {
              if (!signal.events().isEmpty()) {
                changes.run();
              }
            });
    put("/hold", "now");
  }

  private void compactAll() {
    store.kv().compact(store.status().revision(), o -> o.physically());
  }

  @Test
  void view_ofARange_holdsItAndFollowsIt() {
    put("/a/1", "x");
    put("/b/1", "no");
    LiveView view = store.watch().view(RANGE);

    assertThat(view.state()).isEqualTo(State.LIVE);
    assertThat(view.range()).isEqualTo(RANGE);
    assertThat(view.ready().join()).extracting(KeyValue::keyUtf8).containsExactly("/a/1");
    Revision second = put("/a/2", "y");
    assertThat(view.revision()).isEqualTo(second);
    assertThat(view.get("/a/2").map(KeyValue::valueUtf8)).contains("y");
    store.kv().delete("/a/1");
    assertThat(view.snapshot()).extracting(KeyValue::keyUtf8).containsExactly("/a/2");
    assertThat(view.failure()).isEmpty();
  }

  @Test
  void snapshot_takenBeforeChanges_isUnchanged() {
    put("/a/1", "x");
    LiveView view = store.watch().view(RANGE);
    ViewSnapshot before = view.snapshot();

    put("/a/1", "y");
    put("/a/2", "z");

    assertThat(before).extracting(KeyValue::valueUtf8).containsExactly("x");
    assertThat(before).hasToString("snapshot of 1 entries at revision 2");
    assertThat(view.snapshot()).extracting(KeyValue::valueUtf8).containsExactly("y", "z");
  }

  @Test
  void transaction_ofSeveralKeys_isOneStep() {
    List<Integer> sizes = new ArrayList<>();
    LiveView view = store.watch().view(RANGE);
    view.addListener(update -> sizes.add(update.changes().size()));

    store.txn().then(Op.put("/a/1", "x"), Op.put("/a/2", "y"), Op.put("/b", "no")).commit();

    assertThat(sizes).containsExactly(2);
  }

  @Test
  void listener_receivesTheInitialContentAndEveryChange() {
    put("/a/1", "x");
    LiveView view = store.watch().view(RANGE);
    view.addListener(listener);
    put("/a/2", "y");
    put("/a/1", "z");
    put("/b", "no");
    store.kv().delete("/a/2");

    assertThat(listener.calls)
        .containsExactly("added /a/1", "ready", "added /a/2", "changed /a/1", "removed /a/2");
    view.close();
    assertThat(listener.calls).last().isEqualTo("closed ");
  }

  @Test
  void compaction_ofWhatTheViewMissed_relistsAndReportsTheDifference() {
    put("/a/gone", "1");
    put("/a/kept", "1");
    put("/a/changed", "1");
    LiveView view = store.watch().view(RANGE);
    view.addListener(listener);
    listener.calls.clear();
    List<State> states = new ArrayList<>();

    TestContexts.behindWatchers(
        store,
        () -> {
          put("/a/changed", "2");
          put("/a/changed", "3");
          put("/a/passing", "1");
          store.kv().delete("/a/passing");
          store.kv().delete("/a/gone");
          put("/a/new", "1");
          store.kv().compact(store.status().revision());
          states.add(view.state());
        });

    assertThat(listener.calls)
        .containsExactly("changed /a/changed", "removed /a/gone", "added /a/new", "relisted");
    assertThat(states).containsExactly(State.LIVE); // the last state that it saw
    assertThat(view.state()).isEqualTo(State.LIVE);
    assertThat(view.revision()).isEqualTo(store.status().revision());
    Revision next = put("/a/new", "2");
    assertThat(view.revision()).isEqualTo(next);
    assertThat(listener.calls).last().isEqualTo("changed /a/new");
  }

  @Test
  void await_revisionOfAnotherRange_advancesTheView() {
    LiveView view = store.watch().view(RANGE);
    Revision other = put("/b", "x");

    assertThat(view.revision().isBefore(other)).isTrue();
    assertThat(view.await(other).join().revision()).isEqualTo(other);
    assertThat(view.revision()).isEqualTo(other);
    assertThat(view.await(Revision.ZERO).join().revision()).isEqualTo(other);
  }

  @Test
  void await_futureRevision_completesWhenItIsReached() {
    LiveView view = store.watch().view(RANGE);
    CompletableFuture<ViewSnapshot> waiting = view.await(store.status().revision().next());
    assertThat(waiting).isNotDone();

    put("/b", "x");

    assertThat(waiting).isCompleted();
  }

  @Test
  void await_revisionNeverReached_timesOut() {
    LiveView view = store.watch().view(RANGE);
    CompletableFuture<ViewSnapshot> waiting = view.await(Revision.of(1_000));

    ticker.advance(Duration.ofMinutes(1));

    assertThatThrownBy(waiting::join)
        .isInstanceOf(CompletionException.class)
        .hasCauseInstanceOf(DeadlineExceededException.class);
    assertThat(view.state()).isEqualTo(State.LIVE);
  }

  @Test
  void range_largerThanTheView_failsReadsUntilItShrinks() {
    put("/a/1", "x");
    put("/a/2", "x");
    LiveView view = store.watch().view(RANGE, o -> o.entriesMax(1));

    assertThatThrownBy(view::snapshot).isInstanceOf(LimitExceededException.class);
    assertThatThrownBy(() -> view.ready().join())
        .hasCauseInstanceOf(LimitExceededException.class)
        .hasMessageContaining("entriesMax")
        .hasMessageContaining("2 is over 1");

    store.kv().delete("/a/2");
    ticker.advance(Duration.ofSeconds(5));
    assertThat(view.ready().join()).hasSize(1);
  }

  @Test
  void growth_beyondTheByteLimit_failsReadsUntilTheRangeShrinks() {
    LiveView view = store.watch().view(RANGE, o -> o.bytesMax(10));
    view.addListener(listener);
    put("/a/1", "123456");
    Revision tooLarge = put("/a/1", "1234567");
    ticker.advance(Duration.ofMinutes(1));

    assertThatThrownBy(() -> view.get("/a/1")).isInstanceOf(LimitExceededException.class);
    assertThat(view.await(tooLarge)).isCompletedExceptionally();
    assertThat(store.status().alarms()).containsExactly(Alarm.RECIPE_BLOCKED);

    put("/a/1", "1");
    ticker.advance(Duration.ofSeconds(5));
    put("/a/1", "2");
    assertThat(view.get("/a/1").map(KeyValue::valueUtf8)).contains("2");
    assertThat(listener.calls)
        .containsExactly("ready", "added /a/1", "changed /a/1", "relisted", "changed /a/1");
    assertThat(store.status().alarms()).isEmpty();
    assertThat(store.metrics().watchers()).isOne();
  }

  @Test
  void listener_thatThrows_isCalledAgain() {
    LiveView view = store.watch().view(RANGE);
    List<Integer> sizes = new ArrayList<>();
    view.addListener(update -> {
      sizes.add(update.after().size());
      throw new AssertionError("on purpose");
    });
    view.addListener(listener);
    put("/a/1", "x");
    put("/a/2", "x");

    assertThat(sizes).containsExactly(1, 2);
    assertThat(listener.calls).containsExactly("ready", "added /a/1", "added /a/2");
    assertThat(view.state()).isEqualTo(State.LIVE);
  }

  @Test
  void close_insideAListener_isFollowedOnlyByTheFinalCall() {
    LiveView view = store.watch().view(RANGE);
    RecordingListener closing =
        new RecordingListener() {
          @Override
          public void onChanged(ViewUpdate update) {
            super.onChanged(update);
            view.close();
            put("/a/2", "x");
          }
        };
    view.addListener(closing);
    put("/a/1", "x");

    assertThat(closing.calls).containsExactly("ready", "added /a/1", "closed ");
    assertThat(view.snapshot()).extracting(KeyValue::keyUtf8).containsExactly("/a/1");
  }

  @Test
  void change_insideAListener_isReceivedAfterwards() {
    LiveView view = store.watch().view(RANGE);
    view.addListener(update -> {
      if (update.after().size() < 3) {
        put("/a/" + update.after().size(), "x");
      }
    });
    view.addListener(listener);
    put("/a/0", "x");

    assertThat(listener.calls).containsExactly("ready", "added /a/0", "added /a/1", "added /a/2");
  }

  @Test
  void subscription_closed_receivesNothingMore() {
    LiveView view = store.watch().view(RANGE);
    Subscription subscription = view.addListener(listener);
    subscription.close();
    subscription.close();
    put("/a/1", "x");
    view.close();

    assertThat(listener.calls).containsExactly("ready");
  }

  @Test
  void subscription_closedInsideItsOwnCall_endsTheCalls() {
    LiveView view = store.watch().view(RANGE);
    AtomicReference<Subscription> own = new AtomicReference<>();
    List<Integer> sizes = new ArrayList<>();
    own.set(
        view.addListener(update -> {
          sizes.add(update.after().size());
          own.get().close();
        }));
    put("/a/1", "x");
    put("/a/2", "x");

    assertThat(sizes).containsExactly(1);
  }

  @Test
  void addListener_toAViewThatHasEnded_reportsTheLastContentAndTheEnd() {
    put("/a/1", "x");
    LiveView view = store.watch().view(RANGE);
    view.close();
    view.close();
    view.addListener(listener);

    assertThat(listener.calls).containsExactly("added /a/1", "ready", "closed ");
    assertThat(view.failure()).isEmpty();
    assertThatThrownBy(() -> view.await(Revision.of(1_000)).join())
        .hasCauseInstanceOf(StoreClosedException.class);
    assertThat(view.ready().join().size()).isEqualTo(1);
  }

  @Test
  void storeClose_endsViewsAndWaiters() {
    LiveView view = store.watch().view(RANGE);
    view.addListener(listener);
    CompletableFuture<ViewSnapshot> waiting = view.await(Revision.of(1_000));

    store.close();

    assertThat(view.state()).isEqualTo(State.CLOSED);
    assertThat(view.failure()).containsInstanceOf(StoreClosedException.class);
    assertThat(listener.calls).containsExactly("ready", "closed StoreClosedException");
    assertThatThrownBy(waiting::join).hasCauseInstanceOf(StoreClosedException.class);
    assertThatThrownBy(() -> store.watch().view(RANGE)).isInstanceOf(StoreClosedException.class);
  }

  @Test
  void ready_completedByTheCaller_doesNotAffectTheView() {
    LiveView view = store.watch().view(RANGE);
    assertThat(view.ready().completeExceptionally(new IllegalStateException())).isFalse();
    assertThat(view.ready()).isNotSameAs(view.ready());
  }

  @Test
  void view_badInput_isRejected() {
    assertThatThrownBy(() -> store.watch().view(KeyRange.none()))
        .isInstanceOf(InvalidRangeException.class);
    assertThatThrownBy(() -> store.watch().view(RANGE, o -> o.entriesMax(0)))
        .isInstanceOf(InvalidArgumentException.class)
        .hasMessageContaining("entriesMax")
        .hasMessageContaining("0");
    assertThatThrownBy(() -> store.watch().view(RANGE, o -> o.bytesMax(-1)))
        .isInstanceOf(InvalidArgumentException.class)
        .hasMessageContaining("bytesMax");
  }

  @Test
  void compaction_physicallyInsideAListener_returns() {
    put("/a/1", "x");
    Revision old = store.status().revision();
    inListener(this::compactAll);

    assertThatThrownBy(() -> store.kv().get(Bytes.utf8("/a/1"), o -> o.atRevision(old)))
        .hasMessageContaining("compacted");
  }
}
