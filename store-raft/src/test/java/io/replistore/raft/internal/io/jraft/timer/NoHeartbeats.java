package io.replistore.raft.internal.io.jraft.timer;

import io.replistore.raft.shaded.alipay.sofa.jraft.core.Replicator;
import java.time.Duration;
import java.util.List;

/** For timers without a Raft node. */
public final class NoHeartbeats implements RaftTimers.HeartbeatSender {
  @Override
  public Duration interval() {
    throw new AssertionError("no heartbeat is expected");
  }

  @Override
  public void onDue(List<Replicator.Heartbeat> heartbeats) {
    throw new AssertionError("no heartbeat is expected");
  }

  @Override
  public void onFailure(Error cause) {
    throw cause;
  }
}
