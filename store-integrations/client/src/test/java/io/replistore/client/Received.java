package io.replistore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Revision;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records the signals of a watcher. */
final class Received implements WatchListener {
  private final List<WatchSignal> signals = new CopyOnWriteArrayList<>();

  @Override
  public void onSignal(WatchSignal signal) {
    signals.add(signal);
  }

  List<Long> revisions() {
    return signals.stream()
        .flatMap(signal -> signal.events().stream())
        .map(event -> event.revision().value())
        .toList();
  }

  /** Waits until the events are exactly those of {@code expected}. */
  void awaitRevisions(List<Long> expected) {
    await().untilAsserted(() -> assertThat(revisions()).as("before %s", end()).isEqualTo(expected));
    assertThat(end()).isEmpty();
  }

  boolean hasProgress(Revision revision) {
    return signals.stream()
        .anyMatch(signal ->
            signal instanceof WatchSignal.Progress progress
                && !progress.revision().isBefore(revision));
  }

  Optional<WatchSignal> end() {
    return signals.stream()
        .filter(signal ->
            signal instanceof WatchSignal.Closed || signal instanceof WatchSignal.Compacted)
        .findAny();
  }

  WatchSignal awaitEnd() {
    return await().until(this::end, Optional::isPresent).orElseThrow();
  }
}
