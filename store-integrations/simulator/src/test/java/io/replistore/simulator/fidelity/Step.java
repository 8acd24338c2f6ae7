package io.replistore.simulator.fidelity;

import java.time.Duration;

/**
 * One line of a script.
 *
 * @param call what {@code instance} calls, if the kind has a call
 * @param number chooses the key, and is the value of a write
 * @param pause how far the clock advances afterwards, so that the cluster has settled
 */
record Step(Kind kind, String instance, Call call, int number, Duration pause) {
  enum Kind {
    CALL,
    INTERRUPTED_CALL,
    LOST_WRITE,
    LOST_RESPONSE,
    LOSE_QUORUM,
    REGAIN_QUORUM,
    DISCONNECT,
    RECONNECT,
    CRASH,
    CLOSE,
    RESTART,
    COMPACT,
    BURST,
    FAILOVER,
    WAIT
  }

  @Override
  public String toString() {
    return switch (kind) {
      case CALL -> instance + " " + call + " " + number;
      case INTERRUPTED_CALL, LOST_WRITE, LOST_RESPONSE ->
          instance + " " + call + " " + number + " as " + kind;
      case DISCONNECT, RECONNECT, CRASH, CLOSE, RESTART -> kind + " " + instance;
      case LOSE_QUORUM, REGAIN_QUORUM, COMPACT, BURST, FAILOVER, WAIT -> kind.toString();
    };
  }
}
