package io.replistore.core.internal.engine.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.backup.RestoreOptions;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.core.Backup;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.backup.RevisionJump;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SequenceJumpTest {
  private static final long JUMP = 100_000_000;
  private static final String KEY = "/coordination/sequence/ids/value";

  private final List<ReplicatedStore> opened = new ArrayList<>();
  private final InMemoryStorage storage = new InMemoryStorage();
  private final ReplicatedStore store = open(storage);

  @AfterEach
  void close() {
    opened.forEach(ReplicatedStore::close);
  }

  private ReplicatedStore open(InMemoryStorage content) {
    opened.add(LocalStore.open(content, StoreLimits.DEFAULT, Optional.of(new ManualTicker())));
    return opened.getLast();
  }

  private static Backup backup(ReplicatedStore of) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    of.maintenance().backup(out, o -> o);
    return Backup.open("backup", () -> new ByteArrayInputStream(out.toByteArray()));
  }

  private ReplicatedStore restore(Backup backup, UnaryOperator<RestoreOptions> options) {
    opened.add(InMemoryStore.restore(backup, options, o -> o));
    return opened.getLast();
  }

  private ReplicatedStore restored() {
    return restore(backup(store), o -> o);
  }

  private static long next(ReplicatedStore in) {
    return in.coordination().sequence("ids").reserve(1).first();
  }

  private static List<KeyValue> entries(ReplicatedStore of) {
    return of.kv().range(KeyRange.all()).keyValues();
  }

  @Test
  void restore_advancesSequencesInEveryNamespace() {
    List<UnaryOperator<ReplicatedStore>> scopes =
        List.of(
            root -> root,
            root -> root.namespace("/tenant/"),
            root -> root.namespace("/tenant/").namespace("line\nbreak/"));
    scopes.forEach(scope -> next(scope.apply(store)));
    store.coordination().sequence("a/b%").reserve(7);
    store.kv().put("/coordination/sequence/by-hand/value", "999");

    ReplicatedStore restored = restored();

    scopes.forEach(scope -> assertThat(next(scope.apply(restored))).isEqualTo(JUMP + 2));
    assertThat(restored.coordination().sequence("a/b%").next()).isEqualTo(JUMP + 8);
    assertThat(restored.coordination().sequence("by-hand").next()).isEqualTo(JUMP + 1_000);
  }

  @Test
  void restore_keysThatResembleASequence_areUnchanged() {
    store.coordination().counter("ids").incrementAndGet();
    store.kv().put("/sequence/ids/value", "1");
    store.kv().put(KEY + "s", "1");
    store.kv().put(KEY + "\n", "1");
    store.kv().put("/coordination/sequence/a/b/value", "1");
    store.kv().put("/text" + KEY, "1 apple");
    store.kv().put("/empty" + KEY, "");
    store.kv().put("/large" + KEY, "9223372036854775808");
    store.kv().put("/leased" + KEY, "1", o -> o.ttl(Duration.ofHours(1)));

    assertThat(entries(restored())).isEqualTo(entries(store));
  }

  /** Otherwise a client's compare-and-set from before the restore would undo the jump. */
  @Test
  void restore_givesTheKeyARevisionThatTheOldClusterHasNotUsed() {
    next(store);
    ReplicatedStore restored = restored();
    next(store);

    assertThat(entries(restored).getFirst().modRevision())
        .isGreaterThan(store.status().revision())
        .isLessThanOrEqualTo(restored.status().revision());
  }

  @Test
  void restore_nearTheEndOfLong_exhaustsTheSequence() {
    store.kv().put(KEY, Long.toString(Long.MAX_VALUE - 5));

    assertThatThrownBy(() -> next(restored())).isInstanceOf(ArithmeticException.class);
  }

  @Test
  void restore_21Times_idsFit32Bits() {
    ReplicatedStore last = store;
    next(last);
    for (int i = 0; i < 21; i++) {
      last = restore(backup(last), o -> o);
    }

    assertThat(next(last)).isBetween(21 * JUMP, (long) Integer.MAX_VALUE);
  }

  @Test
  void sequenceJump_setsTheAmount() {
    store.kv().put(KEY, "2100000000");
    Backup backup = backup(store);

    assertThat(next(restore(backup, o -> o.sequenceJump(1_000)))).isEqualTo(2_100_001_001);
    assertThat(entries(restore(backup, o -> o.sequenceJump(0)))).isEqualTo(entries(store));
    assertThatThrownBy(() -> RestoreOptions.DEFAULT.sequenceJump(-1))
        .isInstanceOf(InvalidArgumentException.class);
  }

  @Test
  void restore_sameBackupTwice_hasTheSameState() {
    for (int i = 0; i < 1_100; i++) {
      store.kv().put("/" + i + KEY, "1");
    }

    ReplicatedStore one = restored();
    ReplicatedStore other = restored();

    Revision now = one.status().revision();
    assertThat(one.maintenance().hash(now).hash()).isEqualTo(other.maintenance().hash(now).hash());
    assertThat(entries(one))
        .extracting(KeyValue::valueUtf8)
        .hasSize(1_100)
        .containsOnly("100000001");
    assertThat(backup(one).verify().keys()).isEqualTo(1_100);
  }

  @Test
  void make_recoveredDataWithHistory_compactsToTheSizeOfARestore() {
    for (int i = 0; i < 5; i++) {
      next(store);
    }
    InMemoryStorage left = storage.copy();

    SequenceJump.make(left, RevisionJump.make(left, 5, 2, 1), JUMP);

    ReplicatedStore recovered = open(left);
    assertThat(recovered.status().liveBytes()).isEqualTo(restored().status().liveBytes());
    assertThat(backup(recovered).verify().versions()).isOne();
    assertThat(next(recovered)).isEqualTo(JUMP + 6);
    recovered.kv().delete(KEY);
    recovered.kv().compact(recovered.status().revision());
    assertThat(recovered.status().liveBytes()).isZero();
  }
}
