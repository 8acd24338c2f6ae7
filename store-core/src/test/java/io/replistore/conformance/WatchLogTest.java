package io.replistore.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Replay detects a watcher that violates its contract. */
class WatchLogTest {
  @Test
  void replay_correctSignals_doesNotDiffer() {
    replay((signal, listener) -> listener.onSignal(signal));
  }

  @Test
  void replay_eventLost_differs() {
    assertDiffers((signal, listener) ->
        passEvents(signal, listener, events -> events.subList(1, events.size())));
  }

  @Test
  void replay_eventTwice_differs() {
    assertDiffers((signal, listener) -> {
      listener.onSignal(signal);
      if (signal instanceof WatchSignal.Events) {
        listener.onSignal(signal);
      }
    });
  }

  @Test
  void replay_revisionSplit_differs() {
    assertDiffers((signal, listener) -> {
      if (signal instanceof WatchSignal.Events events) {
        events
            .events()
            .forEach(e -> listener.onSignal(new WatchSignal.Events(List.of(e), e.revision())));
      } else {
        listener.onSignal(signal);
      }
    });
  }

  @Test
  void replay_eventsReversed_differs() {
    assertDiffers((signal, listener) ->
        passEvents(
            signal,
            listener,
            events -> {
              List<Event> reversed = new ArrayList<>(events);
              java.util.Collections.reverse(reversed);
              return reversed;
            }));
  }

  @Test
  void replay_previousMarkedAbsent_differs() {
    assertDiffers((signal, listener) ->
        passEvents(
            signal,
            listener,
            events ->
                events.stream()
                    .map(e -> new Event(e.type(), e.keyValue(), Event.Previous.ABSENT, null))
                    .toList()));
  }

  @Test
  void replay_signalCoversTooLittle_differs() {
    assertDiffers((signal, listener) ->
        listener.onSignal(
            signal instanceof WatchSignal.Events events
                ? new WatchSignal.Events(events.events(), Revision.of(1))
                : signal));
  }

  @Test
  void replay_signalAfterTheLast_differs() {
    assertDiffers((signal, listener) -> {
      listener.onSignal(signal);
      if (signal instanceof WatchSignal.Closed) {
        listener.onSignal(signal);
      }
    });
  }

  @Test
  void replay_closedWithAnError_differs() {
    assertDiffers((signal, listener) ->
        listener.onSignal(
            signal instanceof WatchSignal.Closed
                ? new WatchSignal.Closed(new IllegalStateException("made up"))
                : signal));
  }

  private interface Rewrite {
    List<Event> apply(List<Event> events);
  }

  private static void passEvents(WatchSignal signal, WatchListener listener, Rewrite rewrite) {
    if (signal instanceof WatchSignal.Events events) {
      List<Event> rewritten = rewrite.apply(events.events());
      if (!rewritten.isEmpty()) {
        listener.onSignal(new WatchSignal.Events(rewritten, events.revision()));
      }
    } else {
      listener.onSignal(signal);
    }
  }

  private static void assertDiffers(BiConsumer<WatchSignal, WatchListener> fault) {
    assertThatThrownBy(() -> replay(fault)).isInstanceOf(AssertionError.class);
  }

  private static void replay(BiConsumer<WatchSignal, WatchListener> fault) {
    ReplaySummary summary =
        new TranscriptReplayer(limits -> Saboteur.signalling(new ModelStore(limits), fault))
            .replay(Transcript.load("watch-1"));
    assertThat(summary.compared()).isPositive();
  }
}
