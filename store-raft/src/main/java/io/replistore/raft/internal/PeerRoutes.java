package io.replistore.raft.internal;

import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.engine.state.LocalAttributes;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.members.ClusterVersion.Feature;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.wire.CommitPoint;
import io.replistore.raft.internal.common.wire.MemberSettings;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.control.ControlPlane;
import io.replistore.raft.internal.control.membership.change.LeaderTransfers;
import io.replistore.raft.internal.data.RequestServices;
import io.replistore.raft.internal.data.leader.LeaseLeader;
import io.replistore.raft.internal.data.space.SpaceGuard;
import io.replistore.raft.internal.io.rpc.ForwardedWrites;
import io.replistore.raft.internal.io.rpc.PeerService.Route;
import io.replistore.raft.internal.io.rpc.PeerService.Sender;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Connects each {@link PeerCall} to the component that handles it. */
record PeerRoutes(
    MemberContext context,
    LocalState state,
    RequestServices requests,
    ControlPlane control,
    SpaceGuard space,
    LeaderTransfers transfers,
    LocalAttributes attributes) {
  List<Route<?, ?>> all() {
    ForwardedWrites writes =
        new ForwardedWrites(requests.proposer()::proposeAsLeader, space::admitForwarded);
    LeaseLeader leases = requests.leases();
    return List.of(
        new Route<>(PeerCall.PROPOSE, writes::propose, this::commitFor),
        new Route<>(PeerCall.PROPOSE_ALL, writes::proposeAll, this::commitFor),
        new Route<>(PeerCall.KEEP_ALIVE, (id, from) -> leases.renewHere(id, from.timeout())),
        new Route<>(PeerCall.KEEP_ALIVE_ALL, (ids, from) -> leases.renewAll(ids, from.timeout())),
        new Route<>(PeerCall.TIME_TO_LIVE, (id, from) -> leases.timeToLiveHere(id, from.timeout())),
        new Route<>(PeerCall.TRANSFER_LEADERSHIP, (target, from) -> transfers.start(target)),
        Route.immediate(PeerCall.RELEASE, (term, from) -> transfers.release(term)),
        new Route<>(
            PeerCall.CHANGE_MEMBERS,
            (request, from) -> control.leader().change(request, from.timeout())),
        Route.immediate(PeerCall.REPORT, (sender, from) -> control.reportTo(sender, from.header())),
        new Route<>(
            PeerCall.HEALTH,
            (none, from) -> isLeading() ? control.health().within(from.timeout()) : notLeader()),
        new Route<>(
            PeerCall.RELAYED_HEALTH,
            (none, from) -> isLeading() ? localHealth() : control.health().queryLeader()),
        new Route<>(PeerCall.ANNOUNCE, this::announce),
        new Route<>(
            PeerCall.AUTOPILOT_STATUS,
            (none, from) ->
                control
                    .controller()
                    .autopilotStatus()
                    .map(CompletableFuture::completedFuture)
                    .orElseGet(PeerRoutes::notLeader)),
        Route.immediate(PeerCall.UPGRADE_PROGRESS, (none, from) -> control.upgrade().progress()),
        new Route<>(
            PeerCall.FINALIZE_UPGRADE,
            (none, from) -> control.finalizer().finalizeHere(from.timeout())),
        Route.immediate(PeerCall.SPACE, (report, from) -> space.onReport(report)),
        Route.immediate(PeerCall.ATTRIBUTES, (none, from) -> attributes.all()),
        Route.immediate(PeerCall.REVISION_AGES, (none, from) -> state.ages().export()),
        Route.immediate(
            PeerCall.CORRUPTION_CHECK,
            (message, from) -> control.corruptionCheck().handle(message)),
        Route.immediate(PeerCall.MOVED, (moved, from) -> onMoved(moved.getKey(), moved.getValue())),
        Route.immediate(PeerCall.ADDRESS, (id, from) -> addressOf(id)));
  }

  /** A follower responds to its callers once it has applied their writes too. */
  private @Nullable CommitPoint commitFor(Sender follower) {
    if (follower.supports(Feature.COMMIT_IN_RESPONSES)) {
      return requests.commitForResponseTo(follower.name());
    }
    requests.announceCommit();
    return null;
  }

  private boolean isLeading() {
    return context.leadership().view().isLeading();
  }

  private CompletableFuture<ClusterHealth> localHealth() {
    return CompletableFuture.completedFuture(control.health().local());
  }

  private static <T> CompletableFuture<T> notLeader() {
    return CompletableFuture.failedFuture(new NotLeaderSignal());
  }

  private CompletableFuture<Boolean> announce(MemberSettings settings, Sender from) {
    MessageHeader sender = from.header();
    if (settings.member().equals(context.members().self())
        && !settings.address().equals(context.members().selfAddress())
        && sender != null
        && !sender.hasEntries()) {
      control.names().onNamesake(settings.address());
      return notLeader();
    }
    boolean isForAnyMember = !from.target().equals(context.members().self());
    return isForAnyMember && !isLeading()
        ? control.reporter().forward(settings)
        : control.controller().onSettings(settings);
  }

  private PeerCall.Empty onMoved(MemberId id, String address) {
    Members members = context.members();
    if (id.equals(context.leadership().view().leader())) {
      members.trustLeader(id);
    }
    if (members.mayContain(id) && !id.equals(members.self())) {
      members.addresses().onAnnounced(id, address);
    }
    return PeerCall.Empty.VALUE;
  }

  private Map.Entry<MemberId, String> addressOf(MemberId id) {
    return context
        .members()
        .table()
        .get(id)
        .map(member -> Map.entry(id, member.address()))
        .orElseThrow(() -> new UnavailableException("there is no member " + id));
  }
}
