package io.replistore.spring.simulated;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.Op;
import io.replistore.spring.LeaderElections;
import io.replistore.spring.OnLeader;
import io.replistore.spring.ReplistoreAutoConfiguration;
import java.util.function.LongConsumer;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** A service whose leader numbers invoices, and passes them to a mailer bean. */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
@ImportAutoConfiguration(ReplistoreAutoConfiguration.class)
class BillingApplication {
  private final ReplicatedStore store;
  private final LeaderElections elections;
  private final LongConsumer mailer;

  BillingApplication(ReplicatedStore store, LeaderElections elections, LongConsumer mailer) {
    this.store = store;
    this.elections = elections;
    this.mailer = mailer;
  }

  @Scheduled(fixedDelay = 1_000)
  @OnLeader("billing")
  void bill() {
    try {
      GetResult last = store.kv().get("/last");
      long number = last.exists() ? Long.parseLong(last.utf8()) + 1 : 1;
      Op put = Op.put("/last", Long.toString(number));
      if (store.txn().when(elections.guard("billing")).then(put).commit().succeeded()) {
        mailer.accept(number);
      }
    } catch (StoreException e) {
      // The next run retries.
    }
  }
}
