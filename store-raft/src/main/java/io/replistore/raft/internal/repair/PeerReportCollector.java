package io.replistore.raft.internal.repair;

import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StoreException;
import io.replistore.raft.internal.bootstrap.PeerIdentities;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.wire.HealthCodec;
import io.replistore.raft.internal.wire.RpcCodec;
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
  private final PeerIdentities others;
  private final AtomicBoolean isChecking = new AtomicBoolean();

  public PeerReportCollector(MemberContext context, PeerIdentities others) {
    this.context = context;
    this.members = context.members();
    this.others = others;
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

    List<CompletableFuture<Optional<ClusterHealth>>> views =
        requested.stream().map(this::leadersView).toList();
    return CompletableFuture.allOf(views.toArray(CompletableFuture<?>[]::new))
        .thenApply(
            done ->
                new PeerReports(
                    others.own(),
                    isLearner(),
                    requested.stream().flatMap(id -> others.header(id).stream()).toList(),
                    views.stream().flatMap(view -> view.join().stream()).findFirst()));
  }

  private boolean isLearner() {
    return members.table().isEmpty()
        ? context.config().neverVotes()
        : !members.voters().contains(members.self());
  }

  private CompletableFuture<Optional<ClusterHealth>> leadersView(MemberId id) {
    // The report brings the header up to date, even if the cluster IDs differ.
    return call(id, RpcCodec.Kind.REPORT, RpcCodec.encodeMember(members.self()))
        .thenCompose(report -> call(id, RpcCodec.Kind.HEALTH, HealthCodec.relayRequest()))
        .thenApply(
            response ->
                response instanceof RpcCodec.Response.Done done
                    ? Optional.of(HealthCodec.decodeHealth(done.payload().bytes()))
                    : Optional.<ClusterHealth>empty())
        .exceptionally(error -> Optional.empty());
  }

  private CompletableFuture<RpcCodec.Response> call(
      MemberId id, RpcCodec.Kind kind, byte[] request) {
    try {
      return context.calls().call(id, kind, request, TIMEOUT);
    } catch (IllegalArgumentException removedMeanwhile) {
      return CompletableFuture.failedFuture(removedMeanwhile);
    }
  }

  /**
   * Fails a learner whose cluster was restored or recovered, so that it starts over. To be called
   * periodically while the member is not serving.
   */
  public void checkSuperseded(Consumer<StoreException> fail) {
    if (isLearner() && !members.table().isEmpty() && isChecking.compareAndSet(false, true)) {
      CompletableFuture<?> unused =
          collectReports()
              .thenAccept(
                  peerReports -> {
                    isChecking.set(false);
                    if (peerReports.isSuperseded()) {
                      fail.accept(
                          new CorruptionException(
                              "this learner's data is obsolete: its cluster was restored or recovered"));
                    }
                  });
    }
  }
}
