package io.replistore.simulator.campaign.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.coordination.WorkerOptions;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.Dice;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The {@link RecipeIncident}s that check the timing rules of workers. The workloads cannot, because
 * any fault may delay an item or end a leadership.
 */
final class WorkerIncidents {
  private static final Duration BACKOFF = Duration.ofSeconds(4);
  private static final Duration IDLE_WAIT_MAX = Duration.ofSeconds(2);
  private static final Duration CLEAN_UP = Duration.ofSeconds(2);
  private static final int BAD_ITEMS = 12;

  private final ClusterOperator operator;
  private final Simulation simulation;
  private final Dice dice;

  /** When the latest call for each item began. */
  private final Map<String, Duration> calls = new HashMap<>();

  private final List<Term> terms = new ArrayList<>();

  /** One call of a leader's handler. */
  private static final class Term {
    final CompletableFuture<Void> returns = new CompletableFuture<>();
    final int worker;
    boolean isClosing;
    Duration end = Duration.ZERO;

    Term(int worker) {
      this.worker = worker;
    }
  }

  WorkerIncidents(ClusterOperator operator) {
    this.operator = operator;
    simulation = operator.simulation;
    dice = operator.dice;
  }

  /** Items that always fail raise the alarm, keep their backoff, and delay no new item. */
  void mixBadItems() {
    operator.redeploy(config -> {});
    SimulatedMember member = dice.pick(operator.cluster.members());
    boolean declaresOutages = dice.oneIn(2);
    QueueWorker worker =
        member.call(() -> queueOn(member).worker(this::handle, o -> options(o, declaresOutages)));
    for (int i = 0; i < BAD_ITEMS; i++) {
      add("bad-" + i);
    }
    operator.until(
        member, store -> store.cluster().localHealth().reason().contains("keeps failing"));
    operator.until(member, store -> calls.size() == BAD_ITEMS);
    for (int i = 0; i < 4; i++) {
      String item = "good-" + i;
      add(item);
      simulation.sleep(IDLE_WAIT_MAX);
      assertThat(calls).as("12.10: the items that have started").containsKey(item);
    }
    operator.on(member, store -> worker.close());
  }

  private static WorkerOptions options(WorkerOptions defaults, boolean declaresOutages) {
    WorkerOptions options = defaults.backoff(BACKOFF, BACKOFF);
    return declaresOutages ? options.outage(e -> e instanceof ConnectException) : options;
  }

  private static SharedQueue queueOn(SimulatedMember member) {
    return member
        .store()
        .coordination()
        .queue("mixed", o -> o.deliveriesMax(QueueOptions.UNLIMITED));
  }

  private void add(String item) {
    SimulatedMember producer = dice.pick(operator.cluster.members());
    producer.call(() -> queueOn(producer).add(item));
  }

  private void handle(Claim claim) throws IOException {
    Duration now = simulation.elapsed();
    Duration before = calls.put(claim.utf8(), now);
    // A third leaves room for the drift of the member's clock.
    check(
        before == null || now.minus(before).compareTo(BACKOFF.dividedBy(3)) >= 0,
        "12.8: " + claim.utf8() + " skips its backoff");
    if (claim.utf8().startsWith("bad")) {
      throw new IOException("a bad item");
    }
  }

  /** The leadership passes on only after a closed worker's handler has cleaned up. */
  void closeLeader() {
    operator.redeploy(config -> {});
    List<SimulatedMember> hosts =
        List.of(dice.pick(operator.cluster.members()), dice.pick(operator.cluster.members()));
    List<LeaderWorker> workers = List.of(campaign(hosts.get(0), 0), campaign(hosts.get(1), 1));
    operator.until(hosts.get(0), store -> !terms.isEmpty());
    simulation.sleep(CLEAN_UP);
    Consumer<Term> close =
        term -> {
          term.isClosing = true;
          operator.on(hosts.get(term.worker), store -> workers.get(term.worker).close());
          assertThat(term.end).as("14.2: the handler's end, after close()").isPositive();
        };
    close.accept(terms.get(0));
    operator.until(hosts.get(0), store -> terms.size() > 1);

    terms.get(1).returns.complete(null);
    operator.until(hosts.get(0), store -> terms.size() > 2);
    close.accept(terms.get(2));
  }

  private LeaderWorker campaign(SimulatedMember member, int worker) {
    return member.call(() ->
        member
            .store()
            .coordination()
            .election("handed-over")
            .worker(leadership -> lead(worker, leadership)));
  }

  private void lead(int worker, Leadership leadership) throws Exception {
    for (Term before : terms) {
      check(!before.end.isZero(), "14.1: a handler begins before the previous one has returned");
      check(
          before.worker != worker || simulation.elapsed().minus(before.end).toMillis() >= 900,
          "14.3: a worker skips its pause");
    }
    Term term = new Term(worker);
    terms.add(term);
    try {
      term.returns.get();
    } catch (InterruptedException e) {
      check(term.isClosing, "14.2: a handler is interrupted in its term " + leadership.token());
      simulation.sleep(CLEAN_UP);
      throw e;
    } finally {
      term.end = simulation.elapsed();
    }
  }

  private void check(boolean holds, String violation) {
    if (!holds) {
      simulation.fail(violation);
    }
  }
}
