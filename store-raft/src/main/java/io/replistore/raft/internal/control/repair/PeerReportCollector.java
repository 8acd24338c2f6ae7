package io.replistore.raft.internal.control.repair;

import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.PeerCalls;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.PeerCall;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Collects a {@link PeerReports}. Needs neither a Raft node nor the member table. */
public final class PeerReportCollector {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final MemberContext context;
  private final Members members;
  private final Prober prober;
  private final AtomicBoolean isChecking = new AtomicBoolean();

  public PeerReportCollector(MemberContext context, Prober prober) {
    this.context = context;
    this.members = context.members();
    this.prober = prober;
  }

  private List<MemberId> peers() {
    return Stream.concat(members.voters().stream(), members.callers().stream())
        .filter(id -> !id.equals(members.self()))
        .distinct()
        .toList();
  }

  /** Asks all other voters. Never fails. */
  public CompletableFuture<PeerReports> collectReports() {
    List<MemberId> requested = peers();
    // Only its cluster ID keeps it from following another cluster with the same name.
    if (members.table().isEmpty() && prober.known().own().clusterId().isCertain()) {
      members.addresses().discovered().forEach(this::findLeader);
    }
    List<CompletableFuture<Optional<ClusterHealth>>> views =
        requested.stream().map(this::leadersView).toList();
    return CompletableFuture.allOf(views.toArray(CompletableFuture<?>[]::new))
        .thenApply(done ->
            new PeerReports(
                prober.known().own(),
                isLearner(),
                requested.stream().flatMap(id -> prober.known().get(id).header().stream()).toList(),
                views.stream().flatMap(view -> view.join().stream()).findFirst()));
  }

  /**
   * Finds a member to ask in the next round. A member without a table may know no current name, and
   * no leader polls it once the autopilot has forgotten it.
   */
  private void findLeader(String address) {
    PeerCalls.Target anyMember = PeerCalls.Target.at(members.self(), address);
    var _ =
        context
            .calls()
            .call(anyMember, PeerCall.RELAYED_HEALTH, PeerCall.Empty.VALUE, TIMEOUT)
            .thenAccept(health -> health.leader().ifPresent(members::onCalledBy));
  }

  private boolean isLearner() {
    return members.table().isEmpty()
        ? context.config().neverVotes()
        : !members.voters().contains(members.self());
  }

  private CompletableFuture<Optional<ClusterHealth>> leadersView(MemberId id) {
    // The report brings the header up to date, even if the cluster IDs differ.
    return prober
        .poll(id, TIMEOUT)
        .thenCompose(report ->
            report.isEmpty()
                ? CompletableFuture.completedFuture(Optional.<ClusterHealth>empty())
                : context
                    .calls()
                    .call(id, PeerCall.RELAYED_HEALTH, PeerCall.Empty.VALUE, TIMEOUT)
                    .thenApply(Optional::of))
        .exceptionally(error -> Optional.empty());
  }

  /**
   * Reports a learner whose cluster was restored or recovered, so that it starts over. To be called
   * periodically while the member is not serving.
   */
  public void checkSuperseded(Consumer<MemberRemovedException> onObsolete) {
    if (isLearner() && !members.table().isEmpty() && isChecking.compareAndSet(false, true)) {
      var _ =
          collectReports()
              .thenAccept(peerReports -> {
                isChecking.set(false);
                if (peerReports.isSuperseded()) {
                  onObsolete.accept(
                      new MemberRemovedException(
                          members.self(),
                          "this learner's data is obsolete: its cluster was restored or recovered. Move its data directory aside, and restart it with an empty one"));
                }
              });
    }
  }
}
