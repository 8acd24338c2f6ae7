package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.LeaseKeysOutsideException;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.Lease;
import io.replistore.api.watch.WatchSignal;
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

/** Deletes of too many keys to hold on the heap. */
class LargeDeleteTest {
  private static final int KEYS = 1_000;
  private static final Duration TTL = Duration.ofSeconds(60);

  @TempDir private Path directory;

  private final ManualTicker ticker = new ManualTicker();
  private ReplicatedStore store;
  private Lease lease;

  @BeforeEach
  void open() {
    store =
        LocalStore.open(
            RocksDbStorage.open(directory, RocksDbOptions.DEFAULT),
            StoreLimits.DEFAULT,
            Optional.of(ticker));
    lease = store.leases().grant(TTL);
    for (int i = 0; i < KEYS; i++) {
      store.kv().put(Bytes.utf8(key(i)), Bytes.utf8("v"), o -> o.lease(lease.id()));
    }
    store.kv().put("other", "1");
    // Some of them are cached.
    for (int i = 0; i < KEYS; i += 10) {
      store.kv().get(key(i));
    }
  }

  @AfterEach
  void close() {
    store.close();
  }

  private static String key(int number) {
    return "k%05d".formatted(number);
  }

  private void assertOnlyTheOtherIsLeft(Revision before) {
    assertThat(store.kv().range(KeyRange.all()).keyValues())
        .extracting(found -> found.keyUtf8())
        .containsExactly("other");
    for (int i = 0; i < KEYS; i += 10) {
      assertThat(store.kv().get(key(i)).exists()).isFalse();
    }
    assertThat(store.kv().range(KeyRange.prefix("k"), o -> o.atRevision(before)).count())
        .isEqualTo(KEYS);
    assertThat(store.status().revision().value()).isEqualTo(before.value() + 1);
  }

  @Test
  void delete_veryManyKeys_isOneRevision() {
    Revision before = store.status().revision();
    List<WatchSignal> received = new ArrayList<>();
    store.watch().prefix("k", received::add);

    assertThat(store.kv().delete(KeyRange.prefix("k")).deleted()).isEqualTo(KEYS);

    assertOnlyTheOtherIsLeft(before);
    assertThat(received).hasSize(1);
    assertThat(((WatchSignal.Events) received.get(0)).events()).hasSize(KEYS);
    assertThat(store.leases().timeToLive(lease.id()).keys()).isEmpty();
    store.kv().compact(store.status().revision());
    assertThat(store.status().liveBytes()).isLessThan(1_000);
  }

  @Test
  void txn_continuesAfterTheDelete() {
    TxnResult result =
        store
            .txn()
            .then(
                Op.delete(KeyRange.prefix("k")),
                Op.range(KeyRange.all()),
                Op.get(key(10)),
                Op.put("x", "2"))
            .commit();

    assertThat(((DeleteResult) result.results().get(0)).deleted()).isEqualTo(KEYS);
    assertThat(result.range(1).count()).isEqualTo(1);
    assertThat(result.range(2).count()).isZero();
    assertThat(store.kv().get("x").utf8()).isEqualTo("2");
  }

  @Test
  void revoke_leaseOfVeryManyKeys_isOneRevision() {
    Revision before = store.status().revision();
    store.leases().revoke(lease.id());

    assertOnlyTheOtherIsLeft(before);
    assertThat(store.leases().list().leases()).isEmpty();
    store.kv().put(key(10), "again");
    assertThat(store.kv().get(key(10)).keyValue().version()).isEqualTo(1);
  }

  @Test
  void revoke_aKeyIsOutside_changesNothing() {
    Revision before = store.status().revision();
    assertThatThrownBy(() -> store.leases().revoke(lease.id(), KeyRange.prefix("k000")))
        .isInstanceOf(LeaseKeysOutsideException.class);
    assertThat(store.status().revision()).isEqualTo(before);
  }

  @Test
  void expiry_ofVeryManyKeys_isOneRevision() {
    Revision before = store.status().revision();
    ticker.advance(TTL.plusSeconds(1));

    assertOnlyTheOtherIsLeft(before);
  }
}
