package io.replistore.core.internal.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal.Closed;
import io.replistore.api.watch.WatchSignal.Compacted;
import io.replistore.api.watch.Watcher;
import io.replistore.core.NeedsManySeeds;
import io.replistore.core.internal.store.watch.FakeEventHistory.Change;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random commits, registrations, closes, compactions, snapshots and clock advances on one thread.
 * Every signal of every watcher is checked. The seed determines the run.
 */
@NeedsManySeeds
final class WatchHubSimulationTest {
  private static final int STEPS = 2_000;
  private static final String[] KEYS = {"a", "a1", "b", "b1", "b2", "c", "d"};

  private final HubFixture store = new HubFixture(8, 6_000);
  private final List<Run> runs = new ArrayList<>();
  private Random random = new Random();

  private record Run(Watcher watcher, WatchChecker checker) {}

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void randomSteps_everyWatcherReceivesExactlyItsEvents(long seed) {
    random = new Random(seed);
    store.history.scanMax(1 + random.nextInt(6));
    try {
      for (int step = 0; step < STEPS; step++) {
        step();
      }
      finish();
    } catch (AssertionError e) {
      throw new AssertionError("seed " + seed, e);
    }
  }

  private void step() {
    int dice = random.nextInt(100);
    if (dice < 45) {
      commit();
    } else if (dice < 55) {
      register();
    } else if (dice < 62 && !runs.isEmpty()) {
      anyRun().watcher().requestProgress();
    } else if (dice < 67 && !runs.isEmpty()) {
      anyRun().watcher().close();
    } else if (dice < 69) {
      long current = store.history.currentRevision();
      store.history.compact(Math.max(0, current - random.nextInt(10)));
    } else if (dice < 71) {
      installSnapshot();
    } else if (dice < 75) {
      store.ticker.advance(Duration.ofMillis(random.nextInt(400)));
    } else {
      store.executor.runOne();
    }
    runs.forEach(run -> run.checker().throwIfFailed());
    runs.removeIf(run -> run.watcher().isEnded());
  }

  /** Queries the hub, lets other steps interleave, collects some revisions, and publishes them. */
  private void commit() {
    List<Event> events = new ArrayList<>();
    for (int count = 1 + random.nextInt(3); count > 0; count--) {
      boolean wanted = store.hub.wantsEvents();
      boolean previous = store.hub.wantsPrevious();
      if (random.nextInt(8) == 0) {
        register();
      }
      for (Event event : store.history.append(changes())) {
        if (wanted) {
          events.add(previous ? event : EventFilter.withoutPrevious(event));
        }
      }
    }
    if (random.nextInt(8) == 0) {
      register();
      store.executor.runOne();
    }
    store.hub.onCommit(store.history.currentRevision(), List.copyOf(events));
  }

  private Change[] changes() {
    Change[] changes = new Change[1 + random.nextInt(3)];
    for (int i = 0; i < changes.length; i++) {
      String key = KEYS[random.nextInt(KEYS.length)];
      changes[i] = new Change(key, random.nextInt(3) == 0 ? null : "" + random.nextInt());
    }
    return changes;
  }

  private void installSnapshot() {
    for (int count = random.nextInt(6); count > 0; count--) {
      store.history.append(changes());
    }
    store.hub.onReset();
  }

  private void register() {
    KeyRange range = range();
    WatchOptions options = options();
    WatchChecker checker = new WatchChecker(store.history, range, options);
    checker.registeredBy(store.history.currentRevision());
    runs.add(new Run(store.hub.register(range, options, checker), checker));
  }

  private KeyRange range() {
    String key = KEYS[random.nextInt(KEYS.length)];
    return switch (random.nextInt(5)) {
      case 0 -> KeyRange.all();
      case 1 -> KeyRange.prefix(key);
      case 2 -> KeyRange.atLeast(Bytes.utf8(key));
      case 3 -> KeyRange.closedOpen(Bytes.utf8(key), Bytes.utf8(key + "2"));
      default -> KeyRange.single(key);
    };
  }

  private WatchOptions options() {
    WatchOptions options = WatchOptions.DEFAULT;
    if (random.nextBoolean()) {
      long start = store.history.currentRevision() - 12 + random.nextInt(24);
      options = options.from(Revision.of(Math.max(0, start)));
    }
    options = random.nextInt(4) == 0 ? options.withoutPuts() : options;
    options = random.nextInt(4) == 0 ? options.withoutDeletes() : options;
    options = random.nextInt(3) == 0 ? options.withPrevious() : options;
    return random.nextInt(3) == 0
        ? options.progressEvery(Duration.ofMillis(100 + random.nextInt(1000)))
        : options;
  }

  private Run anyRun() {
    return runs.get(random.nextInt(runs.size()));
  }

  /** Once idle, every watcher has received all its events or a final signal with the reason. */
  private void finish() {
    store.run();
    long newest = store.history.currentRevision();
    for (Run run : runs) {
      run.checker().throwIfFailed();
      assertThat(run.checker().isCompleteUpTo(newest)).isTrue();
      assertThat(run.checker().end())
          .satisfiesAnyOf(
              end -> assertThat(end).isNull(),
              end -> assertThat(end).isInstanceOf(Compacted.class),
              end -> assertThat(end).isEqualTo(new Closed(null)));
    }
    store.hub.close();
    assertThat(runs).allMatch(run -> run.watcher().isEnded());
    runs.forEach(run -> run.checker().throwIfFailed());
  }
}
