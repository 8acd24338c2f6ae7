package io.replistore.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.gateway.service.flow.ConnectionResources;
import io.replistore.gateway.service.flow.ResponseQueue;
import io.replistore.gateway.service.flow.ResponseQueueTest;
import io.replistore.gateway.service.flow.SendBudget;
import io.replistore.gateway.shaded.etcd.WatchGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;

class CallLimiterTest {
  @Test
  void close_whileAStreamOpens_endsThatStream() {
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    Duration timeout = Duration.ofSeconds(5);
    try (ReplicatedStore store = InMemoryStore.create();
        LeaderAbsence absence = new LeaderAbsence(store.cluster(), timer, timeout)) {
      CallLimiter limiter =
          new CallLimiter(10, absence, new CallCounts(List.of()), null, caller -> {});
      Caller caller =
          new CallerFactory(shown -> store, Runnable::run, timeout)
              .of(
                  Optional.empty(),
                  false,
                  Optional.empty(),
                  List.of(),
                  ConnectionResources.sharing(1 << 20, 1 << 20).open(true));
      var responses =
          new ResponseQueue<>(
              ResponseQueueTest.STUCK, new SendBudget(1 << 20, 1 << 10, Runnable::run));

      limiter.open(
          new Call.Streamed<>(
              WatchGrpc.getWatchMethod(),
              (queue, admitted) -> {
                limiter.close();
                return null;
              }),
          responses,
          caller);

      assertThat(responses.ending().getDescription()).contains("server stopped");
    } finally {
      timer.shutdownNow();
    }
  }
}
