package io.replistore.examples.orders.soak;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Rolling deployments, and between them each incident once per episode of about 30 minutes. */
final class Schedule {
  private static final Duration EPISODE = Duration.ofMinutes(30);
  private static final Duration DEPLOYMENT_INTERVAL = Duration.ofMinutes(3);

  private final Fleet fleet;
  private final Timeline timeline;
  private final NavigableMap<Duration, Runnable> steps = new TreeMap<>();
  private final Verdict verdict;
  private int deployments;

  Schedule(
      Duration length,
      Mode mode,
      Fleet fleet,
      Incidents incidents,
      Timeline timeline,
      Verdict verdict) {
    this.fleet = fleet;
    this.timeline = timeline;
    this.verdict = verdict;
    // By percent of an episode. The faults are close together, so that their alerts end in between.
    Map<Integer, Runnable> events =
        new TreeMap<>(
            Map.of(
                3,
                incidents::setHarmfulFlag,
                8,
                incidents::pauseRaftLeader,
                28,
                incidents::repairHarmfulFlag,
                40,
                incidents::setInvalidFlag,
                55,
                incidents::repairInvalidFlag,
                68,
                logged("scaling up", fleet::scaleUp),
                80,
                logged("scaling down", fleet::scaleDown),
                85,
                () -> incidents.sickenAMemberAndAClient(verdict)));
    if (mode == Mode.RESTARTS) {
      events.put(17, incidents::killSettlementLeader);
      addDeployments(length);
    }
    long episodes = Math.max(1, length.dividedBy(EPISODE));
    Duration percent = length.dividedBy(100 * episodes);
    for (long start = 0; start < 100 * episodes; start += 100) {
      for (var event : events.entrySet()) {
        add(percent.multipliedBy(start + event.getKey()), event.getValue());
      }
    }
    add(length, () -> timeline.log("ending the traffic"));
  }

  private void addDeployments(Duration length) {
    for (Duration at = Duration.ofSeconds(10);
        at.compareTo(length) < 0;
        at = at.plus(DEPLOYMENT_INTERVAL)) {
      add(at, this::deploy);
    }
  }

  private void add(Duration at, Runnable step) {
    if (steps.putIfAbsent(at, step) != null) {
      add(at.plusMillis(1), step);
    }
  }

  private Runnable logged(String event, Runnable step) {
    return () -> {
      timeline.log(event);
      step.run();
    };
  }

  private void deploy() {
    timeline.log("deployment " + ++deployments);
    fleet.deploy();
  }

  /** Steps never overlap, so a slow one delays the next. */
  void run() {
    steps.forEach((at, step) -> {
      Timeline.sleep(Duration.between(Instant.now(), timeline.start.plus(at)));
      step.run();
    });
    verdict.report(
        "minutes: %d; rolling deployments: %d; kills and pauses: %d"
            .formatted(
                Duration.between(timeline.start, Instant.now()).plusSeconds(30).toMinutes(),
                deployments,
                timeline.faults().size()));
  }
}
