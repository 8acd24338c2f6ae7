package io.replistore.examples.orders;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.spring.LeaderElections;
import io.replistore.spring.OnLeader;
import io.replistore.spring.ScheduledRun;
import java.time.Duration;
import java.time.Instant;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Closes each period once, on one instance. A real service would do that nightly. */
@Component
class Settlement {
  private static final String ELECTION = "settlement";

  private final ReplicatedStore store;
  private final LeaderElections elections;
  private final Partners partners;

  Settlement(ReplicatedStore store, LeaderElections elections, Partners partners) {
    this.store = store;
    this.elections = elections;
    this.partners = partners;
  }

  @Scheduled(cron = "${orders.settlement.cron:*/30 * * * * *}", zone = "UTC")
  @OnLeader(value = ELECTION, catchUp = "1m", runTimeout = "1m")
  void settle() {
    Instant due = ScheduledRun.dueTime().orElseThrow();
    String key = "/settled/" + due;
    store
        .txn()
        .when(elections.guard(ELECTION), Compare.notExists(key))
        .then(Op.put(key, "", o -> o.ttl(Duration.ofDays(1))))
        .commit();
    // A run that is repeated after a crash finds the key, and sends the same message again.
    store.kv().get(key).find().ifPresent(settled -> partners.settle(due, settled.modRevision()));
  }
}
