package io.replistore.raft.internal.control.clones;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.raft.internal.common.context.MemberAddresses;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.PeerCalls;
import io.replistore.raft.internal.common.peers.Presence;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.PeerCall;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Searches for members that run at two addresses. The futures never fail. */
record CloneSearch(Members members, PeerCalls calls, Prober prober) {
  /** A member with two live addresses. */
  record Duplicate(MemberId member, String original, String copy) {}

  /** Looks for this member's original at {@code address}. */
  CompletableFuture<Optional<Duplicate>> originalAt(String address) {
    Duplicate duplicate = new Duplicate(members.self(), address, members.selfAddress());
    return isRunning(members.self(), address).thenApply(runs -> when(runs, duplicate));
  }

  /** Looks where {@code other} expects it, since it may have moved after the copy was made. */
  CompletableFuture<Optional<Duplicate>> originalKnownTo(MemberEntry other, String tried) {
    if (MemberAddresses.isNowhere(other.address())) {
      return completedFuture(Optional.empty());
    }
    return originalKnownTo(new PeerCalls.Target(other.id(), other.address(), true), tried);
  }

  CompletableFuture<Optional<Duplicate>> originalKnownTo(PeerCalls.Target other, String tried) {
    return calls
        .call(other, PeerCall.ADDRESS, members.self(), Prober.FIRST_CONTACT_TIMEOUT)
        .handle((known, error) -> error == null ? known.getValue() : tried)
        .thenCompose(address ->
            address.equals(tried) ? completedFuture(Optional.empty()) : originalAt(address));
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
        .thenCompose(runs ->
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
    return MemberAddresses.isNowhere(address)
        ? completedFuture(false)
        : prober.lookForClone(member, address).thenApply(Presence.INTACT::equals);
  }

  private CompletableFuture<Boolean> isIsolated(MemberId member, String address) {
    return prober.lookForClone(member, address).thenApply(Presence.ISOLATED::equals);
  }
}
