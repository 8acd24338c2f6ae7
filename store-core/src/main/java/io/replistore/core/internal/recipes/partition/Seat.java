package io.replistore.core.internal.recipes.partition;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.FenceKey;
import io.replistore.core.internal.recipes.session.PendingDeletion;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One member key of a participant, and the partitions that it owns under that key. The view decides
 * what it owns, never a response, so a claim or a release with an unknown outcome needs no special
 * case. Used by one thread at a time, except for {@link #partitions}.
 */
final class Seat {
  /** The partitions in one transaction. */
  private static final int BATCH_MAX = 32;

  private final Ownership.Context context;
  private final PartitionKeys keys;
  private final BoundSession session;
  private final Bytes key;
  private final String name;
  private final Bytes value;
  private final Identity identity;
  private final int batchMax;
  private final NavigableMap<Integer, Ownership> owned = new ConcurrentSkipListMap<>();

  private final Capacity capacity;

  /** Every partition that it has tried to claim. A view that has failed may miss the last ones. */
  private final BitSet attempted = new BitSet();

  private boolean hasJoined;
  private boolean isLeaving;
  private boolean isJoinInDoubt;

  enum Kind {
    JOIN,
    RELEASE,
    LIMIT,
    CLAIM
  }

  record Request(Kind kind, TxnRequest txn) {}

  Seat(Ownership.Context context, BoundSession session, Bytes value, Identity identity) {
    this.context = context;
    this.keys = context.keys();
    this.session = session;
    this.value = value;
    this.identity = identity;
    capacity =
        new Capacity(
            context,
            session.context().ticker(),
            session.registry().blocked().add("the listener of group", keys.name()));
    key = keys.newMemberKey(session.sessionLease(), identity.name());
    name = Objects.requireNonNull(keys.memberIn(key));
    batchMax = Math.clamp(session.context().limits().txnOpsMax() / 3, 1, BATCH_MAX);
  }

  BoundSession session() {
    return session;
  }

  /** Whether it still has to create its member key. */
  boolean isJoining() {
    return !hasJoined && !isLeaving;
  }

  /** Returns whether this call has started the leave. */
  boolean leave() {
    boolean wasLeaving = isLeaving;
    isLeaving = true;
    return !wasLeaving;
  }

  List<HeldPartition> partitions() {
    return owned.values().stream()
        .filter(one -> one.isAssigned() && one.isWanted() && one.isHeld())
        .<HeldPartition>map(one -> one)
        .toList();
  }

  /** Brings the partitions in line with {@code group}, and revokes those above the quota. */
  void follow(GroupState group) {
    boolean isMember = group.joinedAt(name) != null;
    if (hasJoined && !isMember && !isLeaving) {
      isLeaving = true;
      identity.onRemoved(group);
    }
    if (isMember) {
      hasJoined = true;
      identity.onJoined();
    }
    NavigableMap<Integer, Revision> stored = group.ownedBy(name);
    owned.values().stream()
        .filter(Ownership::hasStarted)
        .forEach(one -> capacity.onStarted(one.number()));
    for (Ownership one : List.copyOf(owned.values())) {
      if (!Revision.of(one.token().value()).equals(stored.get(one.number()))) {
        owned.remove(one.number());
        one.lose(LossReason.DELETED);
        noteRejection(one);
      }
    }
    List<Ownership> claimed = new ArrayList<>();
    stored.forEach((partition, token) -> {
      if (!owned.containsKey(partition)) {
        claimed.add(new Ownership(context, session, partition, token));
      }
    });
    claimed.forEach(one -> owned.put(one.number(), one));
    int quota = isMember && !isLeaving ? group.quotaOf(name) : 0;
    owned.values().stream()
        .filter(Ownership::isWanted)
        .skip(quota)
        .toList()
        .forEach(Ownership::revoke);
    claimed.forEach(Ownership::assign);
    capacity.review(count(Ownership::hasStarted), group.evenShare(), group::isFree);
  }

  private void noteRejection(Ownership released) {
    Throwable cause = released.rejection();
    if (cause != null) {
      int working = count(one -> one.rejection() == null && !capacity.hasFailed(one.number()));
      capacity.onFailed(released.number(), cause, working);
    }
  }

  /** Whether the listener works on no partition, even if their release is outstanding. */
  boolean hasEndedAll() {
    return owned.values().stream().allMatch(Ownership::isEnded);
  }

  /** Whether no partition is still starting, which time alone can change. */
  boolean hasStartedAll() {
    return owned.values().stream().allMatch(Ownership::hasStarted);
  }

  private int count(Predicate<Ownership> which) {
    return (int) owned.values().stream().filter(Ownership::isWanted).filter(which).count();
  }

  /** The next step; empty if there is none at this revision. */
  Optional<Request> next(GroupState group) {
    if (isJoining()) {
      return Optional.of(new Request(Kind.JOIN, join(group)));
    }
    Revision joinedAt = group.joinedAt(name);
    List<Op> releases = new ArrayList<>();
    if (isLeaving && joinedAt != null) {
      releases.add(Op.delete(key));
    }
    owned.values().stream()
        .filter(Ownership::isEnded)
        .limit(batchMax)
        .forEach(one -> releases.add(one.release()));
    if (!releases.isEmpty()) {
      return Optional.of(new Request(Kind.RELEASE, new TxnRequest(List.of(), releases, List.of())));
    }
    if (joinedAt == null) {
      return Optional.empty();
    }
    Compare isMember = Compare.createRevision(key).isEqualTo(joinedAt);
    if (group.limitOf(name) != capacity.limit()) {
      return Optional.of(new Request(Kind.LIMIT, TxnRequest.when(isMember).then(putMember())));
    }
    Op[] claims =
        group
            .shareOf(name)
            .filter(partition -> !capacity.isPaused(partition))
            .limit(batchMax)
            .mapToObj(this::claim)
            .toArray(Op[]::new);
    Compare hasNoNewMember =
        Compare.createRevision(keys.members().all()).isLessThan(group.revision().next());
    return claims.length == 0
        ? Optional.empty()
        : Optional.of(
            new Request(Kind.CLAIM, TxnRequest.when(isMember, hasNoNewMember).then(claims)));
  }

  private Op putMember() {
    return Op.put(key, keys.memberValue(capacity.limit(), value), o -> o.lease(session.lease()));
  }

  /** Replaces its predecessors in the same revision, so that no quota changes in between. */
  private TxnRequest join(GroupState group) {
    FenceKey fence = session.fenceKey();
    Op put = putMember();
    Op[] replace =
        Stream.concat(
                Stream.of(put),
                identity.predecessorsIn(group).stream()
                    .limit(batchMax)
                    .map(old -> Op.delete(keys.members().key(old))))
            .toArray(Op[]::new);
    TxnRequest ifSameCount =
        TxnRequest.when(Compare.notExists(keys.all()))
            .then(put)
            .orElse(Op.nested(TxnRequest.when(keys.hasSameCount()).then(replace)));
    return TxnRequest.when(fence.unmoved(fence.revision()), Compare.notExists(key))
        .then(Op.nested(ifSameCount))
        .orElse(fence.check());
  }

  private Op claim(int partition) {
    attempted.set(partition);
    Bytes owner = keys.ownerKey(partition);
    return Op.nested(
        TxnRequest.when(Compare.notExists(owner))
            .then(Op.put(owner, keys.ownerValue(name, value), o -> o.lease(session.lease()))));
  }

  void onResponse(Request request, TxnResult result) {
    if (request.kind() == Kind.JOIN && !result.succeeded()) {
      session.fenceKey().isAt(FenceKey.of(result));
    }
  }

  void onUnknownOutcome(Request request) {
    isJoinInDoubt |= request.kind() == Kind.JOIN;
  }

  boolean hasLeft(GroupState group) {
    return isLeaving && owned.isEmpty() && group.joinedAt(name) == null;
  }

  /**
   * Ends this seat without a hand-over of what it still owns.
   *
   * @param mayHaveKeys whether its keys are not known to be gone
   */
  void close(LossReason reason, boolean mayHaveKeys) {
    capacity.close();
    owned.values().forEach(one -> one.lose(reason));
    // A join that arrived late would create a member that never claims its share.
    if (session.isAlive() && (mayHaveKeys || isJoinInDoubt)) {
      PendingDeletion.undo(session, Op.delete(key));
      if (mayHaveKeys) {
        attempted.stream().forEach(partition -> PendingDeletion.undo(session, unclaim(partition)));
      }
    }
    owned.clear();
  }

  /** Also deletes the member key, so that a claim that arrives later fails. */
  private Op unclaim(int partition) {
    Bytes owner = keys.ownerKey(partition);
    return Op.nested(
        TxnRequest.when(Compare.value(owner).isEqualTo(keys.ownerValue(name, value)))
            .then(Op.delete(key), Op.delete(owner))
            .orElse(Op.delete(key)));
  }
}
