package io.replistore.raft.internal.io.jraft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.MemberId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.protobuf.Message;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of an {@link EarlyCommit}: holds each promise until the leader has synced its
 * entry, and remembers the newest one for reads. Thread-safe.
 */
public final class Promises {
  private static final Promise NONE = new Promise(new LogId(), List.of());

  /** The members whose last response to a heartbeat has offered to take promises. */
  private final Set<MemberId> takers = ConcurrentHashMap.newKeySet();

  @GuardedBy("this")
  private final Queue<Promise> unsynced = new ArrayDeque<>();

  private volatile Promise newest = NONE;
  private volatile BiConsumer<PeerId, LogId> sender = (follower, entry) -> {};

  private record Promise(LogId entry, List<PeerId> followers) {}

  Promises() {}

  /** {@code send} must not block. */
  void sendBy(BiConsumer<PeerId, LogId> send) {
    sender = send;
  }

  /** Called with each response to a heartbeat of this leader. */
  public void onHeartbeatResponse(MemberId from, Message response) {
    if (PromiseTag.isOn(response)) {
      takers.add(from);
    } else {
      takers.remove(from);
    }
  }

  /** The leader is appending {@code entry}, which the rule lets it promise to {@code followers}. */
  synchronized void onAppend(LogId entry, List<PeerId> followers) {
    List<PeerId> taking =
        followers.stream().filter(peer -> takers.contains(PeerIds.memberAt(peer))).toList();
    if (!taking.isEmpty()) {
      unsynced.add(new Promise(entry, taking));
    }
  }

  /** The leader has synced its log up to {@code index}. */
  void onSynced(long index) {
    for (Promise due = next(index); due != null; due = next(index)) {
      for (PeerId follower : due.followers()) {
        sender.accept(follower, due.entry());
      }
    }
  }

  /** Reads must cover a promise before any follower can have it. */
  private synchronized @Nullable Promise next(long syncedIndex) {
    Promise first = unsynced.peek();
    if (first == null || first.entry().getIndex() > syncedIndex) {
      return null;
    }
    newest = first;
    return unsynced.remove();
  }

  /** The next leader may put other entries at these indexes. */
  synchronized void onStepDown() {
    unsynced.clear();
  }

  /**
   * The newest index that a follower may have committed by a promise of {@code term}; 0 if none.
   */
  long newestIndex(long term) {
    LogId entry = newest.entry();
    return entry.getTerm() == term ? entry.getIndex() : 0;
  }

  /** Whether the newest promise is for the entry at {@code index}, and went to {@code follower}. */
  boolean isNewest(long index, PeerId follower) {
    Promise promise = newest;
    return promise.entry().getIndex() == index && promise.followers().contains(follower);
  }
}
