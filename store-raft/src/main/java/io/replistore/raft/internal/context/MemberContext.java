package io.replistore.raft.internal.context;

import io.replistore.core.time.Ticker;
import io.replistore.raft.RaftStoreConfig;

/**
 * The dependencies that all components of a member share.
 *
 * @param config the member's configuration
 * @param members the cluster's members
 * @param leadership the current leader
 * @param timing the clock and its helpers
 * @param calls sends requests to other members
 */
public record MemberContext(
    RaftStoreConfig config,
    Members members,
    LeaderTracker leadership,
    MemberClock timing,
    LeaderCalls calls) {

  public Ticker ticker() {
    return timing.ticker();
  }
}
