package io.replistore.core.internal.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.watch.WatchOptions;
import io.replistore.core.internal.common.threads.WatchThreads;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WatcherIndexTest {
  private final HubFixture store = new HubFixture();
  private final WatcherIndex index = new WatcherIndex();

  @Test
  void match_boundsWithAndWithoutCommonStem_found() {
    HubWatcher prefix = add(KeyRange.prefix("/a/1/"));
    HubWatcher interval = add(KeyRange.closedOpen(Bytes.utf8("/a/1"), Bytes.utf8("/a/3")));
    HubWatcher wide = add(KeyRange.closedOpen(Bytes.utf8("+"), Bytes.utf8("z")));
    HubWatcher all = add(KeyRange.all());
    HubWatcher key = add(KeyRange.single("/a/1/x"));
    add(KeyRange.prefix("/a/1/x/"));

    assertThat(matches(Bytes.utf8("/a/1/x")))
        .containsExactlyInAnyOrder(prefix, interval, wide, all, key);
    assertThat(matches(Bytes.utf8("/a/2"))).containsExactlyInAnyOrder(interval, wide, all);
    assertThat(matches(Bytes.utf8("/a"))).containsExactlyInAnyOrder(wide, all);
    assertThat(matches(Bytes.utf8("z"))).containsExactly(all);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void randomChanges_everyMatch_matchesANaiveScan(long seed) {
    Random random = new Random(seed);
    List<HubWatcher> present = new ArrayList<>();
    for (int step = 0; step < 2_000; step++) {
      if (random.nextInt(5) < 3 || present.isEmpty()) {
        present.add(add(randomRange(random)));
      } else {
        HubWatcher watcher = present.remove(random.nextInt(present.size()));
        index.remove(watcher);
        index.remove(watcher);
      }
      Bytes key = randomKey(random, 24);
      assertThat(matches(key)).as("seed %d step %d", seed, step).isEqualTo(scan(present, key));
    }
    present.forEach(index::remove);
    assertThat(index.isEmpty()).isTrue();
  }

  private HubWatcher add(KeyRange range) {
    DispatchQueues.Lane lane =
        new DispatchQueues(
                new WatchThreads(
                    Runnable::run,
                    Runnable::run,
                    Runnable::run,
                    Runnable::run,
                    Runnable::run,
                    Runnable::run,
                    true),
                store.ticker,
                64L << 20)
            .listeners();
    HubWatcher watcher =
        new HubWatcher(store.hub, range, WatchOptions.DEFAULT, signal -> {}, lane, 2);
    index.add(watcher);
    return watcher;
  }

  private Set<HubWatcher> matches(Bytes key) {
    Set<HubWatcher> found = new HashSet<>();
    index.forEachMatch(
        key,
        group -> {
          for (HubWatcher watcher : group.watchers()) {
            assertThat(found.add(watcher)).isTrue();
          }
        });
    return found;
  }

  private static Set<HubWatcher> scan(List<HubWatcher> present, Bytes key) {
    Set<HubWatcher> found = new HashSet<>(present);
    found.removeIf(watcher -> !watcher.range().contains(key));
    return found;
  }

  /** Ranges of all kinds, with more distinct stem lengths than the index supports. */
  private static KeyRange randomRange(Random random) {
    Bytes key = randomKey(random, 24);
    return switch (random.nextInt(4)) {
      case 0 -> KeyRange.single(key);
      case 1 -> KeyRange.closedOpen(key, key.concat(randomKey(random, 3)));
      case 2 -> KeyRange.atLeast(key);
      default -> KeyRange.prefix(key);
    };
  }

  private static Bytes randomKey(Random random, int lengthMax) {
    byte[] key = new byte[1 + random.nextInt(lengthMax)];
    for (int i = 0; i < key.length; i++) {
      key[i] = (byte) (random.nextInt(8) == 0 ? 1 : 0xff);
    }
    return Bytes.of(key);
  }
}
