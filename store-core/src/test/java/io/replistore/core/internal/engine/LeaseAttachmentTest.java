package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.internal.AttachedKeys;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import io.replistore.core.time.ManualTicker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which lease a key is attached to, including after the store is reopened. */
class LeaseAttachmentTest {
  private static final LeaseId ONE = LeaseId.of(1);
  private static final LeaseId OTHER = LeaseId.of(2);

  @TempDir private Path directory;

  private ManualTicker ticker = new ManualTicker();
  private ReplicatedStore store;

  @BeforeEach
  void openWithLeases() {
    open();
    store.leases().grant(ONE, Duration.ofSeconds(100));
    store.leases().grant(OTHER, Duration.ofSeconds(200));
  }

  private void open() {
    ticker = new ManualTicker();
    store =
        LocalStore.open(
            RocksDbStorage.open(directory, RocksDbOptions.DEFAULT),
            StoreLimits.DEFAULT,
            Optional.of(ticker));
  }

  private void reopen() {
    store.close();
    open();
  }

  @AfterEach
  void close() {
    store.close();
  }

  private List<String> keys() {
    return store.kv().range(KeyRange.all()).keyValues().stream().map(KeyValue::keyUtf8).toList();
  }

  private List<Bytes> keysOn(LeaseId lease) {
    return store.leases().timeToLive(lease).keys();
  }

  @Test
  void put_withTheSameLeaseAgain_keepsItAndCounts_S2_7() {
    store.kv().put("a", "1", o -> o.lease(ONE));
    store.kv().put("a", "2", o -> o.lease(ONE));

    KeyValue entry = store.kv().get("a").keyValue();
    assertThat(entry.version()).isEqualTo(2);
    assertThat(entry.lease()).isEqualTo(ONE);
    assertThat(keysOn(ONE)).containsExactly(Bytes.utf8("a"));
  }

  private boolean hasKeyIn(LeaseId lease, KeyRange... ranges) {
    return AttachedKeys.of(store.async().leases()).hasKeyIn(lease, List.of(ranges)).join();
  }

  @Test
  void hasKeyIn_anyRange_findsOnlyTheKeysOfThatLease() {
    store.kv().put("b", "1", o -> o.lease(ONE));
    store.kv().put("a", "1", o -> o.lease(OTHER));
    store.kv().put("c", "1", o -> o.lease(OTHER));

    assertThat(hasKeyIn(ONE, KeyRange.all())).isTrue();
    assertThat(hasKeyIn(ONE, KeyRange.prefix("a"), KeyRange.single("b"))).isTrue();
    assertThat(hasKeyIn(ONE, KeyRange.closedOpen("a", "b"), KeyRange.atLeast("b0"))).isFalse();
    assertThat(hasKeyIn(ONE, KeyRange.none())).isFalse();
    assertThat(hasKeyIn(ONE)).isFalse();
  }

  @Test
  void put_withAnotherLease_movesTheKeyPermanently_S2_7_S8_10() {
    store.kv().put("a", "1", o -> o.lease(ONE));
    store.kv().put("a", "2", o -> o.lease(OTHER));
    reopen();

    assertThat(keysOn(ONE)).isEmpty();
    assertThat(keysOn(OTHER)).containsExactly(Bytes.utf8("a"));
    store.leases().revoke(ONE);
    assertThat(keys()).containsExactly("a");
    store.leases().revoke(OTHER);
    assertThat(keys()).isEmpty();
  }

  @Test
  void put_withoutALease_detachesTheKeyPermanently_S8_10() {
    store.kv().put("a", "1", o -> o.lease(ONE));
    store.kv().put("b", "1", o -> o.lease(ONE));
    store.kv().put("a", "2");
    reopen();

    store.leases().revoke(ONE);

    assertThat(keys()).containsExactly("a");
  }

  @Test
  void delete_detachesTheKey_andTheLeaseStays_S4_4() {
    store.kv().put("a", "1", o -> o.lease(ONE));
    store.kv().delete("a");
    store.kv().put("a", "2");
    reopen();

    assertThat(keysOn(ONE)).isEmpty();
    store.leases().revoke(ONE);
    assertThat(keys()).containsExactly("a");
  }

  @Test
  void revoke_afterReopening_deletesItsKeysInOneRevision_S8_5_S8_11() {
    store.kv().put("a", "1", o -> o.lease(ONE));
    store.kv().put("b", "1", o -> o.lease(ONE));
    store.kv().put("c", "1", o -> o.lease(OTHER));
    var before = store.status().revision();
    reopen();

    assertThat(store.leases().revoke(ONE).revision()).isEqualTo(before.next());

    assertThat(keys()).containsExactly("c");
    assertThat(store.leases().list().leases()).containsExactly(OTHER);
  }

  @Test
  void clock_afterReopening_keepsTheRemainingTtl_S8_9() {
    List.of(ONE, OTHER).forEach(store.leases()::revoke);
    LeaseId longOne = LeaseId.of(3);
    store.leases().grant(longOne, Duration.ofMinutes(20));
    ticker.advance(Duration.ofMinutes(12)); // the clock is written after 5 and after 10 minutes
    reopen();

    assertThat(store.leases().timeToLive(longOne).remaining()).isEqualTo(Duration.ofMinutes(10));
    assertThat(store.leases().timeToLive(longOne).granted()).isEqualTo(Duration.ofMinutes(20));
  }

  @Test
  void keepAlive_byAListenerOfAnExpiry_renewsAKeyWithATtl() {
    store.kv().put("brief", "", o -> o.ttl(Duration.ofSeconds(2)));
    store.kv().put("renewed", "", o -> o.ttl(Duration.ofSeconds(5)));
    LeaseId lease = store.kv().get("renewed").find().orElseThrow().lease();
    List<Duration> renewals = new ArrayList<>();
    store
        .watch()
        .prefix(
            "brief",
            o -> o.withoutPuts(),
            signal ->
                signal
                    .events()
                    .forEach(event -> renewals.add(store.leases().keepAlive(lease).ttl())));

    ticker.advance(Duration.ofSeconds(6));

    assertThat(renewals).containsExactly(Duration.ofSeconds(5));
    assertThat(store.leases().timeToLive(lease).remaining()).hasSeconds(1);
  }
}
