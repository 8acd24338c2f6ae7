package io.replistore.core.internal.frontend.scope;

import io.replistore.api.cluster.Arrangement;
import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.Membership;
import java.util.List;

/** Maps the deprecated methods of {@link Membership} to the current ones. */
public interface FormerMembershipNames extends Membership {
  @Override
  AutopilotStatus autopilotStatus();

  @Override
  List<Member> pauseAutopilot();

  @Override
  List<Member> resumeAutopilot();

  @Deprecated
  @Override
  default Arrangement arrangement() {
    return Arrangement.of(autopilotStatus());
  }

  @Deprecated
  @Override
  default List<Member> holdArranging() {
    return pauseAutopilot();
  }

  @Deprecated
  @Override
  default List<Member> resumeArranging() {
    return resumeAutopilot();
  }
}
