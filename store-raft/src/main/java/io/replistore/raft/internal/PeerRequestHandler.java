package io.replistore.raft.internal;

import io.replistore.api.Header;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.Arrangement;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.command.Outcome;
import io.replistore.core.engine.state.LocalState;
import io.replistore.core.members.MemberTable;
import io.replistore.raft.internal.bootstrap.MessageHeader;
import io.replistore.raft.internal.context.LeaderTracker;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.context.NotLeaderSignal;
import io.replistore.raft.internal.jraft.JRaftNode;
import io.replistore.raft.internal.leader.LeaderRequests;
import io.replistore.raft.internal.membership.ClusterView;
import io.replistore.raft.internal.rpc.LeaderService;
import io.replistore.raft.internal.wire.CheckCodec;
import io.replistore.raft.internal.wire.MemberChangeCodec;
import io.replistore.raft.internal.wire.MemberSettings;
import io.replistore.raft.internal.wire.ReportResponse;
import io.replistore.raft.internal.wire.RpcCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Executes leadership transfers and the requests that peers send to this member, mostly in its role
 * as leader.
 */
final class PeerRequestHandler implements LeaderService.Handlers, ClusterView.Node {
  private final Members members;
  private final LeaderTracker leadership;
  private final LocalState state;
  private final RequestServices requests;
  private final ClusterServices cluster;
  private final MemberNode node;

  /** May block on the Raft node's lock, which the clock and response handlers must not. */
  private final Executor patient;

  PeerRequestHandler(
      MemberContext context,
      LocalState state,
      RequestServices requests,
      ClusterServices cluster,
      MemberNode node) {
    this.members = context.members();
    this.leadership = context.leadership();
    this.state = state;
    this.requests = requests;
    this.cluster = cluster;
    this.node = node;
    this.patient = context.timing().retries()::soon;
  }

  @Override
  public boolean isLeader(MemberId id) {
    return id.equals(leadership.view().leader());
  }

  @Override
  public List<CompletableFuture<Outcome>> propose(List<byte[]> commands, Duration timeout) {
    // These come from a follower, which responds to its callers once it has applied the entry too.
    return requests.proposer().proposeAsLeader(commands, timeout).stream()
        .map(outcome -> outcome.whenComplete((done, error) -> requests.announcer().announceSoon()))
        .toList();
  }

  @Override
  public CompletableFuture<Outcome> keepAlive(LeaseId id, Duration timeout) {
    return requests.leases().respond(RpcCodec.Kind.KEEP_ALIVE, id, timeout);
  }

  @Override
  public CompletableFuture<List<Outcome>> keepAliveAll(List<LeaseId> ids, Duration timeout) {
    return requests.leases().renewAll(ids, timeout);
  }

  @Override
  public CompletableFuture<Outcome> timeToLive(LeaseId id, Duration timeout) {
    return requests.leases().respond(RpcCodec.Kind.TIME_TO_LIVE, id, timeout);
  }

  @Override
  public Role role() {
    return node.role();
  }

  @Override
  public CompletableFuture<Outcome> requestTransfer(MemberId target, Duration timeout) {
    return requests
        .leaderRequests()
        .query(
            new LeaderRequests.Request(
                RpcCodec.Kind.TRANSFER_LEADERSHIP,
                () -> RpcCodec.encodeMember(target),
                left -> transferLeadership(target)),
            timeout);
  }

  @Override
  public CompletableFuture<Outcome> transferLeadership(MemberId target) {
    JRaftNode running = node.get();
    if (running == null || !leadership.view().isLeading()) {
      return CompletableFuture.failedFuture(new NotLeaderSignal());
    }
    if (!members.voters().contains(target)) {
      return CompletableFuture.failedFuture(
          new InvalidConfigException("target", target.name(), "is not a voting member"));
    }
    if (target.equals(members.self())) {
      return CompletableFuture.completedFuture(new Outcome.Done(acknowledgement()));
    }
    if (!running.isResponding(target)) {
      // A leader accepts no writes until a leadership transfer succeeds or is aborted.
      return CompletableFuture.failedFuture(
          new UnavailableException("the target of the leadership transfer is unreachable"));
    }
    return requests
        .transfer()
        .prepare()
        .thenComposeAsync(
            ready ->
                running.transferLeadershipTo(target)
                    ? CompletableFuture.completedFuture(new Outcome.Done(acknowledgement()))
                    : CompletableFuture.failedFuture(
                        new UnavailableException("the leader cannot transfer leadership now")),
            patient);
  }

  @Override
  public CompletableFuture<Outcome> release(long term) {
    requests.transfer().onReleased(term);
    return CompletableFuture.completedFuture(new Outcome.Done(acknowledgement()));
  }

  @Override
  public CompletableFuture<MemberTable> changeMembers(
      MemberChangeCodec.Request request, Duration timeout) {
    return cluster.leader().change(request, timeout);
  }

  @Override
  public ReportResponse report(MemberId requester, @Nullable MessageHeader header) {
    return cluster.reportTo(requester, header);
  }

  @Override
  public CompletableFuture<ClusterHealth> health() {
    return leadership.view().isLeading()
        ? CompletableFuture.completedFuture(cluster.health().local())
        : CompletableFuture.failedFuture(new NotLeaderSignal());
  }

  @Override
  public CompletableFuture<ClusterHealth> relayHealth() {
    return leadership.view().isLeading() ? health() : cluster.health().queryLeader();
  }

  @Override
  public CompletableFuture<Boolean> announce(MemberSettings settings, boolean isForAnybody) {
    return isForAnybody && !leadership.view().isLeading()
        ? cluster.reporter().passOn(settings)
        : cluster.autopilot().onSettings(settings);
  }

  @Override
  public CompletableFuture<Arrangement> arrangement() {
    return leadersArrangement()
        .map(CompletableFuture::completedFuture)
        .orElseGet(() -> CompletableFuture.failedFuture(new NotLeaderSignal()));
  }

  @Override
  public Map<String, String> attributes() {
    return cluster.attributes().own();
  }

  @Override
  public byte[] corruptionCheck(CheckCodec.Message message) {
    return cluster.corruptionCheck().handle(message);
  }

  @Override
  public byte[] revisionAges() {
    return state.ages().export();
  }

  @Override
  public Optional<Arrangement> leadersArrangement() {
    return cluster.autopilot().arrangement();
  }

  private Outcome.Acknowledged acknowledgement() {
    Revision revision = Revision.of(state.store().revision());
    return new Outcome.Acknowledged(
        new Header(members.self(), revision, new Term(leadership.view().term())));
  }
}
