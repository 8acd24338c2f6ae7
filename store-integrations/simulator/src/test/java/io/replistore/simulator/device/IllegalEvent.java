package io.replistore.simulator.device;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.raft.internal.common.lifecycle.Lifecycle;
import io.replistore.simulator.Simulated;

/** Fails on purpose; {@link InvariantHooksTest} runs it. */
final class IllegalEvent {
  @Simulated
  void fire() {
    new Lifecycle(MemberId.of("a"), new ThreadFailures()).fire(Lifecycle.Event.SETTLE);
  }
}
