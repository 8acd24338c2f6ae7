package io.replistore.raft.internal.jraft.timer;

import io.replistore.raft.shaded.alipay.sofa.jraft.core.Replicator;
import java.time.Duration;

/** For timers without a Raft node. */
public final class NoHeartbeats implements RaftTimers.HeartbeatSender {
  @Override
  public Duration interval() {
    throw new AssertionError("no heartbeat is expected");
  }

  @Override
  public void onDue(Replicator.Heartbeat heartbeat) {
    throw new AssertionError("no heartbeat is expected");
  }
}
