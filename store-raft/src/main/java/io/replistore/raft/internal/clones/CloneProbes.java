package io.replistore.raft.internal.clones;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.members.MemberEntry;
import io.replistore.core.util.Futures;
import io.replistore.raft.internal.bootstrap.PeerState;
import io.replistore.raft.internal.context.LeaderCalls;
import io.replistore.raft.internal.context.MemberAddresses;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.wire.HealthCodec;
import io.replistore.raft.internal.wire.RpcCodec;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Searches for members that run at two addresses. The futures never fail. */
final class CloneProbes {
  /** Enough for the first TLS handshake of a JVM. An old address that drops packets costs this. */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final Members members;
  private final LeaderCalls calls;

  /** A member with two live addresses. */
  record Duplicate(MemberId member, String original, String copy) {}

  CloneProbes(Members members, LeaderCalls calls) {
    this.members = members;
    this.calls = calls;
  }

  /** Looks for this member's original at {@code address}. */
  CompletableFuture<Optional<Duplicate>> originalAt(String address) {
    Duplicate duplicate = new Duplicate(members.self(), address, members.selfAddress());
    return isRunning(members.self(), address).thenApply(runs -> when(runs, duplicate));
  }

  /** Looks where {@code other} expects it, since it may have moved after the copy was made. */
  CompletableFuture<Optional<Duplicate>> originalKnownTo(MemberEntry other, String tried) {
    byte[] request = RpcCodec.encodeMember(members.self());
    return query(
            other.address(), other.id(), RpcCodec.Kind.ADDRESS, request, RpcCodec::decodeAddress)
        .thenCompose(
            known ->
                known
                    .map(entry -> entry.getValue())
                    .filter(address -> !address.equals(tried))
                    .map(this::originalAt)
                    .orElseGet(() -> completedFuture(Optional.empty())));
  }

  /**
   * Looks for an isolated copy of {@code other} at {@code configured}. A response that is not
   * isolated proves nothing, because both addresses may lead to one process.
   */
  CompletableFuture<Optional<Duplicate>> copyAt(MemberEntry other, String configured) {
    Duplicate duplicate = new Duplicate(other.id(), other.address(), configured);
    return isRunning(other.id(), other.address())
        .thenCompose(runs -> runs ? isIsolated(other.id(), configured) : completedFuture(false))
        .thenApply(isCopy -> when(isCopy, duplicate));
  }

  /**
   * Looks for {@code other} at its stored address. It does not count while it also runs at the
   * {@code configured} one: either both lead to one process, or its own check will stop the copy.
   */
  CompletableFuture<Optional<MemberEntry>> stillAtStoredAddress(
      MemberEntry other, Optional<String> configured) {
    return isRunning(other.id(), other.address())
        .thenCompose(
            runs ->
                runs && configured.isPresent()
                    ? isRunning(other.id(), configured.get()).thenApply(both -> !both)
                    : completedFuture(runs))
        .thenApply(hasStayed -> when(hasStayed, other));
  }

  private static <T> Optional<T> when(boolean isFound, T finding) {
    return isFound ? Optional.of(finding) : Optional.empty();
  }

  /** An instance that has failed, has no data or has another cluster ID does not count. */
  private CompletableFuture<Boolean> isRunning(MemberId member, String address) {
    return query(address, member, RpcCodec.Kind.REPORT, prober(), HealthCodec::decodeResponse)
        .thenApply(
            response -> response.filter(one -> PeerState.of(one.report()).isIntact()).isPresent());
  }

  private CompletableFuture<Boolean> isIsolated(MemberId member, String address) {
    return calls
        .probe(address, member, RpcCodec.Kind.REPORT, prober(), TIMEOUT)
        .handle(
            (response, error) ->
                error != null
                    && Futures.cause(error).getCause() instanceof LeaderCalls.IsolatedException);
  }

  private byte[] prober() {
    return RpcCodec.encodeMember(members.isolation().prober());
  }

  private <T> CompletableFuture<Optional<T>> query(
      String address,
      MemberId member,
      RpcCodec.Kind kind,
      byte[] request,
      Function<byte[], T> decoder) {
    if (MemberAddresses.isNowhere(address)) {
      return completedFuture(Optional.empty());
    }
    return calls
        .probe(address, member, kind, request, TIMEOUT)
        .thenApply(
            response ->
                response instanceof RpcCodec.Response.Done done
                    ? Optional.of(decoder.apply(done.payload().bytes()))
                    : Optional.<T>empty())
        .exceptionally(error -> Optional.empty());
  }
}
