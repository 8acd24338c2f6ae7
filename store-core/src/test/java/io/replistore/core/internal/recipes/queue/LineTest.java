package io.replistore.core.internal.recipes.queue;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.core.InMemoryStore;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A line with one worker on each of three instances. */
class LineTest {
  private static final List<String> INSTANCES = List.of("a", "b", "c");

  private final ReplicatedStore store = InMemoryStore.create();
  private final Line line = new Line();

  @BeforeEach
  void addWorkers() {
    for (String instance : INSTANCES) {
      String place = instance + "-worker";
      store.kv().put(place, instance);
      line.add(place, store.kv().range(KeyRange.single(place)).keyValues().get(0));
    }
  }

  @AfterEach
  void close() {
    store.close();
  }

  private static Item item(String id, Deliveries deliveries) {
    return new Item(id, Revision.of(1), Revision.of(1), deliveries, ItemOrder.ALWAYS_DUE, 0);
  }

  private String withRank(int rank, Item item) {
    return INSTANCES.stream().filter(one -> line.rank(one, item) == rank).collect(joining());
  }

  /** Instances that run different releases would otherwise race for their items. */
  @Test
  void rank_theFirstClaimantsNeverChange() {
    assertThat(
            IntStream.range(0, 20)
                .mapToObj(i -> withRank(0, item("item" + i, Deliveries.NONE)))
                .collect(joining()))
        .isEqualTo("acacbabccbcaaabbbbca");
  }

  @Test
  void rank_afterADelivery_theSecondInstanceIsFirstAndTheFirstIsLast() {
    Item first = item("x", Deliveries.NONE);
    Item retry = item("x", Deliveries.NONE.next());

    assertThat(withRank(0, retry)).hasSize(1).isEqualTo(withRank(1, first));
    assertThat(withRank(2, retry)).hasSize(1).isEqualTo(withRank(0, first));
  }

  @Test
  void remove_aWorker_itsInstanceRanksBehindAllOthers() {
    line.remove("a-worker");

    assertThat(withRank(2, item("x", Deliveries.NONE))).isEqualTo("a");
  }

  @Test
  void hasOtherThan_onlyTheWorkersOwnPlaceIsLeft_isFalse() {
    line.remove("b-worker");
    assertThat(line.hasOtherThan("a-")).isTrue();

    line.remove("c-worker");

    assertThat(line.hasOtherThan("a-")).isFalse();
  }
}
