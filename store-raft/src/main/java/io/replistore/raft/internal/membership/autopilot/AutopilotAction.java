package io.replistore.raft.internal.membership.autopilot;

import io.replistore.api.cluster.MemberId;

/** What the leader does next. */
public sealed interface AutopilotAction {
  String reason();

  record Promote(MemberId member, String reason) implements AutopilotAction {}

  record Demote(MemberId member, String reason) implements AutopilotAction {}

  /** Removes a member, which may rejoin. */
  record Forget(MemberId member, String reason) implements AutopilotAction {}

  /** Admits a new member as a learner. */
  record Admit(MemberId member, String address, String reason) implements AutopilotAction {}

  record Rest(String reason) implements AutopilotAction {}
}
