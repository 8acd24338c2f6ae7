package io.replistore.core.internal.recipes.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.kv.Op;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewUpdate;
import io.replistore.core.NeedsManySeeds;
import io.replistore.core.testing.TestStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Views under random writes and compactions, with random delivery delays. Each snapshot matches the
 * store at its revision, and the changes reported to listeners add up to it.
 */
@NeedsManySeeds
class LiveViewModelTest {
  private static final List<KeyRange> RANGES =
      List.of(
          KeyRange.all(),
          KeyRange.prefix("/a/"),
          KeyRange.single("/a/1"),
          KeyRange.closedOpen("/a/3", "/b/2"),
          KeyRange.atLeast("/b/"));

  private final TestStore test =
      TestStore.open(o -> o.limits(StoreLimits.builder().watcherBacklogEventsMax(3).build()));
  private final ReplicatedStore store = test.store();
  private final List<LiveView> views = new ArrayList<>();
  private final List<Checker> checkers = new ArrayList<>();
  private int compactedViews;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void views_underRandomWrites_areExactAtTheirRevisions(long seed) {
    Random random = new Random(seed);
    store.watch().key("/hold", signal -> signal.events().forEach(e -> changeMuch(store, random)));
    for (int step = 0; step < 400; step++) {
      if (views.size() < 20 && random.nextInt(10) == 0) {
        open(RANGES.get(random.nextInt(RANGES.size())));
      }
      if (random.nextInt(20) == 0) {
        store.kv().put("/hold", "now");
      } else if (random.nextInt(20) == 0) {
        test.compactBehindWatchers(writer -> changeMuch(writer, random));
      } else {
        change(store, random);
      }
      checkAll();
    }
    assertThat(compactedViews).as("views that had to read their range again").isPositive();
  }

  private void open(KeyRange range) {
    LiveView view = store.watch().view(range);
    Checker checker = new Checker();
    view.addListener(checker);
    views.add(view);
    checkers.add(checker);
  }

  private static void changeMuch(ReplicatedStore store, Random random) {
    for (int i = random.nextInt(20); i > 0; i--) {
      change(store, random);
    }
  }

  private static void change(ReplicatedStore store, Random random) {
    String key = (random.nextBoolean() ? "/a/" : "/b/") + random.nextInt(6);
    switch (random.nextInt(8)) {
      case 0, 1 -> store.kv().delete(key);
      case 2 ->
          store.kv().delete(KeyRange.closedOpen(key, "/b/1".compareTo(key) > 0 ? "/b/1" : "/c"));
      case 3 ->
          store.txn().then(Op.put("/a/1", key), Op.put("/b/1", key), Op.delete("/a/2")).commit();
      case 4 -> compact(store, random);
      default -> store.kv().put(key, "v" + random.nextInt(100));
    }
  }

  private static void compact(ReplicatedStore store, Random random) {
    Revision oldest = store.status().compactRevision().orElse(Revision.ZERO);
    long newest = store.status().revision().value();
    if (newest > oldest.value()) {
      long span = newest - oldest.value();
      store.kv().compact(Revision.of(newest - random.nextLong(span)));
    }
  }

  private void checkAll() {
    for (int i = 0; i < views.size(); i++) {
      LiveView view = views.get(i);
      List<KeyValue> expected = store.kv().range(view.range()).keyValues();
      assertThat(view.snapshot()).containsExactlyElementsOf(expected);
      assertThat(view.state()).isEqualTo(LiveView.State.LIVE);
      assertThat(checkers.get(i).map.values()).containsExactlyElementsOf(expected);
      assertThat(checkers.get(i).misfits).isEmpty();
    }
    compactedViews = (int) checkers.stream().filter(c -> c.calls.contains("relisted")).count();
  }

  /** Compares every snapshot with the store at its revision, if that is still readable. */
  private final class Checker extends RecordingListener {
    @Override
    public void onChanged(ViewUpdate update) {
      super.onChanged(update);
      Revision at = update.after().revision();
      Revision oldest = store.status().compactRevision().orElse(Revision.ZERO);
      int own = checkers.indexOf(this);
      KeyRange range = own < 0 ? KeyRange.none() : views.get(own).range();
      if (!at.isBefore(oldest) && !range.isEmpty()) {
        List<KeyValue> then = store.kv().range(range, o -> o.atRevision(at)).keyValues();
        try {
          assertThat(update.after()).containsExactlyElementsOf(then);
        } catch (AssertionError e) {
          misfits.add(e);
        }
      }
    }
  }
}
