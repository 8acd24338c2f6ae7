package io.replistore.raft.internal.control.membership.autopilot;

import io.replistore.core.internal.store.members.MemberChange;
import java.util.Optional;

/** What the leader does next, and why; without a {@code change}, why it does nothing. */
public record AutopilotAction(Optional<MemberChange> change, String reason) {
  public static AutopilotAction of(MemberChange change, String reason) {
    return new AutopilotAction(Optional.of(change), reason);
  }

  public static AutopilotAction rest(String reason) {
    return new AutopilotAction(Optional.empty(), reason);
  }
}
