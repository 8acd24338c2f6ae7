package io.replistore.raft.internal;

import io.replistore.core.internal.engine.state.LocalAttributes;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.raft.internal.common.wire.CommitPoint;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Connects each {@link PeerCall} to the component that handles it. */
record PeerRoutes(
    LocalState state,
    RequestServices requests,
    ControlPlane control,
    SpaceGuard space,
    LeaderTransfers transfers,
    LocalAttributes attributes) {
  List<Route<?, ?>> all() {
    return Stream.concat(ownRoutes().stream(), control.routes().stream()).toList();
  }

  private List<Route<?, ?>> ownRoutes() {
    ForwardedWrites writes =
        new ForwardedWrites(requests.proposer()::proposeAsLeader, space::admitForwarded);
    LeaseLeader leases = requests.leases();
    return List.of(
        new Route<>(PeerCall.PROPOSE, writes::propose, this::commitFor),
        new Route<>(PeerCall.PROPOSE_ALL, writes::proposeAll, this::commitFor),
        new Route<>(PeerCall.KEEP_ALIVE, (id, from) -> leases.renewHere(id, from.timeout())),
        new Route<>(PeerCall.KEEP_ALIVE_ALL, (ids, from) -> leases.renewAll(ids, from.timeout())),
        new Route<>(
            PeerCall.TIME_TO_LIVE, (id, from) -> leases.timeToLiveHere(id, true, from.timeout())),
        new Route<>(
            PeerCall.TIME_TO_LIVE_WITHOUT_KEYS,
            (id, from) -> leases.timeToLiveHere(id, false, from.timeout())),
        new Route<>(PeerCall.TRANSFER_LEADERSHIP, (target, from) -> transfers.start(target)),
        Route.immediate(PeerCall.RELEASE, (term, from) -> transfers.release(term)),
        Route.immediate(PeerCall.REPORT, (sender, from) -> control.reportTo(sender, from.header())),
        Route.immediate(PeerCall.SPACE, (report, from) -> space.onReport(report)),
        Route.immediate(PeerCall.ATTRIBUTES, (none, from) -> attributes.all()),
        Route.immediate(PeerCall.REVISION_AGES, (none, from) -> state.ages().export()));
  }

  /** A follower responds to its callers once it has applied their writes too. */
  private @Nullable CommitPoint commitFor(Sender follower) {
    return requests.commitForResponseTo(follower.name());
  }
}
