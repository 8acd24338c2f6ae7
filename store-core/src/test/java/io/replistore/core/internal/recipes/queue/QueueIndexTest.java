package io.replistore.core.internal.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.kv.RangeResult;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.runtime.RevisionStamps;
import io.replistore.core.time.ManualTicker;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An index with space for eight claimable and two delayed items. */
class QueueIndexTest {
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));
  private final QueueKeys keys = ItemOrder.FIFO.keys("q");
  private final QueueIndex index = new QueueIndex(ItemOrder.FIFO, keys, 8);

  @BeforeEach
  void follow() {
    store
        .watch()
        .watch(keys.followed(), signal -> signal.events().forEach(event -> index.apply(event, 0)));
  }

  @AfterEach
  void close() {
    store.close();
  }

  private Revision add(String id) {
    return store.kv().put(keys.item(id), Bytes.empty()).revision();
  }

  private void delay(String id, long endMillis) {
    store.kv().put(keys.item(id), Deliveries.NONE.next().releasedUntil(endMillis).toBytes());
  }

  private List<String> free() {
    return StreamSupport.stream(index.free().spliterator(), false).map(Item::id).toList();
  }

  private void relist() {
    QueueIndex read = new QueueIndex(ItemOrder.FIFO, keys, 8);
    RangeResult listed = store.kv().range(keys.followed());
    listed.keyValues().forEach(entry -> read.put(entry, 0));
    index.reset(read, listed.revision());
  }

  @Test
  void delayedItems_beyondTheCapacity_theLatestAreListedAgainWhenDue() {
    delay("a", 40);
    delay("b", 30);
    delay("c", 20);
    delay("d", 10);
    assertThat(Stream.of("a", "b", "c", "d").filter(index::hasItem)).containsExactly("c", "d");

    index.endDelays(29, 0);
    assertThat(free()).containsExactly("c", "d");
    assertThat(index.nextDelayEndMillis()).isEqualTo(30);
    index.endDelays(30, 0);
    assertThat(index.isUsedUp()).isTrue();
  }

  @Test
  void delayedItem_deleted_doesNotReturn() {
    delay("a", 10);
    store.kv().delete(keys.item("a"));
    index.endDelays(10, 0);
    assertThat(free()).isEmpty();
  }

  @Test
  void delayedItem_claimedByAProcessWithAFasterClock_needsNoTimer() {
    delay("a", 10);
    store.kv().put(keys.claim("a"), Bytes.empty());
    assertThat(index.nextDelayEndMillis()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void delayedItem_delayedAgain_waitsForTheNewEnd() {
    delay("a", 10);
    delay("a", 20);
    index.endDelays(10, 0);
    assertThat(free()).isEmpty();
  }

  @Test
  void newItem_behindOmittedOnes_doesNotOvertakeThem() {
    IntStream.range(0, 9).forEach(i -> add("item" + i));
    index.take("item0");
    add("late");
    assertThat(free()).hasSize(7).endsWith("item7");
  }

  @Test
  void canGrow_itemsAreOmitted_onceFewerThanHalfAreClaimable() {
    IntStream.range(0, 9).forEach(i -> add("item" + i));
    IntStream.range(0, 4).forEach(i -> index.take("item" + i));
    assertThat(index.canGrow(0)).isFalse();

    index.take("item4");

    assertThat(index.canGrow(0)).isTrue();
  }

  @Test
  void canGrow_allItemsAreKnown_isFalse() {
    add("a");
    assertThat(index.canGrow(0)).isFalse();
  }

  @Test
  void take_outOfOrder_remembersTheLastInOrder() {
    Stream.of("a", "b", "c").forEach(this::add);

    Stream.of("a", "c", "b").forEach(index::take);

    assertThat(index.lastTaken()).extracting(Item::id).isEqualTo("c");
    assertThat(index.isReserved("b")).isTrue();
    assertThat(index.isReserved("other")).isFalse();
  }

  @Test
  void endBefore_entryWasAddedAfterTheLastWantedItem_omitsTheRest() {
    Revision first = add("a");
    KeyValue next = entryStampedAt(first);
    index.take("a");

    assertThat(index.endBefore(next, index.lastTaken())).isTrue();

    assertThat(index.isUsedUp()).isTrue();
  }

  @Test
  void endBefore_entryMayPrecedeTheLastWantedItem_continues() {
    Revision before = store.kv().get("any").revision();
    add("other");
    add("a");
    index.take("a");

    assertThat(index.endBefore(entryStampedAt(before), index.lastTaken())).isFalse();
  }

  @Test
  void endBefore_capacityIsUsedUp_endsEvenBeforeAWantedItem() {
    IntStream.range(0, 9).forEach(i -> add("item" + i));
    Revision later = add("item9");
    Item wanted =
        new Item("z", Revision.of(99), Revision.of(99), Deliveries.NONE, ItemOrder.ALWAYS_DUE, 0);

    assertThat(index.endBefore(entryStampedAt(later), wanted)).isTrue();
  }

  private KeyValue entryStampedAt(Revision known) {
    String id = RevisionStamps.next(known.value()) + "x";
    add(id);
    return store.kv().range(KeyRange.single(keys.item(id))).keyValues().get(0);
  }

  @Test
  void reservedItem_staysHiddenAcrossAListing() {
    add("a");
    index.take("a");
    relist();
    assertThat(free()).isEmpty();
    index.release("a", Revision.ZERO);
    assertThat(free()).containsExactly("a");
  }

  @Test
  void itemSeenAtALaterRevision_isHiddenUntilAListingReachesIt() {
    index.release("a", add("a").next());
    relist();
    assertThat(free()).isEmpty();
    add("b");
    relist();
    assertThat(free()).containsExactly("a", "b");
  }

  @Test
  void itemSeenAtARevisionThatARepairDiscarded_isNotHidden() {
    index.release("a", add("a").next());
    index.forgetSettled();
    relist();
    assertThat(free()).containsExactly("a");
  }

  @Test
  void line_consumerWhoseClaimFails_keepsItsPlace() {
    Stream.of("z", "y", "x").forEach(place -> store.kv().put(keys.line(place), Bytes.empty()));
    index.line().setLeaving("z", true);
    assertThat(index.line().consumers()).toIterable().containsExactly("y", "x");
    index.line().setLeaving("z", false);
    store.kv().delete(keys.line("y"));
    assertThat(index.line().consumers()).toIterable().containsExactly("z", "x");
  }
}
