package io.replistore.examples.orders.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.OwnThread;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Future;

/** What goes wrong, how the operator repairs it, and which alerts that calls for. */
final class Incidents {
  private static final String LOCK_TIMEOUTS = "ReplistoreLockTimeouts";

  private final Fleet fleet;
  private final Operator operator;
  private final Timeline timeline;
  private final ExpectedAlerts alerts;
  private Instant flagSet;

  Incidents(Fleet fleet, Operator operator, Timeline timeline, ExpectedAlerts alerts) {
    this.fleet = fleet;
    this.operator = operator;
    this.timeline = timeline;
    this.alerts = alerts;
  }

  void setHarmfulFlag() {
    setFlag("a flag declines 1 % of the payments", Integer.toString(Traffic.AMOUNT_MAX * 99 / 100));
  }

  void repairHarmfulFlag() {
    timeline.log("reverting the flag, and redriving the dead letters");
    assertThat(operator.queue("deadLetters")).as("dead letters").isPositive();
    operator.revertLastFlag();
    Timeline.sleep(Duration.ofSeconds(2)); // for the deliveries that have read the flag already
    operator.redriveAll();
    alerts.forProblem("ReplistoreDeadLetters", flagSet, Duration.ofMinutes(5));
  }

  void setInvalidFlag() {
    setFlag("a flag is invalid", "plenty");
  }

  void repairInvalidFlag() {
    timeline.log("reverting the flag");
    operator.revertLastFlag();
    alerts.forProblem("ReplistoreConfigRejected", flagSet, Duration.ofMinutes(2));
  }

  private void setFlag(String event, String amountMax) {
    timeline.log(event);
    flagSet = Instant.now();
    operator.setFlag("amount-max", amountMax);
  }

  /** For longer than the session TTL. */
  void pauseRaftLeader() {
    Instance leader = operator.raftLeader();
    Timeline.Span fault =
        timeline.fault(
            "pausing the Raft leader " + leader.name, () -> leader.pause(Duration.ofSeconds(20)));
    Timeline.sleep(Duration.ofSeconds(10)); // for a scrape, before a deployment resets the counter
    alerts.forEvent("ReplistoreSessionLost", fault, true);
    alerts.forEvent(LOCK_TIMEOUTS, fault, false);
  }

  /** The instance hangs with a lock, and is killed just before its tick. */
  void killSettlementLeader() {
    Instance leader = operator.settlementLeader();
    hangWithALock(leader);
    Duration lead = Duration.ofSeconds(3);
    Timeline.sleep(
        Duration.between(Instant.now(), Ledger.tickAfter(Instant.now().plus(lead))).minus(lead));
    Timeline.Span fault =
        timeline.fault(
            "killing the settlement leader " + leader.name,
            () -> {
              leader.kill();
              leader.start();
              leader.awaitReady();
            });
    alerts.forEvent(LOCK_TIMEOUTS, fault, false);
  }

  private void hangWithALock(Instance holder) {
    timeline.log("a lock is stuck on " + holder.name);
    Instant since = Instant.now();
    Future<?> unused =
        OwnThread.run(() -> Http.PLAIN.send("PUT", holder.url("/orders/stuck?amount=0"), ""));
    Timeline.eventually("the lock is held", () -> !operator.holder("order/stuck").isMissingNode());
    Instance other =
        fleet.inService().stream().filter(one -> one != holder).findAny().orElseThrow();
    Http.Response blocked = Http.PLAIN.send("PUT", other.url("/orders/stuck?amount=1"), "");
    assertThat(blocked.body()).contains("order/stuck", holder.name);
    operator.release("order/stuck");
    alerts.forEvent(LOCK_TIMEOUTS, new Timeline.Span(since, Instant.now()), true);
  }
}
