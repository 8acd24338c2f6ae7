package io.replistore.simulator.campaign.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A key with a TTL never expires early, expires in the end, and leaves no lease when it goes. Its
 * lease works like any other.
 */
final class KeyTtlWorkload extends RecipeWorkload {
  private static final Duration NEVER = Duration.ofDays(1);

  private int expiring;

  KeyTtlWorkload(Simulation simulation) {
    super(simulation);
  }

  @Override
  void start(ReplicatedStore store) {
    AtomicBoolean hasKeyLeases = new AtomicBoolean();
    repeat(
        2_500,
        () -> {
          if (hasKeyLeases.get() || endsLeaseWithKey(store)) {
            hasKeyLeases.set(true);
            refreshOrDelete(store);
          }
        });
    repeat(3_000, () -> outlive(store));
  }

  /**
   * False until the leader has seen the release of every member: a put grants an ordinary lease.
   */
  private boolean endsLeaseWithKey(ReplicatedStore store) {
    String key = "/expiring/" + expiring++;
    TxnResult put = store.txn().then(Op.put(key, "1", o -> o.ttl(TTL)), Op.get(key)).commit();
    LeaseId lease = Objects.requireNonNull(put.range(1).first()).lease();
    boolean wasThere = store.kv().delete(key).deleted() == 1;
    try {
      store.leases().revoke(lease);
      return false;
    } catch (LeaseNotFoundException e) {
      return wasThere;
    }
  }

  private void refreshOrDelete(ReplicatedStore store) {
    String key = "/lasting/" + random.nextInt(3);
    switch (random.nextInt(6)) {
      case 0 -> store.kv().delete(KeyRange.prefix("/lasting/"));
      case 1 -> store.txn().then(Op.put(key, "1", o -> o.ttl(NEVER)), Op.get(key)).commit();
      default -> store.kv().put(key, "1", o -> o.ttl(NEVER).withPrevious());
    }
  }

  private void outlive(ReplicatedStore store) {
    String key = "/expiring/" + expiring++;
    Duration sent = simulation.elapsed();
    store.kv().put(key, "1", o -> o.ttl(TTL));
    KeyValue found = readLater(store, key, sent);
    if (found != null) {
      try {
        useLease(store, key, found.lease(), sent);
      } catch (LeaseNotFoundException | KeyNotFoundException e) {
        checkExpired(key, sent);
      }
    }
  }

  private void useLease(ReplicatedStore store, String key, LeaseId lease, Duration granted) {
    switch (random.nextInt(7)) {
      case 0, 1 -> renew(store, key, lease);
      case 2 -> {
        store.leases().revoke(lease);
        check(!store.kv().get(key).exists(), key + " has outlived its revoked lease");
      }
      case 3 -> {
        String second = key + "/second";
        store.kv().put(second, "1", o -> o.lease(lease));
        if (oneIn(2)) {
          store.kv().delete(key);
        }
        readLater(store, second, granted);
      }
      case 4 -> {
        Duration touched = simulation.elapsed();
        store.kv().touch(Bytes.utf8(key), o -> o.ttl(TTL));
        readLater(store, key, touched);
      }
      default -> checkAge(store, lease, granted);
    }
  }

  private void renew(ReplicatedStore store, String key, LeaseId lease) {
    Duration sent = simulation.elapsed();
    store.leases().keepAlive(lease);
    rest((int) TTL.toMillis());
    try {
      checkAge(store, lease, sent);
    } catch (LeaseNotFoundException e) {
      checkExpired(key, sent);
    }
  }

  private @Nullable KeyValue readLater(ReplicatedStore store, String key, Duration granted) {
    rest((int) TTL.toMillis());
    KeyValue found = store.kv().get(key).keyValue();
    if (found == null) {
      checkExpired(key, granted);
    }
    return found;
  }

  private void checkExpired(String key, Duration renewed) {
    check(simulation.elapsed().compareTo(renewed.plus(TTL)) >= 0, key + " expired early");
  }

  @Override
  public void verify(SimulatedCluster cluster) {
    stop();
    ReplicatedStore store = storeOf(cluster.leader());
    eventually(
        "all keys expire", () -> store.kv().range(KeyRange.prefix("/expiring/")).count() == 0);
    List<KeyValue> lasting =
        admitted(() -> store.kv().range(KeyRange.prefix("/lasting/"))).keyValues();
    assertThat(admitted(() -> leasesWithTtl(cluster, NEVER)))
        .containsExactlyInAnyOrderElementsOf(lasting.stream().map(KeyValue::lease).toList());
    eventually(
        "the keys are deleted",
        () -> attempt(() -> store.kv().delete(KeyRange.prefix("/lasting/"))) == Outcome.APPLIED);
  }
}
