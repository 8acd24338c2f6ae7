package io.replistore.simulator.campaign.workload;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.lease.LeaseId;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Each process holds a lease that it renews by hand, and a session. A lease lasts for its TTL after
 * each acknowledged renewal, and no session claims to be alive once any member has seen it end.
 */
final class LeaseWorkload extends RecipeWorkload {
  private static final String PREFIX = "/held/";

  private final Map<String, Hold> holds = new HashMap<>();
  private final List<Thread> sessionHolders = new ArrayList<>();
  private int renewals;

  LeaseWorkload(Simulation simulation) {
    super(simulation);
  }

  /** A lease with one key, whose deletion shows its end. */
  private final class Hold {
    final String key = PREFIX + holds.size();
    final LeaseId lease;
    Duration promisedUntil = Duration.ZERO;
    @Nullable Duration endSeenAt;

    Hold(ReplicatedStore store, LeaseId lease) {
      this.lease = lease;
      holds.put(key, this);
      try {
        store.kv().put(key, "", o -> o.lease(lease));
      } catch (LeaseNotFoundException e) {
        onEnd();
      }
    }

    void onRenewed(Duration sent) {
      promisedUntil = sent.plus(TTL);
      checkPromise();
    }

    void onEnd() {
      if (endSeenAt == null) {
        endSeenAt = simulation.elapsed();
        checkPromise();
        wake(sessionHolders);
      }
    }

    private void checkPromise() {
      check(
          endSeenAt == null || endSeenAt.compareTo(promisedUntil) >= 0,
          "the lease of "
              + key
              + " had ended at "
              + endSeenAt
              + ", but was renewed until "
              + promisedUntil);
    }
  }

  @Override
  void start(ReplicatedStore store) {
    own(
        store,
        store
            .watch()
            .prefix(
                PREFIX,
                o -> o.withoutPuts(),
                signal -> signal.events().forEach(event -> holds.get(event.key().utf8()).onEnd())));
    repeat(1_000, () -> holdLease(store));
    sessionHolders.add(repeat(1_000, () -> holdSession(store)));
  }

  private void holdLease(ReplicatedStore store) {
    Duration granted = simulation.elapsed();
    Hold hold = new Hold(store, store.leases().grant(TTL).id());
    hold.onRenewed(granted);
    int promptRenewals = oneIn(3) ? random.nextInt(15) : 0;
    while (hold.endSeenAt == null && !isStopping()) {
      // A prompt renewal precedes the checkpoint of the remaining TTL. Many others follow it, and
      // some race with the expiry.
      rest((int) (promptRenewals-- > 0 ? TTL.toMillis() / 2 : TTL.toMillis() + 400));
      attempt(() -> renew(store, hold));
    }
  }

  private void renew(ReplicatedStore store, Hold hold) {
    Duration sent = simulation.elapsed();
    try {
      if (oneIn(5)) {
        Duration remaining = checkAge(store, hold.lease, hold.promisedUntil.minus(TTL));
        check(
            remaining.compareTo(TTL.multipliedBy(2)) < 0, hold.key + " has " + remaining + " left");
      }
      store.leases().keepAlive(hold.lease);
      hold.onRenewed(sent);
      renewals++;
    } catch (LeaseNotFoundException e) {
      hold.onEnd();
    }
  }

  private void holdSession(ReplicatedStore store) {
    try (Session session = store.coordination().openSession(o -> o.ttl(TTL))) {
      List<LossReason> losses = new ArrayList<>();
      var _ = session.onLost(losses::add);
      Hold hold = new Hold(store, session.lease());
      while (hold.endSeenAt == null && losses.isEmpty() && !isStopping()) {
        LockSupport.parkNanos(TTL.toNanos());
      }
      // isAlive() assumes that the holder's clock is not slower than the leader's.
      check(
          hold.endSeenAt == null || clocks.allowOverlap() || !session.isAlive(),
          "the session of " + hold.key + " is alive after its lease has ended");
    }
  }

  @Override
  public void verify(SimulatedCluster cluster) {
    int before = renewals;
    eventually("a lease is renewed", () -> renewals > before);
    stop();
  }
}
