package io.replistore.examples.orders.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.OwnThread;
import java.time.Duration;
import java.time.Instant;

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
    // The last delivery of an item may wait for a worker that has not failed it yet.
    Timeline.eventually("there is a dead letter", () -> operator.queue("deadLetters") > 0);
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

  /** Not a fault, so no error is excused: the other instances must take over the payments. */
  void sickenAMemberAndAClient(Verdict verdict) {
    sicken(fleet.anyMember(), verdict);
    sicken(fleet.anyClient(), verdict);
  }

  private void sicken(Instance sick, Verdict verdict) {
    timeline.log("all payments fail on " + sick.name);
    assertThat(operator.isBlocked(sick)).as("RECIPE_BLOCKED on healthy %s", sick.name).isFalse();
    long deadBefore = operator.queue("deadLetters");
    Instant since = Instant.now();
    sick.setSick(true);
    Timeline.eventually(sick.name + " shows RECIPE_BLOCKED", () -> operator.isBlocked(sick));
    Duration unnoticed = Duration.between(since, Instant.now());
    Timeline.sleep(Duration.ofSeconds(30)); // for several probes, which are up to 10 s apart
    if (!operator.isBlocked(sick)) {
      verdict.fail("a sick instance looked healthy", sick.name);
    }
    sick.setSick(false);
    Timeline.eventually(sick.name + " clears RECIPE_BLOCKED", () -> !operator.isBlocked(sick));
    long dead = operator.queue("deadLetters") - deadBefore;
    String figure =
        "sick %s: health showed it after %d ms; dead letters: %d"
            .formatted(sick.name, unnoticed.toMillis(), dead);
    verdict.report(figure);
    if (dead > 0) {
      verdict.fail("a good order became a dead letter", figure);
    }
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
    var _ = OwnThread.run(() -> Http.PLAIN.send("PUT", holder.url("/orders/stuck?amount=0"), ""));
    Timeline.eventually("the lock is held", () -> !operator.holder("order/stuck").isMissingNode());
    Instance other =
        fleet.inService().stream().filter(one -> one != holder).findAny().orElseThrow();
    Http.Response blocked = Http.PLAIN.send("PUT", other.url("/orders/stuck?amount=1"), "");
    assertThat(blocked.body()).contains("order/stuck", holder.name);
    operator.release("order/stuck");
    alerts.forEvent(LOCK_TIMEOUTS, new Timeline.Span(since, Instant.now()), true);
  }
}
