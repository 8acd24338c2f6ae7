package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.CompactedException;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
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

/** What survives closing and reopening an on-disk store. */
class RestartTest {
  private static final LeaseId LEASE = LeaseId.of(7);

  @TempDir private Path directory;

  private ManualTicker ticker = new ManualTicker();
  private ReplicatedStore store;

  @BeforeEach
  void open() {
    ticker = new ManualTicker();
    store =
        LocalStore.open(
            RocksDbStorage.open(directory, RocksDbOptions.DEFAULT),
            StoreLimits.DEFAULT,
            Optional.of(ticker));
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void reopen() {
    store.close();
    open();
  }

  @Test
  void reopen_keepsKeysHistoryAndRevision() {
    store.kv().put("a", "1");
    store.kv().put("a", "2");
    store.kv().put(Bytes.utf8("large"), Bytes.of(new byte[100_000]));
    store.kv().delete("a");
    List<KeyValue> before = store.kv().range(KeyRange.all()).keyValues();
    long applied = store.status().appliedIndex();

    reopen();

    assertThat(store.kv().range(KeyRange.all()).keyValues()).isEqualTo(before);
    assertThat(store.kv().get("a", o -> o.atRevision(Revision.of(3))).utf8()).isEqualTo("2");
    assertThat(store.status().appliedIndex()).isEqualTo(applied);
    assertThat(store.kv().put("a", "3").revision()).isEqualTo(Revision.of(6));
  }

  @Test
  void reopen_keepsLeasesAndTheirKeys_S8_11() {
    store.leases().grant(LEASE, Duration.ofSeconds(10));
    store.leases().grant(LeaseId.of(-8), Duration.ofSeconds(99));
    store.kv().put("a", "1", o -> o.lease(LEASE));
    store.kv().put("b", "1", o -> o.lease(LEASE));
    store.kv().put("b", "2");

    reopen();

    assertThat(store.leases().list().leases()).containsExactly(LeaseId.of(-8), LEASE);
    assertThat(store.leases().timeToLive(LEASE).keys()).containsExactly(Bytes.utf8("a"));
    assertThat(store.leases().timeToLive(LEASE).granted()).isEqualTo(Duration.ofSeconds(10));
    ticker.advance(Duration.ofMillis(9_999));
    assertThat(store.kv().get("a").exists()).isTrue();

    ticker.advance(Duration.ofMillis(1));

    assertThat(store.kv().range(KeyRange.all()).keyValues())
        .extracting(KeyValue::keyUtf8)
        .containsExactly("b");
  }

  @Test
  void reopen_afterRevoke_doesNotRestoreTheLease_S8_11() {
    store.leases().grant(LEASE, Duration.ofSeconds(10));
    store.kv().put("a", "1", o -> o.lease(LEASE));
    store.leases().revoke(LEASE);

    reopen();

    assertThat(store.leases().list().leases()).isEmpty();
    assertThat(store.kv().get("a").exists()).isFalse();
  }

  @Test
  void reopen_afterEverythingWasCompacted_keepsTheRevision_S1_14() {
    for (int round = 0; round < 3; round++) {
      store.kv().put("a", "1");
      Revision deleted = store.kv().delete("a").revision();
      store.kv().compact(deleted, o -> o.physically());

      reopen();

      assertThat(store.status().revision()).isEqualTo(deleted);
      assertThat(store.status().compactRevision()).contains(deleted);
      assertThatThrownBy(() -> store.kv().get("a", o -> o.atRevision(Revision.of(1))))
          .isInstanceOf(CompactedException.class);
    }
    assertThat(store.kv().put("a", "1").revision()).isEqualTo(Revision.of(8));
  }

  @Test
  void reopen_watchFromAPastRevision_receivesAllEvents() {
    store.kv().put("a", "1");
    store.kv().put("a", "2");
    store.kv().delete("a");
    store.kv().compact(Revision.of(3));
    reopen();
    List<String> received = new ArrayList<>();

    store
        .watch()
        .watch(
            KeyRange.all(),
            o -> o.from(Revision.of(3)),
            signal -> signal.events().forEach(event -> received.add(describe(event))));
    store.kv().put("b", "1");

    assertThat(received).containsExactly("PUT a at 3", "DELETE a at 4", "PUT b at 5");
  }

  private static String describe(Event event) {
    return event.type() + " " + event.keyValue().keyUtf8() + " at " + event.revision();
  }
}
