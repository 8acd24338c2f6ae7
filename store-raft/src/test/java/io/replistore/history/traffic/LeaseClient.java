package io.replistore.history.traffic;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.history.Operation;
import io.replistore.history.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Puts keys on a lease, renews it for a while, then lets it expire or revokes it. */
final class LeaseClient extends Client {
  private static final int KEYS = 6;
  private static final int CHECKS_MAX = 60;

  LeaseClient(Traffic traffic, String workload, int number) {
    super(traffic, workload, number);
  }

  @Override
  void step() {
    Duration ttl = traffic().ttl().multipliedBy(1 + random().nextInt(3));
    query(new Request.Grant(ttl))
        .filter(Operation::isOk)
        .ifPresent(operation -> use((Lease) operation.result()));
  }

  private void use(Lease lease) {
    List<String> keys = new ArrayList<>();
    for (int i = 1 + random().nextInt(3); i > 0; i--) {
      String key = prefix() + random().nextInt(KEYS);
      keys.add(key);
      put(key, lease.id());
    }
    if (chance(0.3)) {
      put(oneOf(keys.toArray(String[]::new)), LeaseId.NONE);
    }
    if (chance(0.15)) {
      query(
          new Op.Delete(
              KeyRange.single(oneOf(keys.toArray(String[]::new))), DeleteOptions.DEFAULT));
    }
    renew(lease);
    if (chance(0.35)) {
      query(new Request.Revoke(lease.id()));
    } else {
      awaitEnd(lease);
    }
    query(new Request.KeepAlive(lease.id()));
    put(keys.get(0), lease.id());
  }

  private String prefix() {
    return "lease/" + number() + "/";
  }

  private void put(String key, LeaseId lease) {
    query(
        new Op.Put(
            Bytes.utf8(key), Bytes.utf8(tag()), PutOptions.DEFAULT.lease(lease).withPrevious()));
  }

  private void renew(Lease lease) {
    for (int i = random().nextInt(4); i > 0; i--) {
      pause(lease.ttl().dividedBy(3));
      query(new Request.KeepAlive(lease.id()));
      if (chance(0.3)) {
        query(new Request.TimeToLive(lease.id()));
      }
    }
  }

  /** Polls the keys until they are deleted, up to a limit. */
  private void awaitEnd(Lease lease) {
    Duration between = lease.ttl().dividedBy(10);
    for (int i = 0; i < CHECKS_MAX && !traffic().isOver(); i++) {
      boolean gone =
          read((Op.Range) Op.range(KeyRange.prefix(prefix())))
              .map(found -> found.stream().noneMatch(e -> e.lease().equals(lease.id())))
              .orElse(false);
      if (gone || (i > CHECKS_MAX / 2 && chance(0.1))) {
        return;
      }
      pause(between);
    }
  }
}
