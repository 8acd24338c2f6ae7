package io.replistore.core.internal.frontend;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.keyspace.KeyChange;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.WatchSource;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PulledWatchTest {
  private static final KeyRange KEY = KeyRange.single("k");
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final WatchSignal CLOSED = new WatchSignal.Closed(null);

  private final ManualTicker clock = new ManualTicker();
  @AutoClose private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  private final WatchSource<WatchSignal> source = store.watch().pull(KEY);

  private Revision put() {
    return store.kv().put("k", "").revision();
  }

  private static List<Revision> revisions(Optional<WatchSignal> signal) {
    return signal.orElseThrow().events().stream().map(Event::revision).toList();
  }

  /** A call of {@code next} that is waiting on a virtual thread. */
  private final class Waiting extends FutureTask<Optional<WatchSignal>> {
    final Thread thread = Thread.ofVirtual().unstarted(this);

    Waiting() {
      super(() -> source.next(MINUTE));
      thread.start();
      while (thread.getState() != Thread.State.WAITING && !isDone()) {
        Thread.yield();
      }
    }
  }

  @Test
  void next_returnsEachChangeOnce_alsoAfterATimeout_S7_26() throws Exception {
    Revision first = put();
    assertThat(revisions(source.next(ZERO))).containsExactly(first);

    Waiting timedOut = new Waiting();
    clock.advance(MINUTE);
    assertThat(timedOut.get()).isEmpty();

    for (Revision written : List.of(put(), put(), put())) {
      assertThat(revisions(source.next(ZERO))).containsExactly(written);
    }
    Waiting woken = new Waiting();
    Revision last = put();
    assertThat(revisions(woken.get())).containsExactly(last);
  }

  @Test
  void stalledReaders_readNothingAhead_andRaiseNoAlarm() {
    Revision first = put();
    List<WatchSource<WatchSignal>> stalled =
        IntStream.range(0, 10_000)
            .mapToObj(_ -> store.watch().pull(KEY, o -> o.from(first)))
            .toList();
    Revision last = put();
    assertThat(revisions(source.next(ZERO))).containsExactly(first);

    store.kv().compact(last);

    // A source that held the first event would return it.
    for (WatchSource<WatchSignal> reader : stalled) {
      assertThat(reader.next(ZERO)).contains(new WatchSignal.Compacted(first, last));
    }
    assertThat(store.status().alarms()).isEmpty();
    assertThatThrownBy(() -> stalled.getFirst().next(MINUTE))
        .isInstanceOf(CompactedException.class);
  }

  @Test
  void stalledReader_soonLeavesTheWritePath_andCatchesUpInOnePage() {
    List<Revision> written = IntStream.range(0, 100).mapToObj(_ -> put()).toList();

    for (Revision queued : written.subList(0, 64)) {
      assertThat(revisions(source.next(ZERO))).containsExactly(queued);
    }
    assertThat(revisions(source.next(ZERO))).isEqualTo(written.subList(64, 100));
  }

  @Test
  void close_wakesTheReader_andLaterCallsThrow() throws Exception {
    Waiting waiting = new Waiting();

    source.close();

    assertThat(waiting.get()).contains(CLOSED);
    source.close();
    assertThatThrownBy(() -> source.next(MINUTE)).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void close_dropsUndeliveredSignals() {
    assertThat(source.next(ZERO)).isEmpty();
    put();

    source.close();

    assertThat(source.next(ZERO)).contains(CLOSED);
  }

  @Test
  void closeOfTheStore_wakesTheReader_andLaterCallsThrow() throws Exception {
    WatchSource<WatchSignal> stalled = store.watch().pull(KEY);
    Waiting waiting = new Waiting();

    store.close();

    assertThat(waiting.get()).contains(CLOSED);
    assertThat(stalled.next(MINUTE)).contains(CLOSED);
    assertThatThrownBy(() -> source.next(MINUTE)).isInstanceOf(StoreClosedException.class);
  }

  @Test
  void interrupt_throwsEvenIfASignalIsReady_andLosesNothing() {
    Waiting waiting = new Waiting();
    waiting.thread.interrupt();
    assertThatThrownBy(waiting::get).hasCauseInstanceOf(UnavailableException.class);

    Revision written = put();
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> source.next(MINUTE)).isInstanceOf(UnavailableException.class);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(revisions(source.next(ZERO))).containsExactly(written);
  }

  @Test
  void keySpaceInANamespace_decodesItsOwnChanges_andPassesTheOtherSignals() {
    ReplicatedStore tenant = store.namespace("/a/");
    KeySpace<String, Long> stock =
        tenant.coordination().keySpace("s/", Codec.utf8(), Codec.int64());
    var typed = stock.pull(o -> o.progressEvery(MINUTE));
    store.kv().put("s/other", "");
    stock.put("apple", 7L);
    Revision last = tenant.kv().put("s/pear", "no number").revision();

    var apple = typed.next(ZERO).orElseThrow();
    assertThat(apple.changes())
        .containsExactly(new KeyChange.Put<>(stock.get("apple").orElseThrow()));
    assertThat(apple.signal().events().getFirst().key()).isEqualTo(Bytes.utf8("s/apple"));
    assertThat(typed.next(ZERO).orElseThrow().changes())
        .singleElement()
        .isInstanceOf(KeyChange.Undecodable.class);
    clock.advance(MINUTE.multipliedBy(2));
    assertThat(typed.next(ZERO).orElseThrow().signal()).isEqualTo(new WatchSignal.Progress(last));
    typed.close();
    assertThat(typed.next(ZERO).orElseThrow().signal()).isEqualTo(CLOSED);
  }

  @Test
  void readerThatNeverWaits_drainsWhatIsQueued() {
    try (ReplicatedStore threaded = InMemoryStore.create();
        WatchSource<WatchSignal> polled = threaded.watch().pull(KEY)) {
      List<Revision> written =
          IntStream.range(0, 20).mapToObj(_ -> threaded.kv().put("k", "").revision()).toList();
      threaded.kv().put("other", ""); // The last change has reached the watchers by now.

      for (Revision queued : written) {
        assertThat(revisions(polled.next(ZERO))).containsExactly(queued);
      }
    }
  }

  @Test
  void readerRacesWithAWriter_missesNothing() throws Exception {
    try (ReplicatedStore threaded = InMemoryStore.create();
        WatchSource<WatchSignal> racing = threaded.watch().pull(KEY)) {
      FutureTask<List<Revision>> writer =
          new FutureTask<>(() ->
              IntStream.range(0, 2_000)
                  .mapToObj(_ -> threaded.kv().put("k", "").revision())
                  .toList());
      Thread.startVirtualThread(writer);

      List<Revision> read = new ArrayList<>();
      while (read.size() < 2_000) {
        read.addAll(revisions(racing.next(ZERO).or(() -> racing.next(MINUTE))));
      }

      assertThat(read).isEqualTo(writer.get());
    }
  }
}
