package io.replistore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.mvcc.StepCounter;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@NeedsSockets
class LeaseTtlTest {
  private static final int KEYS = 200;

  @Test
  void timeToLiveWithoutKeys_onAnyInterface_hasTheSameTimesAndReadsNoKey() {
    StepCounter counter = new StepCounter();
    ManualTicker ticker = new ManualTicker();
    ReplicatedStore member =
        LocalStore.open(
            counter.counting(new InMemoryStorage()), StoreLimits.DEFAULT, Optional.of(ticker));
    try (Server server = Server.gateway(member, o -> o);
        ReplicatedStore client = server.client()) {
      LeaseId id = member.leases().grant(Duration.ofMinutes(1)).id();
      IntStream.range(0, KEYS).forEach(i -> member.kv().put("/n/" + i, "", o -> o.lease(id)));
      ticker.advance(Duration.ofSeconds(10));

      for (ReplicatedStore store : List.of(member, member.namespace("/n/"), client)) {
        LeaseStatus full = store.leases().timeToLive(id);
        assertThat(full.keys()).hasSize(KEYS);
        long before = counter.steps();

        assertThat(store.leases().timeToLiveWithoutKeys(id))
            .isEqualTo(store.async().leases().timeToLiveWithoutKeys(id).join())
            .isEqualTo(
                new LeaseStatus(full.header(), id, full.granted(), full.remaining(), List.of()));

        assertThat(counter.steps() - before).isLessThan(KEYS / 10);
        assertThatThrownBy(() -> store.leases().timeToLiveWithoutKeys(LeaseId.of(5)))
            .isInstanceOf(LeaseNotFoundException.class);
      }
    }
  }
}
