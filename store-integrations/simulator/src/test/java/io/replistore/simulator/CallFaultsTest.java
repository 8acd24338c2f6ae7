package io.replistore.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.SharedCounter;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.kv.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

@Simulated(seeds = 1)
class CallFaultsTest {
  private static final Duration LATE = Duration.ofMillis(100);

  private final Set<String> unknown = new HashSet<>();
  private final Set<String> late = new HashSet<>();
  private int rounds;

  private static Map<String, Callable<?>> calls(ReplicatedStore store) {
    SharedCounter counter = store.coordination().counter("n");
    Map<String, Callable<?>> calls = new TreeMap<>();
    calls.put("put", () -> store.kv().put("k", "v"));
    calls.put("async put", () -> store.async().kv().put("k", "v").join());
    calls.put("txn", () -> store.txn().then(Op.put("k", "v")).commit());
    calls.put("increment", counter::incrementAndGet);
    calls.put("async increment", () -> counter.incrementAndGetAsync().join());
    calls.put("get", () -> store.kv().get("k"));
    calls.put("read-only txn", () -> store.txn().then(Op.get("k")).commit());
    return calls;
  }

  private void callAll(Simulation simulation, ReplicatedStore store) throws Exception {
    for (Map.Entry<String, Callable<?>> call : calls(store).entrySet()) {
      Duration start = simulation.elapsed();
      try {
        var _ = call.getValue().call();
      } catch (IndeterminateException | CompletionException e) {
        assertThat(e instanceof CompletionException ? e.getCause() : e)
            .isInstanceOf(IndeterminateException.class);
        unknown.add(call.getKey());
      }
      if (simulation.elapsed().minus(start).compareTo(LATE) >= 0) {
        late.add(call.getKey());
      }
    }
    rounds++;
  }

  /** Starts {@code work} in the only member, once the faults have begun. */
  private static void startSoon(SimulatedCluster cluster, Callable<?> work) {
    SimulatedMember member = cluster.leader();
    var _ =
        CompletableFuture.runAsync(
            () -> member.call(work), CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
  }

  private void run(Simulation simulation, Fault kind) {
    SimulatedCluster cluster = simulation.cluster(o -> o.size(1));
    ReplicatedStore store = cluster.leader().store();
    startSoon(
        cluster,
        () -> {
          while (rounds < 100) {
            callAll(simulation, store);
          }
          return rounds;
        });
    cluster.injectFaults(Duration.ofSeconds(kind == Fault.LATE_RETURN ? 300 : 10), kind);
    while (rounds < 100) {
      simulation.sleep(Duration.ofSeconds(1));
    }
    assertThat(store.coordination().counter("n").get().value()).isEqualTo(200);
  }

  @Test
  void unknownOutcome_hitsOnlyWrites_whichAreApplied(Simulation simulation) {
    run(simulation, Fault.UNKNOWN_OUTCOME);

    assertThat(unknown)
        .hasSizeGreaterThanOrEqualTo(4)
        .isSubsetOf("put", "async put", "txn", "increment", "async increment");
  }

  @Test
  void lateReturn_delaysBlockingAndAsyncCalls(Simulation simulation) {
    run(simulation, Fault.LATE_RETURN);

    assertThat(late).hasSizeGreaterThanOrEqualTo(6);
    assertThat(unknown).isEmpty();
  }

  @Test
  void injectFaults_hasReturned_callsAreUndisturbed(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster(o -> o.size(1));
    SimulatedMember member = cluster.leader();
    cluster.injectFaults(Duration.ofSeconds(1), Fault.UNKNOWN_OUTCOME);

    while (rounds < 5) {
      member.call(() -> {
        callAll(simulation, member.store());
        return rounds;
      });
    }

    assertThat(unknown).isEmpty();
  }

  @Test
  void lateReturn_acquisitionTimesOutMeanwhile_releasesTheLock(Simulation simulation) {
    SimulatedCluster cluster = simulation.cluster(o -> o.size(1));
    ReplicatedStore store = cluster.leader().store();
    List<CompletableFuture<?>> attempts = new ArrayList<>();
    startSoon(
        cluster,
        () -> {
          for (int i = 0; i < 50; i++) {
            CompletableFuture<HeldLock> lock =
                store.coordination().lock("l" + i).lockAsync(Duration.ofSeconds(5));
            attempts.add(lock.orTimeout(1, TimeUnit.SECONDS).thenCompose(HeldLock::closeAsync));
          }
          return attempts;
        });

    cluster.injectFaults(Duration.ofSeconds(5), Fault.LATE_RETURN);
    simulation.sleep(Duration.ofSeconds(1));

    assertThat(attempts).anyMatch(CompletableFuture::isCompletedExceptionally);
    for (int i = 0; i < attempts.size(); i++) {
      assertThat(store.coordination().lock("l" + i).tryLock()).isPresent();
    }
  }
}
