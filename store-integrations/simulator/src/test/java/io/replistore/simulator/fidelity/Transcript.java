package io.replistore.simulator.fidelity;

import io.replistore.api.ReplicatedStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Runs a script, and lists the outcome of each step and what the step changes on each instance. */
final class Transcript {
  private final Deployment deployment;
  private final List<String> lines = new ArrayList<>();

  /** Without the crashed instances, which can observe nothing. */
  private final Map<String, Application> applications = new TreeMap<>();

  private final Map<String, String> lastObserved = new HashMap<>();

  private Transcript(Deployment deployment) {
    this.deployment = deployment;
  }

  static List<String> of(List<Step> script, Deployment deployment) {
    Transcript transcript = new Transcript(deployment);
    Script.INSTANCES.forEach(transcript::start);
    for (Step step : script) {
      transcript.run(step);
      deployment.advance(step.pause());
      transcript.applications.forEach(transcript::observe);
    }
    return transcript.lines;
  }

  private void start(String instance) {
    ReplicatedStore store = deployment.store(instance);
    applications.put(instance, deployment.call(instance, () -> new Application(instance, store)));
  }

  private void run(Step step) {
    String instance = step.instance();
    Application application = applications.get(instance);
    Supplier<String> own = () -> application.outcome(step.call(), step.number());
    Supplier<String> call = () -> deployment.call(instance, own);
    String outcome = "";
    switch (step.kind()) {
      case CALL -> outcome = application == null ? "is down" : call.get();
      case INTERRUPTED_CALL -> outcome = deployment.call(instance, () -> interrupted(own));
      case LOST_WRITE -> outcome = deployment.loseWrite(instance, Application.KEYS, call);
      case LOST_RESPONSE -> outcome = deployment.loseResponse(instance, Application.KEYS, call);
      case LOSE_QUORUM -> deployment.loseQuorum();
      case REGAIN_QUORUM -> deployment.regainQuorum();
      case DISCONNECT -> deployment.disconnect(instance);
      case RECONNECT -> deployment.reconnect(instance);
      case CLOSE -> outcome = deployment.call(instance, application::close);
      case COMPACT -> deployment.compactBehindWatchers(other -> missedWrites(other, step));
      case CRASH -> {
        applications.remove(instance);
        deployment.crash(instance);
      }
      case RESTART -> {
        deployment.restart(instance);
        start(instance);
      }
      case BURST -> outcome = Burst.run(deployment);
      case FAILOVER -> {
        deployment.failover(Duration.ofSeconds(14));
        deployment.advance(Duration.ofSeconds(8));
        outcome = call.get() + ", " + deployment.call(instance, application::putWithRaisedTimeout);
      }
      case WAIT -> {}
    }
    lines.add(outcome.isEmpty() ? step.toString() : step + ": " + outcome);
  }

  private static String interrupted(Supplier<String> call) {
    Thread.currentThread().interrupt();
    String outcome = call.get();
    return outcome + (Thread.interrupted() ? "" : ", and the interrupt is cleared");
  }

  private static void missedWrites(ReplicatedStore other, Step step) {
    other.kv().put("/k0", "v" + step.number());
    other.kv().delete("/k1");
  }

  private void observe(String instance, Application application) {
    application.takeSignals().forEach(signal -> lines.add("    " + instance + " gets " + signal));
    String now = deployment.call(instance, application::observe);
    if (!now.equals(lastObserved.put(instance, now))) {
      lines.add("    " + instance + " sees " + now);
    }
  }
}
