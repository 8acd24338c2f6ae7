package io.replistore.raft.internal;

import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.io.MemberEnvironment;

/** Opens production members for tests that need access to internals. */
public final class RealMembers {
  private RealMembers() {}

  /** Opens a member on the real disk and network. */
  public static RaftMember open(RaftStoreConfig config) {
    return RaftMember.open(config, MemberEnvironment.real(config));
  }

  /** The same, as if clusters could run in the format {@code minimum}. */
  public static RaftMember open(RaftStoreConfig config, ClusterVersion minimum) {
    MemberEnvironment real = MemberEnvironment.real(config);
    return RaftMember.open(
        config,
        new MemberEnvironment(real.disks(), real.network(), real.gate(), real.listens(), minimum));
  }
}
