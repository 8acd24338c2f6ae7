package io.replistore.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.core.testing.TestStore;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The samples of docs/guide/key-value.md under faults. */
class KeyValueFaultsTest {
  @AutoClose private final TestStore test = TestStore.open();
  private final ReplicatedStore store = test.store();
  @AutoClose private final Printed printed = new Printed();

  @Test
  void put_lostResponse_throwsButIsStored() {
    test.loseNextResponse(KeyRange.prefix("/config/"));

    assertThatThrownBy(() -> KeyValueGuide.putAndGet(store))
        .isInstanceOf(IndeterminateException.class);

    assertThat(store.kv().get("/config/rate").utf8()).isEqualTo("100");
  }

  @Test
  void range_outageAfterTheRead_needsNoFurtherRequest() {
    printed.at("/users/ann", test::loseQuorum);

    KeyValueGuide.range(store);

    assertThat(printed.lines()).containsExactly("/users/ann", "/users/bob");
  }

  @Test
  void paginate_compactionBetweenPages_throws() {
    List.of("1", "2", "3", "4", "5").forEach(id -> store.kv().put("/users/" + id, "viewer"));
    printed.at("/users/3", () -> test.compactBehindWatchers(other -> {}));

    assertThatThrownBy(() -> KeyValueGuide.paginate(store)).isInstanceOf(CompactedException.class);
  }

  @Test
  void delete_lostResponse_canBeRepeated() {
    KeyValueGuide.range(store);
    store.kv().put("/events/1", "");
    test.loseNextResponse(KeyRange.prefix("/events/"));

    assertThatThrownBy(() -> KeyValueGuide.delete(store))
        .isInstanceOf(IndeterminateException.class);

    store.kv().deleteInSteps(KeyRange.prefix("/events/"));
    assertThat(store.kv().range(KeyRange.all()).count()).isZero();
  }

  @Test
  void putIfAbsent_repeatedAfterALostResponse_findsItsOwnWrite() {
    test.loseNextResponse(KeyRange.single("/owner"));
    assertThatThrownBy(() -> TransactionsGuide.putIfAbsent(store, "ann"))
        .isInstanceOf(IndeterminateException.class);

    TransactionsGuide.putIfAbsent(store, "ann");

    assertThat(printed.lines()).containsExactly("already owned by ann");
  }

  @Test
  void increment_lostResponse_isNotRepeated() {
    test.loseNextResponse(KeyRange.single("/n"));

    assertThatThrownBy(() -> TransactionsGuide.increment(store, "/n"))
        .isInstanceOf(IndeterminateException.class);

    assertThat(store.kv().get("/n").utf8()).isEqualTo("1");
  }

  @Test
  void readLocally_outageAfterTheWrite_readsIt() {
    store.watch().prefix("/config/", signal -> test.loseQuorum());

    KeyValueGuide.readLocally(store);

    assertThat(printed.lines()).containsExactly("200");
  }

  @Test
  void namespace_lostWrite_throws() {
    test.loseNextWrite(KeyRange.prefix("/team-a/"));

    assertThatThrownBy(() -> KeyValueGuide.scope(store)).isInstanceOf(IndeterminateException.class);

    assertThat(store.kv().get("/team-a/rate").exists()).isFalse();
  }
}
