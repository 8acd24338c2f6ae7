package io.replistore.examples.service;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Op;
import io.replistore.spring.LeaderElections;
import io.replistore.spring.OnLeader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Counts the settings, on the leader only. */
@Component
class SettingsCounter {
  private static final Logger log = LoggerFactory.getLogger(SettingsCounter.class);
  private static final String ELECTION = "counter";

  private final ReplicatedStore store;
  private final LeaderElections elections;

  SettingsCounter(ReplicatedStore store, LeaderElections elections) {
    this.store = store;
    this.elections = elections;
  }

  @Scheduled(fixedDelay = 1_000)
  @OnLeader(ELECTION)
  void count() {
    try {
      long count = store.kv().range(KeyRange.prefix("/settings/"), o -> o.countOnly()).count();
      String text = count + " counted by " + store.cluster().self();
      store.txn().when(elections.guard(ELECTION)).then(Op.put("/count", text)).commit();
    } catch (StoreException e) {
      log.info("skipping this count: {}", e.getMessage());
    }
  }
}
