package io.replistore.core.internal.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.frontend.Touches;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The guarantees of a put with a TTL, on any store. */
public abstract class KeyTtlContract extends RecipeContract {
  private LeaseId put(String key) {
    store().kv().put(key, "1", o -> o.ttl(LONG));
    return leaseOf(key);
  }

  private LeaseId leaseOf(String key) {
    return store().kv().get(key).find().orElseThrow().lease();
  }

  /** False for a client of etcd, whose puts use ordinary leases. */
  protected boolean endsLeaseWithKey() {
    return true;
  }

  private void assertEnded(LeaseId lease) {
    if (endsLeaseWithKey()) {
      assertThatThrownBy(() -> store().leases().timeToLive(lease))
          .isInstanceOf(LeaseNotFoundException.class);
    } else {
      assertThat(store().leases().timeToLive(lease).keys()).isEmpty();
    }
  }

  @Test
  void put_ttlElapses_deletesTheKey_S2_9() {
    // In real time, a key with a short TTL may be gone before the next request.
    assertThat(store().leases().timeToLive(put("kept")).keys()).containsExactly(Bytes.utf8("kept"));
    store().kv().put("token", "1", o -> o.ttl(Duration.ofMillis(1_500)));

    letPass(Duration.ofSeconds(2));

    eventually(() -> !store().kv().get("token").exists());
    assertThat(store().kv().get("kept").exists()).isTrue();
  }

  @Test
  void overwriteOrDelete_inEveryWay_leavesNoLease_S2_9() {
    List<LeaseId> leases = new ArrayList<>();
    for (String key : List.of("refreshed", "plain", "deleted", "range/1", "range/2")) {
      leases.add(put(key));
    }

    LeaseId renewed = put("refreshed");
    store().kv().put("plain", "2");
    store().kv().delete("deleted");
    store().kv().delete(KeyRange.prefix("range/"));

    assertThat(leases)
        .doesNotHaveDuplicates()
        .doesNotContain(renewed)
        .allSatisfy(this::assertEnded);
    assertThat(store().kv().get("plain").exists()).isTrue();
  }

  @Test
  void put_keepsTheLease_keepsTheDeadlineAndStillEndsWithTheKey() {
    LeaseId lease = put("token");

    store().kv().put("token", "2", o -> o.keepLease());
    store().kv().put("token", "3", o -> o.lease(lease));
    assertThat(leaseOf("token")).isEqualTo(lease);

    store().kv().delete("token");
    assertEnded(lease);
  }

  @Test
  void txn_grantsOnlyInTheBranchThatRuns() {
    store()
        .txn()
        .when(Compare.version("a").isEqualTo(0))
        .then(Op.put("a", "1", o -> o.ttl(LONG)), Op.put("b", "1", o -> o.ttl(LONG.plus(LONG))))
        .orElse(Op.put("c", "1", o -> o.ttl(LONG)))
        .commit();

    assertThat(store().leases().timeToLive(leaseOf("a")).granted()).isEqualTo(LONG);
    assertThat(store().leases().timeToLive(leaseOf("b")).granted()).isEqualTo(LONG.plus(LONG));
    assertThat(store().kv().get("c").exists()).isFalse();
  }

  @Test
  void txn_movesTheLeaseToAnotherKey_keepsIt() {
    LeaseId lease = put("old");

    store().txn().then(Op.delete("old"), Op.put("new", "1", o -> o.lease(lease))).commit();

    assertThat(store().leases().timeToLive(lease).keys()).containsExactly(Bytes.utf8("new"));
  }

  private void assertRenews(String key, Runnable touch) {
    LeaseId before = leaseOf(key);

    touch.run();

    assertThat(leaseOf(key)).isNotIn(before, LeaseId.NONE);
    assertThat(store().leases().timeToLive(leaseOf(key)).granted()).isEqualTo(LONG);
    assertEnded(before);
  }

  @Test
  void touch_inEveryForm_renewsTheOwnTtl_S2_10() {
    put("a/login");
    store().kv().put("a/login", "2", o -> o.keepLease());
    TxnRequest inner = TxnRequest.when().then(Op.touch("a/login", o -> o));

    assertRenews("a/login", () -> store().kv().touch("a/login", o -> o));
    assertRenews("a/login", () -> store().async().kv().touch("a/login", o -> o).join());
    assertRenews("a/login", () -> store().namespace("a/").kv().touch("login", o -> o));
    assertRenews("a/login", () -> store().txn().then(Op.nested(inner)).commit());

    KeyValue before = store().kv().get("a/login").find().orElseThrow();
    PutResult result = store().kv().touch("a/login", o -> o.withPrevious());
    assertThat(result.previous()).isEqualTo(before);
    assertThat(store().kv().get("a/login").find().orElseThrow())
        .returns(result.revision(), KeyValue::modRevision)
        .returns(Bytes.utf8("2"), KeyValue::value);
  }

  @Test
  void touch_inATransaction_renewsOnlyInTheBranchThatRuns_andHasTheResultOfAPut() {
    LeaseId skipped = put("skipped");
    put("login");
    Op touch = Op.touch("login", o -> o);

    assertRenews(
        "login",
        () -> {
          TxnResult result =
              store()
                  .txn()
                  .when(Compare.notExists("login"))
                  .then(Op.touch("skipped", o -> o), Op.touch("absent", o -> o))
                  .orElse(Op.get("skipped"), Op.nested(TxnRequest.when().then(touch)))
                  .commit();
          assertThat(result.range(0).count()).isOne();
          assertThat(((TxnResult) result.results().get(1)).results())
              .singleElement()
              .isInstanceOf(PutResult.class);
        });

    assertThat(leaseOf("skipped")).isEqualTo(skipped);
    assertThatThrownBy(() -> store().kv().touch("absent", o -> o))
        .isInstanceOf(KeyNotFoundException.class);
  }

  @Test
  void touch_keepsAnyOtherLease_S2_10() {
    LeaseId lease = store().leases().grant(LONG).id();
    store().kv().put("leased", "1", o -> o.lease(lease));
    store().kv().put("permanent", "1");
    LeaseId shared = put("first");
    store().kv().put("second", "1", o -> o.lease(shared));

    List.of("leased", "permanent", "first", "second")
        .forEach(key -> store().kv().touch(key, o -> o));

    assertThat(leaseOf("leased")).isEqualTo(lease);
    assertThat(leaseOf("permanent")).isEqualTo(LeaseId.NONE);
    if (endsLeaseWithKey()) {
      assertThat(List.of(leaseOf("first"), leaseOf("second"))).containsOnly(shared);
    }
  }

  @Test
  void touch_withOptions_keepsTheDeadlineOrDetachesTheKey() {
    LeaseId lease = put("login");

    store().kv().touch("login", o -> o.keepLease());
    assertThat(leaseOf("login")).isEqualTo(lease);

    store().kv().touch("login", o -> o.lease(LeaseId.NONE));
    assertThat(leaseOf("login")).isEqualTo(LeaseId.NONE);
  }

  @Test
  void touch_aPutFollowsTheReadOfTheTtl_keepsWhatThatPutHasChosen_S2_10() {
    TxnRequest resolved =
        Touches.resolve(
            TxnRequest.when().then(Op.touch("login", o -> o)),
            Map.of(Bytes.utf8("login"), new Touches.OwnLease(put("login"), LONG)));
    store().kv().put("login", "permanent");

    store().async().txn(resolved).join();

    assertThat(store().kv().get("login").utf8()).isEqualTo("permanent");
    assertThat(leaseOf("login")).isEqualTo(LeaseId.NONE);
  }

  @Test
  void put_invalidTtl_isRejectedWithoutAWrite() {
    for (Duration ttl : List.of(Duration.ZERO, Duration.ofSeconds(Long.MAX_VALUE))) {
      assertThatThrownBy(() -> store().kv().put("token", "1", o -> o.ttl(ttl)))
          .isInstanceOf(InvalidDurationException.class);
      assertThatThrownBy(() -> store().txn().then(Op.put("token", "1", o -> o.ttl(ttl))).commit())
          .isInstanceOf(InvalidDurationException.class);
    }

    assertThat(store().kv().get("token").exists()).isFalse();
  }
}
