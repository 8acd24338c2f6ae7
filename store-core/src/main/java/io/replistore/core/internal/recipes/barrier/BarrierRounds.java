package io.replistore.core.internal.recipes.barrier;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.SessionLostException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.TooManyParticipantsException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.runtime.ConflictRetry;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RequestTimeouts;
import io.replistore.core.internal.recipes.runtime.Txns;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.FenceKey;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.core.internal.recipes.session.RecipeName;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The transactions of a double barrier.
 *
 * <pre>
 *   .../ready exists during a round: no further participant can enter
 *   .../waiting/LEASE-NUMBER   one for each participant, on the lease of its session
 * </pre>
 *
 * <p>The last participant to enter puts {@code ready}. The last one to leave deletes it together
 * with its own key. If the last one dies instead of leaving, only its own key is deleted. A
 * participant that waited for it then deletes {@code ready}; if there is none, the next one to
 * enter does.
 */
final class BarrierRounds {
  private final RecipeStore store;
  private final RecipeKeys keys;
  private final RecipeKeys places;
  private final KeyRange waiting;
  private final Bytes ready;
  private final int participants;
  private final int comparesMax;

  /**
   * A participant that has entered.
   *
   * @param since the revision that created its key
   * @param isLast whether it completed the set of participants
   */
  record Member(BoundSession session, Bytes key, Revision since, boolean isLast) {
    private Compare keyExists() {
      return Compare.createRevision(key).isEqualTo(since);
    }
  }

  /**
   * The state of a round.
   *
   * @param begun the revision at which it began; empty if it has not
   * @param seen the revision at which this was read
   */
  record Progress(Optional<Revision> begun, Revision seen) {}

  /** The result of leaving. */
  enum Departure {
    /** All others had left before, so the round is over. */
    LAST,
    /** There are others who have not left yet. */
    BEFORE_OTHERS,
    /** The participant was not counted any more. */
    GONE_BEFORE
  }

  /**
   * The participants that have not left a round yet.
   *
   * @param count their number
   * @param seen the revision at which this was read
   */
  record Others(long count, Revision seen) {}

  /**
   * The rounds of the barrier {@code name}.
   *
   * @param comparesMax the maximum number of compares per transaction
   */
  BarrierRounds(RecipeStore store, String name, int participants, int comparesMax) {
    this.comparesMax = comparesMax;
    this.store = store;
    this.keys = RecipeKind.DOUBLE_BARRIER.keys(name);
    this.places = keys.inner("waiting");
    this.waiting = places.all();
    this.ready = keys.key("ready");
    this.participants = participants;
  }

  KeyRange all() {
    return keys.all();
  }

  KeyRange waiting() {
    return waiting;
  }

  Bytes ready() {
    return ready;
  }

  Bytes newKey(BoundSession session) {
    return places.uniqueTicket(session.sessionLease());
  }

  /**
   * Adds a participant, if no round is in progress. The last one has to {@link #beginIfLast begin}
   * it.
   *
   * <p>The request depends on the gate of the session (see {@link FenceKey}). So if the outcome is
   * unknown, the key can be removed for certain.
   *
   * @throws TooManyParticipantsException if a round is in progress, or there are already enough
   * @throws SessionLostException if the session has ended
   */
  Member join(BoundSession session, Bytes key, Deadline deadline) {
    ConflictRetry retry = new ConflictRetry(this::recipe);
    Revision known = session.fenceKey().revision();
    TxnResult joined = putUnlessReady(session, known, key, deadline);
    while (!joined.succeeded()) {
      Revision gate = FenceKey.of(joined);
      if (gate.equals(known)) {
        deleteReadyOf(joined, deadline);
      }
      session.fenceKey().isAt(gate);
      retry.failed();
      known = gate;
      joined = putUnlessReady(session, known, key, deadline);
    }
    long present = joined.range(1).count();
    if (present > participants) {
      throw new TooManyParticipantsException(recipe(), participants);
    }
    return new Member(session, key, joined.revision(), present == participants);
  }

  private TxnResult putUnlessReady(
      BoundSession session, Revision gate, Bytes key, Deadline deadline) {
    try {
      return store
          .txn()
          .when(session.fenceKey().unmoved(gate), Compare.notExists(ready))
          .then(Op.put(key, Bytes.empty(), o -> o.lease(session.lease())))
          .then(Op.range(waiting, RangeOptions::countOnly))
          .orElse(session.fenceKey().check())
          .orElse(Op.range(waiting, RangeOptions::countOnly), Op.get(ready))
          .commit(until(deadline));
    } catch (LeaseNotFoundException e) {
      throw session.leaseNotFound();
    }
  }

  /** Ends a round whose participants have all died. */
  private void deleteReadyOf(TxnResult rejected, Deadline deadline) {
    KeyValue left = rejected.range(2).first();
    if (rejected.range(1).count() > 0 || left == null) {
      throw new TooManyParticipantsException(recipe(), participants);
    }
    Txns.commit(store, endIfEmpty(left.createRevision()), RequestTimeouts.until(deadline, store));
  }

  /** Ends the round that began at {@code begun} if none of its participants is left. */
  TxnRequest endIfEmpty(Revision begun) {
    return TxnRequest.when(
            Compare.notExists(waiting), Compare.createRevision(ready).isEqualTo(begun))
        .then(Op.delete(ready));
  }

  /**
   * Begins the round if {@code member} arrived last, unless another participant has just given up,
   * in which case it waits with the rest for a replacement. If there are more participants than a
   * transaction has compares, the others are assumed to be still present.
   */
  void beginIfLast(Member member, Deadline deadline) {
    if (!member.isLast()) {
      return;
    }
    List<KeyValue> present = presentAt(member.since(), deadline);
    if (present.size() < participants) {
      return;
    }
    Compare[] all =
        present.size() > comparesMax
            ? new Compare[] {member.keyExists()}
            : present.stream()
                .map(one -> Compare.createRevision(one.key()).isEqualTo(one.createRevision()))
                .toArray(Compare[]::new);
    TxnResult begun =
        store
            .txn()
            .when(all)
            .then(Op.put(ready, Bytes.empty()))
            .orElse(Op.get(member.key()))
            .commit(until(deadline));
    if (!begun.succeeded() && begun.range(0).first() == null) {
      throw lostBefore(member.session());
    }
  }

  /** The participants that existed at {@code revision} and still do. */
  private List<KeyValue> presentAt(Revision revision, Deadline deadline) {
    return store
        .kv()
        .range(
            waiting,
            o ->
                o.keysOnly()
                    .maxCreateRevision(revision)
                    .timeout(BlockingWaits.requestTimeout(deadline, store)))
        .keyValues();
  }

  /** The exception for a participant whose key was gone before the round began. */
  private static StoreException lostBefore(BoundSession session) {
    return BoundSession.failure(session.lossReason().orElse(LossReason.DELETED));
  }

  /** The state of the round of {@code member}. Throws if the member's key no longer exists. */
  Progress progress(Member member, Deadline deadline) {
    TxnResult now =
        store.txn().when(member.keyExists()).then(Op.get(ready)).commit(until(deadline));
    if (!now.succeeded()) {
      throw lostBefore(member.session());
    }
    Optional<KeyValue> begun = Optional.ofNullable(now.range(0).first());
    return new Progress(begun.map(KeyValue::createRevision), now.revision());
  }

  /**
   * Removes {@code member}, unless the round has begun; then returns the revision of its beginning.
   */
  Optional<Revision> retreat(Member member, Deadline deadline) {
    TxnResult gone =
        store
            .txn()
            .when(Compare.notExists(ready))
            .then(Op.delete(member.key()))
            .commit(until(deadline));
    return gone.succeeded() ? Optional.empty() : progress(member, deadline).begun();
  }

  /** Removes {@code member}, and ends the round if it was the last one. */
  Departure leave(Member member, Deadline deadline) {
    Bytes key = member.key();
    TxnResult left =
        store
            .txn()
            .when(member.keyExists(), Compare.notExists(below(key)), Compare.notExists(above(key)))
            .then(Op.delete(key), Op.delete(ready))
            .orElse(Op.nested(TxnRequest.when(member.keyExists()).then(Op.delete(key))))
            .commit(until(deadline));
    if (left.succeeded()) {
      return Departure.LAST;
    }
    boolean wasThere = ((TxnResult) left.results().getFirst()).succeeded();
    return wasThere ? Departure.BEFORE_OTHERS : Departure.GONE_BEFORE;
  }

  private KeyRange below(Bytes key) {
    return KeyRange.closedOpen(waiting.start(), key);
  }

  private KeyRange above(Bytes key) {
    return KeyRange.closedOpen(key.concat(Bytes.of((byte) 0)), keys.key("waiting0"));
  }

  /**
   * Counts the participants still in the round that began at {@code begun}. While there are any,
   * the next round cannot be entered.
   */
  Others others(Revision begun, Deadline deadline) {
    TxnResult now =
        store
            .txn()
            .when(Compare.createRevision(ready).isEqualTo(begun))
            .then(Op.range(waiting, RangeOptions::countOnly))
            .commit(until(deadline));
    return new Others(now.succeeded() ? now.range(0).count() : 0, now.revision());
  }

  private UnaryOperator<TxnOptions> until(Deadline deadline) {
    return o -> o.timeout(BlockingWaits.requestTimeout(deadline, store));
  }

  String recipe() {
    return RecipeName.of(keys.directory());
  }
}
