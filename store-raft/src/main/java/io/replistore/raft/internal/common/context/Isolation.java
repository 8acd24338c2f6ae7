package io.replistore.raft.internal.common.context;

import io.replistore.api.cluster.MemberId;
import java.util.UUID;

/**
 * Whether this member is cut off from all others because it may be a clone. While it is, it rejects
 * every request and sends only probes. Any thread.
 */
public final class Isolation {
  private final MemberId prober = MemberId.of("probe-" + UUID.randomUUID());
  private volatile boolean isOn;
  private volatile boolean isWaiting;

  public boolean isOn() {
    return isOn || isWaiting;
  }

  /**
   * Whether this instance is isolated until the member of its name has gone. Its port then rejects
   * connections too, because peers stay with the first address at which a name responds.
   */
  public boolean isWaiting() {
    return isWaiting;
  }

  public void setWaiting(boolean waits) {
    isWaiting = waits;
  }

  public void set(boolean on) {
    isOn = on;
  }

  /**
   * The sender's name in this process's probes. By it, a member recognizes that its old address is
   * only another name for its new one.
   */
  public MemberId prober() {
    return prober;
  }
}
