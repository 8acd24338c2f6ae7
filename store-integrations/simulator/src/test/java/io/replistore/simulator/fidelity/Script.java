package io.replistore.simulator.fidelity;

import io.replistore.simulator.fidelity.Step.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Generates random steps whose outcomes do not depend on exact timing. The generator knows which
 * faults are in effect, but no outcome.
 *
 * <p>A script consists of rounds that last less than half a TTL, each followed by a wait of more
 * than a TTL. So leases and sessions end only during a wait, and never close to an observation.
 */
final class Script {
  static final List<String> INSTANCES = List.of("p", "q");

  /** Of all sessions, leases and keys. */
  static final Duration TTL = Duration.ofSeconds(90);

  /** Leases stop aging during an outage, so a lease may have to outlast two rounds. */
  static final Duration ROUND_MAX = TTL.dividedBy(2).minusSeconds(1);

  static final Duration REQUEST_TIMEOUT = Duration.ofMillis(500);

  /** The seed of the one script that is not random: calls on several threads, around a failover. */
  static final long CONCURRENT = 0;

  /** Leaves time for the last fault of a round, and for its calls. */
  private static final Duration LAST_FAULT = ROUND_MAX.minusSeconds(16);

  private static final int ROUNDS = 3;
  private static final int CALLS_PER_FAULT = 24;

  /** Such calls take their whole timeout on the cluster. */
  private static final int SLOW_CALLS_PER_FAULT = 4;

  private static final List<Kind> FAULTS =
      List.of(
          Kind.LOST_WRITE,
          Kind.LOST_RESPONSE,
          Kind.LOSE_QUORUM,
          Kind.DISCONNECT,
          Kind.CRASH,
          Kind.CLOSE,
          Kind.COMPACT);

  private final Random random;
  private final List<Step> steps = new ArrayList<>();
  private final List<Kind> deck = new ArrayList<>();
  private final Set<String> disconnected = new HashSet<>();
  private final Set<String> crashed = new HashSet<>();
  private final Set<String> closed = new HashSet<>();
  private boolean hasQuorum = true;
  private Duration roundTime = Duration.ZERO;

  private Script(long seed) {
    random = new Random(seed * 0x9E3779B97F4A7C15L);
  }

  static List<Step> generate(long seed) {
    Script script = new Script(seed);
    if (seed == CONCURRENT) {
      Stream.of(Kind.BURST, Kind.FAILOVER, Kind.BURST)
          .forEach(kind -> script.add(kind, INSTANCES.getFirst(), Call.PUT));
      return script.steps;
    }
    script.addCalls(); // Sets up more state before the first fault.
    for (int round = 1; round <= ROUNDS; round++) {
      script.addRound();
      if (round < ROUNDS) {
        script.addWait();
      }
    }
    return script.steps;
  }

  private void addRound() {
    boolean mustEndWithQuorum = !hasQuorum;
    addCalls();
    while (roundTime.compareTo(LAST_FAULT) < 0) {
      if (!hasQuorum && (mustEndWithQuorum || random.nextInt(3) == 0)) {
        hasQuorum = true;
        add(Kind.REGAIN_QUORUM, "", Call.GET);
      } else if (!(random.nextBoolean() && recover(pick(INSTANCES)))
          && !inject(pick(INSTANCES), mustEndWithQuorum)) {
        continue;
      }
      addCalls();
    }
  }

  private void addWait() {
    if (!hasQuorum) {
      // Two candidates that lose their sessions would race to join again.
      add(Kind.CALL, pick(INSTANCES), Call.WITHDRAW);
    }
    add(Kind.WAIT, "", Call.GET);
    roundTime = Duration.ZERO;
  }

  private boolean recover(String instance) {
    if (crashed.remove(instance) || closed.remove(instance)) {
      disconnected.remove(instance);
      add(Kind.RESTART, instance, Call.GET);
      return true;
    }
    if (disconnected.remove(instance)) {
      add(Kind.RECONNECT, instance, Call.GET);
      return true;
    }
    return false;
  }

  /** Draws from a deck, so that few scripts cover all faults. */
  private boolean inject(String instance, boolean keepsQuorum) {
    if (deck.isEmpty() || random.nextInt(20) == 0) {
      List<Kind> more = new ArrayList<>(FAULTS);
      Collections.shuffle(more, random);
      deck.addAll(more);
    }
    Kind fault =
        deck.stream()
            .filter(kind -> isPossible(kind, instance, keepsQuorum))
            .findFirst()
            .orElse(null);
    if (fault == null) {
      return false;
    }
    deck.remove(fault);
    switch (fault) {
      case LOSE_QUORUM -> hasQuorum = false;
      case DISCONNECT -> disconnected.add(instance);
      case CRASH -> crashed.add(instance);
      case CLOSE -> closed.add(instance);
      default -> {}
    }
    add(fault, instance, pick(Call.WRITES));
    return true;
  }

  private boolean isPossible(Kind fault, String instance, boolean keepsQuorum) {
    return switch (fault) {
      case LOST_WRITE, LOST_RESPONSE -> isUp(instance) && reachesLeader(instance);
      case LOSE_QUORUM -> hasQuorum && !keepsQuorum;
      case DISCONNECT -> isUp(instance) && !disconnected.contains(instance);
      case COMPACT -> hasQuorum;
      default -> isUp(instance);
    };
  }

  private void addCalls() {
    int slowCalls = 0;
    for (int i = 0; i < CALLS_PER_FAULT; i++) {
      String instance = pick(INSTANCES);
      Call call = pick(List.of(Call.values()));
      boolean isSlow = isUp(instance) && !reachesLeader(instance);
      // The Javadoc of TestStore lists this interrupted call as a difference.
      boolean differs = call == Call.HEALTH;
      boolean isInterrupted = random.nextInt(10) == 0 && !differs;
      // Such a candidate would join after the fault, in a race with the other one.
      boolean races = call == Call.JOIN && !hasQuorum;
      if (!crashed.contains(instance)
          && !races
          && (!isSlow || slowCalls++ < SLOW_CALLS_PER_FAULT)) {
        add(isInterrupted ? Kind.INTERRUPTED_CALL : Kind.CALL, instance, call);
        roundTime = roundTime.plus(isSlow && !isInterrupted ? REQUEST_TIMEOUT : Duration.ZERO);
      }
    }
  }

  private void add(Kind kind, String instance, Call call) {
    Duration pause = pauseAfter(kind, instance, call);
    steps.add(new Step(kind, instance, call, steps.size(), pause));
    roundTime = roundTime.plus(pause);
  }

  private Duration pauseAfter(Kind kind, String instance, Call call) {
    return switch (kind) {
      case CALL, INTERRUPTED_CALL -> {
        boolean leavesRequest = kind == Kind.INTERRUPTED_CALL || call == Call.VIEW;
        yield Duration.ofMillis(50)
            .plus(leavesRequest && !reachesLeader(instance) ? REQUEST_TIMEOUT : Duration.ZERO);
      }
      case LOSE_QUORUM, DISCONNECT -> Duration.ofSeconds(8); // outlasts the state FAILOVER
      case WAIT -> TTL.plusSeconds(5);
      default -> Duration.ofSeconds(3);
    };
  }

  private boolean isUp(String instance) {
    return !crashed.contains(instance) && !closed.contains(instance);
  }

  private boolean reachesLeader(String instance) {
    return hasQuorum && !disconnected.contains(instance);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
