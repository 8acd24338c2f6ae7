package io.replistore.raft.internal.control.membership.change;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.PeerCall;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * Spreads the news of members that have moved. Each member reports outdated addresses to the
 * leader, or to all members if there is none: its own, and those it has learned of, because a
 * member that has moved may not find the leader. Only addresses that the leader has verified enter
 * the table, because a member may be configured with an unreachable one.
 */
public final class AddressUpdates {
  private final MemberContext context;
  private final Members members;

  private final Prober prober;

  private long committedBefore;

  public AddressUpdates(MemberContext context, Prober prober) {
    this.context = context;
    this.members = context.members();

    this.prober = prober;
  }

  /** A step of the control loop. */
  public void check() {
    SortedMap<MemberId, String> news = members.addresses().rumours(members.others());
    // Without a leader, this member's copy of the table may be stale.
    if (!members.isAtKnownAddress() || context.leadership().view().leader() == null) {
      news.put(members.self(), members.selfAddress());
    }
    listeners().forEach(to -> news.forEach((id, address) -> report(to, id, address)));
    if (context.leadership().view().isLeading()) {
      lagging().forEach(to -> report(to, members.self(), members.selfAddress()));
    }
  }

  /** The leader includes itself, to verify that its own address is reachable. */
  private List<MemberId> listeners() {
    LeaderTracker.View view = context.leadership().view();
    if (view.isLeading()) {
      return all();
    }
    return view.leader() == null ? members.others() : List.of(view.leader());
  }

  /**
   * The members that have not applied what was committed at the previous check. They may need a
   * snapshot, which they fetch from this member, and their table may not list it yet.
   */
  private List<MemberId> lagging() {
    long expected = Math.max(1, committedBefore);
    committedBefore = prober.self().committedIndex();
    return members.others().stream().filter(id -> hasAppliedLessThan(id, expected)).toList();
  }

  private boolean hasAppliedLessThan(MemberId id, long index) {
    return prober.known().get(id).report().filter(one -> one.appliedIndex() < index).isPresent();
  }

  private List<MemberId> all() {
    return members.table().members().stream().map(MemberEntry::id).toList();
  }

  private void report(MemberId to, MemberId moved, String address) {
    Duration timeout = context.config().electionTimeout();
    var _ = context.calls().call(to, PeerCall.MOVED, Map.entry(moved, address), timeout);
  }
}
