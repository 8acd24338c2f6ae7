package io.replistore.raft.internal.io.jraft.commit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.io.jraft.PeerIds;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.protobuf.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of an {@link EarlyCommit}: holds each promise until the leader has synced its
 * entry, and then remembers the promise for reads until it is committed or declined. Thread-safe.
 *
 * <p><b>Invariant.</b> The read index covers each promise that a follower may have used. A promise
 * is recorded before it is sent, and dropped only on proof: its entry is committed, its follower
 * has declined it, or it has never left this process. Estimates and time only decide whether a
 * promise is made, and omitting one is always safe.
 */
public final class Promises {
  /** The members whose last response to a heartbeat has offered to take promises. */
  private final Set<MemberId> takers = ConcurrentHashMap.newKeySet();

  @GuardedBy("this")
  private final Deque<Promise> unsynced = new ArrayDeque<>();

  /** In the order of the log. Committed ones are removed when the next one is sent. */
  @GuardedBy("this")
  private final Deque<Promise> sent = new ArrayDeque<>();

  /** The last entry of {@link #sent}, for readers that take no lock. */
  private volatile LogId newest = new LogId();

  private volatile @Nullable Followers followers;

  private record Promise(LogId entry, PeerId follower) {}

  /** The leader's connections. No call blocks. */
  public interface Followers {
    /** Whether {@code follower} is likely to acknowledge the leader's log within a round trip. */
    boolean isPrompt(PeerId follower, long committedIndex);

    /** Returns false only if {@code follower} can never receive this promise. */
    boolean promise(PeerId follower, LogId entry);
  }

  Promises() {}

  public void sendTo(Followers connected) {
    followers = connected;
  }

  /** Called with each response to a heartbeat of this leader. */
  public void onHeartbeatResponse(MemberId from, Message response) {
    if (PromiseTag.isOn(response)) {
      takers.add(from);
    } else {
      takers.remove(from);
      PromiseTag.declinedIn(response).ifPresent(declined -> onDeclined(from, declined));
    }
  }

  private void onDeclined(MemberId from, HeldPromise.Declined declined) {
    drop(promise ->
        declined.covers(promise.entry()) && PeerIds.memberAt(promise.follower()).equals(from));
  }

  private synchronized void drop(Predicate<Promise> isUnusable) {
    sent.removeIf(isUnusable);
    newest = sent.isEmpty() ? new LogId() : sent.getLast().entry();
  }

  /** The leader is appending {@code entry}, which the rule lets it promise to {@code voters}. */
  synchronized void onAppend(LogId entry, List<PeerId> voters) {
    voters.forEach(voter -> unsynced.add(new Promise(entry, voter)));
  }

  /** The leader has synced its log up to {@code index}. */
  void onSynced(long index, long committedIndex) {
    Followers connected = followers;
    if (connected != null) {
      for (Promise due : takeDue(index, committedIndex, connected)) {
        if (!connected.promise(due.follower(), due.entry())) {
          drop(due::equals);
        }
      }
    }
  }

  /** Reads must cover a promise before any follower can have it. */
  private synchronized List<Promise> takeDue(
      long syncedIndex, long committedIndex, Followers connected) {
    List<Promise> due = new ArrayList<>();
    while (!unsynced.isEmpty() && unsynced.getFirst().entry().getIndex() <= syncedIndex) {
      Promise promise = unsynced.removeFirst();
      if (takers.contains(PeerIds.memberAt(promise.follower()))
          && connected.isPrompt(promise.follower(), committedIndex)) {
        due.add(promise);
      }
    }
    if (!due.isEmpty()) {
      sent.removeIf(promise -> promise.entry().getIndex() <= committedIndex);
      sent.addAll(due);
      newest = sent.getLast().entry();
    }
    return due;
  }

  /**
   * The next leader may put other entries at these indexes. The promises that were sent still bind
   * a read that this leader is serving.
   */
  public synchronized void onStepDown() {
    unsynced.clear();
  }

  /**
   * The newest index that a follower may have committed by a promise of {@code term}; 0 if none.
   */
  public long newestIndex(long term) {
    LogId entry = newest;
    return entry.getTerm() == term ? entry.getIndex() : 0;
  }

  /** Whether {@code follower} has a promise for {@code entry}. */
  synchronized boolean wasSent(LogId entry, PeerId follower) {
    return sent.contains(new Promise(entry, follower));
  }
}
