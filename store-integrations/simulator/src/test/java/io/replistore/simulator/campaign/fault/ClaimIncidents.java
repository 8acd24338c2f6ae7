package io.replistore.simulator.campaign.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.error.UnavailableException;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.ClusterOperator;
import java.time.Duration;
import java.util.List;

/** A consumer's member is partitioned for longer than a request, but not than its session. */
final class ClaimIncidents {
  private static final Duration TTL = Duration.ofSeconds(45);
  private static final String NAME = "partitioned";

  private final ClusterOperator operator;
  private final Simulation simulation;

  ClaimIncidents(ClusterOperator operator) {
    this.operator = operator;
    simulation = operator.simulation;
  }

  /** Neither a failed claim nor a rejected completion may change an item after the heal. */
  void partitionConsumer() {
    operator.redeploy(config -> config.sessionTtl(TTL).requestTimeout(Duration.ofSeconds(3)));
    SimulatedMember leader = operator.cluster.leader();
    SimulatedMember victim = operator.follower();
    for (String item : List.of("held", "contended")) {
      operator.on(victim, store -> store.coordination().queue(NAME).add(item));
    }
    QueueConsumer consumer = consumerOn(victim);
    Claim held = victim.call(() -> consumer.take(TTL)).orElseThrow();

    simulation.network().isolate(victim);
    var _ =
        operator.attempt(
            victim, store -> assertThat(consumer.take(Duration.ofSeconds(1))).isEmpty());
    QueueConsumer rival = consumerOn(leader);
    Claim contended = leader.call(() -> rival.take(TTL)).orElseThrow();
    operator.until(victim, store -> store.status().leader().isEmpty());
    operator.on(
        victim,
        store ->
            assertThatThrownBy(held::complete)
                .as("a completion without a leader")
                .isInstanceOf(UnavailableException.class));
    simulation.network().heal();
    // A session retries its pending writes after its next renewal.
    simulation.sleep(TTL.dividedBy(2));

    requireStored(contended, "the claim of an item that another consumer has failed to claim");
    requireStored(held, "a claim whose completion was rejected");
  }

  private QueueConsumer consumerOn(SimulatedMember member) {
    return member.call(() -> member.store().coordination().queue(NAME).consumer());
  }

  private void requireStored(Claim claim, String description) {
    boolean isStored = operator.get(store -> store.txn().when(claim.guard()).commit().succeeded());
    assertThat(isStored).as("%s exists", description).isTrue();
  }
}
