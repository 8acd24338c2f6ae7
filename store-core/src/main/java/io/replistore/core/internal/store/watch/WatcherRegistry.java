package io.replistore.core.internal.store.watch;

import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchSignal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * All watchers, synced or not. Changes the state of a watcher after a commit, after a jump of the
 * history, or when the watcher has caught up. Guarded by the hub's lock, except for methods marked
 * "Any thread".
 */
final class WatcherRegistry {
  /**
   * All watchers whose last call has not returned yet. Any thread removes them, so the set has a
   * lock of its own, which is held for a moment only.
   */
  private final Set<HubWatcher> watchers = Collections.synchronizedSet(new LinkedHashSet<>());

  // Watchers that are not ending are also in one of these: synced watchers in the index, parked
  // watchers in "parked".
  private final WatcherIndex index = new WatcherIndex();
  private final ParkedWatchers parked = new ParkedWatchers();
  private final RecentEvents recent;
  private final FanOut fanOut;

  /** The watchers that get a progress signal once the head has moved. */
  private final Set<HubWatcher> toQuery = new LinkedHashSet<>();

  /** Whether the history is being reopened or replaced, so that new watchers are held too. */
  private boolean isHolding;

  /** 0 unless watchers are held. */
  private long newestBeforeHold;

  private int liveCount;
  private int previousCount;

  // Written with the hub's lock held.
  private volatile boolean wantsEvents;
  private volatile boolean wantsPrevious;
  private volatile long head;

  /** The newest revision that is being offered in parts, or was. Guarded by the hub's lock. */
  private long offered;

  /** A registry whose watchers may queue {@code waitingBytesMax} of events in total. */
  WatcherRegistry(long head, long waitingBytesMax) {
    this.head = head;
    this.recent = new RecentEvents(waitingBytesMax);
    this.fanOut = new FanOut(index, recent);
  }

  /** Whether there is a watcher that is not ending. Any thread. */
  boolean wantsEvents() {
    return wantsEvents;
  }

  /** Whether such a watcher wants previous entries. Any thread. */
  boolean wantsPrevious() {
    return wantsPrevious;
  }

  /** The newest revision that synced watchers have been offered. Any thread. */
  long head() {
    return head;
  }

  /**
   * The newest revision that synced watchers have been offered, possibly only in part. Any other
   * watcher must read that revision from the history.
   */
  long newest() {
    return Math.max(head, offered);
  }

  /** The start of a watcher that names none. The start excludes what a reopened member replays. */
  long startAfter(long current) {
    return Math.max(current, newestBeforeHold) + 1;
  }

  /** How many watchers there are, including ending watchers. Any thread. */
  int size() {
    return watchers.size();
  }

  /** How many revisions each watcher that is behind still has to read. Any thread. */
  LongStream revisionsBehind() {
    return List.copyOf(watchers).stream()
        .mapToLong(HubWatcher::revisionsBehind)
        .filter(revisions -> revisions > 0);
  }

  /**
   * Adds {@code watcher} in the sync state that its start requires when {@code current} is the
   * newest revision.
   */
  void add(HubWatcher watcher, long current) {
    watchers.add(watcher);
    count(watcher, 1);
    if (isHolding) {
      watcher.hold(head);
    } else if (watcher.next() > current + 1) {
      parked.add(watcher, watcher.next());
    } else if (watcher.next() > current) {
      sync(watcher);
    } else {
      watcher.fallBehind(watcher.next());
    }
  }

  /** Offers a commit to the synced watchers, and moves the head to the commit's revision. */
  void onCommit(long revision, List<Event> events) {
    if (revision <= head) {
      return;
    }
    if (index.isEmpty()) {
      moveHead(revision);
    } else if (covers(events, revision)) {
      boolean lacksPrevious = wantsPrevious && FanOut.lacksPrevious(events);
      fanOut.deliver(events, revision, lacksPrevious).forEach(index::remove);
      moveHead(revision);
      dropOldEvents(revision);
    } else {
      jump(revision);
    }
  }

  /**
   * Begins to offer a commit in parts. Until the head has come to {@code revision}, no watcher
   * becomes synced that lacks a part. Returns whether there are synced watchers.
   */
  boolean beginParts(long revision) {
    offered = revision;
    return !index.isEmpty();
  }

  /**
   * Offers a part of a commit that is too large to be in memory. A watcher of one key gets its
   * event, because a revision changes a key at most once. A watcher of a range has to read the
   * commit from the history, because all events of a revision go together.
   */
  void offerPart(List<Event> part) {
    Set<WatcherGroup> ranges = new LinkedHashSet<>();
    for (Event event : part) {
      fanOut.deliverToWatchersOfKey(event).forEach(index::remove);
      index.forEachRange(event.key(), ranges::add);
    }
    for (WatcherGroup group : ranges) {
      List.copyOf(group.watchers()).forEach(watcher -> markUnsynced(watcher, offered));
    }
    dropOldEvents(offered);
  }

  /**
   * Makes watchers whose queued events are too old reread them from the history later. A stalled
   * client therefore cannot exhaust the heap, regardless of its number of watches.
   */
  private void dropOldEvents(long revision) {
    long old = recent.endCommit(revision);
    if (old > 0) {
      for (HubWatcher watcher : List.copyOf(watchers)) {
        if (watcher.dropEvents(old)) {
          index.remove(watcher);
        }
      }
    }
  }

  void endParts() {
    moveHead(offered);
  }

  /**
   * Whether {@code events} contains every revision from the head to {@code revision}. Each revision
   * has at least one event.
   */
  private boolean covers(List<Event> events, long revision) {
    long covered = head;
    for (Event event : events) {
      long at = event.revision().value();
      if (at > covered + 1) {
        return false;
      }
      covered = Math.max(covered, at);
    }
    return covered >= revision;
  }

  /**
   * Moves the head to {@code revision}, and makes synced watchers read the events in between from
   * the history.
   */
  void jump(long revision) {
    if (revision <= head) {
      return;
    }
    for (HubWatcher watcher : List.copyOf(watchers)) {
      if (watcher.isSynced()) {
        markUnsynced(watcher, revision);
      }
    }
    moveHead(revision);
  }

  private void markUnsynced(HubWatcher watcher, long revision) {
    long from = Math.max(watcher.next(), head + 1);
    if (from <= revision) {
      index.remove(watcher);
      watcher.fallBehind(from);
    }
  }

  /**
   * Moves the head. Must be called after all offers, because a reader of the head assumes that all
   * synced watchers have their events up to the head.
   */
  void moveHead(long revision) {
    head = revision;
    if (parked.isEmpty() && toQuery.isEmpty()) {
      return;
    }
    for (HubWatcher watcher : parked.takeStartingBy(revision + 1)) {
      if (watcher.next() > revision) {
        sync(watcher);
      } else {
        watcher.fallBehind(watcher.next());
      }
    }
    toQuery.forEach(HubWatcher::notifyProgress);
    toQuery.clear();
  }

  /**
   * If {@code readable} is above the head, defers the progress request of {@code watcher} to the
   * next commit, which delivers that revision. Returns false if the request can be served now.
   */
  boolean queryWithNextCommit(HubWatcher watcher, long readable) {
    if (readable <= head) {
      return false;
    }
    toQuery.add(watcher);
    return true;
  }

  /** Makes {@code watcher} synced, provided that the watcher has read all events up to the head. */
  void syncIfCaughtUp(HubWatcher watcher) {
    if (watcher.next() > newest() && !watcher.isEnding() && !watcher.isHeld()) {
      sync(watcher);
    }
  }

  private void sync(HubWatcher watcher) {
    index.add(watcher);
    watcher.becomeSynced(head);
  }

  /** Ends each watcher that is not ending yet with a signal from {@code last}. */
  void endAll(Supplier<? extends WatchSignal> last) {
    List.copyOf(watchers).forEach(watcher -> end(watcher, last.get()));
  }

  /** Cuts all watchers off from commits and from the history. */
  void holdAll() {
    isHolding = true;
    newestBeforeHold = Math.max(newestBeforeHold, newest());
    for (HubWatcher watcher : List.copyOf(watchers)) {
      if (!watcher.isEnding()) {
        index.remove(watcher);
        parked.remove(watcher, watcher.next());
        watcher.hold(head);
      }
    }
  }

  /** Ends the held watchers that match, as if the revision that they need were compacted. */
  void endHeld(Predicate<HubWatcher> matches) {
    for (HubWatcher watcher : List.copyOf(watchers)) {
      if (watcher.isHeld() && matches.test(watcher)) {
        Revision needed = Revision.of(watcher.next());
        // Clients resume at the compact revision, and the new history may be shorter.
        Revision resumable = Revision.of(Math.min(needed.value(), head + 1));
        end(watcher, new WatchSignal.Compacted(needed, resumable));
      }
    }
  }

  /**
   * Serves new watchers again. Held watchers continue if {@code isSameHistory}, and otherwise end.
   */
  void release(boolean isSameHistory) {
    isHolding = false;
    newestBeforeHold = 0;
    if (!isSameHistory) {
      endHeld(watcher -> true);
      return;
    }
    for (HubWatcher watcher : List.copyOf(watchers)) {
      if (!watcher.isHeld() || watcher.isEnding()) {
        continue;
      }
      if (watcher.next() > newest() + 1) {
        watcher.park();
        parked.add(watcher, watcher.next());
      } else {
        // Not synced directly, because its turn may still be reading a page.
        watcher.catchUp();
      }
    }
  }

  /** Holds all watchers and moves the head back to {@code revision}. */
  void rewind(long revision) {
    holdAll();
    recent.clear();
    head = revision;
    offered = revision;
  }

  /**
   * Makes {@code last} the last signal of {@code watcher}, unless the watcher is already ending.
   */
  void end(HubWatcher watcher, WatchSignal last) {
    if (watcher.beginEnd(last)) {
      index.remove(watcher);
      parked.remove(watcher, watcher.next());
      count(watcher, -1);
    }
  }

  private void count(HubWatcher watcher, int change) {
    liveCount += change;
    previousCount += watcher.filter().previous() ? change : 0;
    wantsEvents = liveCount > 0;
    wantsPrevious = previousCount > 0;
  }

  /** Removes {@code watcher} after its last call has returned. Any thread. */
  void remove(HubWatcher watcher) {
    synchronized (watchers) { // An ended watcher must never be seen in the count.
      watcher.markEnded();
      watchers.remove(watcher);
    }
  }

  /**
   * The watchers that start at a future revision, ordered by that revision. Until then, commits
   * have no cost for them. Guarded by the hub's lock.
   */
  private static final class ParkedWatchers {
    private final TreeMap<Long, Set<HubWatcher>> byStart = new TreeMap<>();

    boolean isEmpty() {
      return byStart.isEmpty();
    }

    void add(HubWatcher watcher, long start) {
      byStart.computeIfAbsent(start, key -> new LinkedHashSet<>()).add(watcher);
    }

    /** Removes {@code watcher}; does nothing if the watcher is not parked. */
    void remove(HubWatcher watcher, long start) {
      Set<HubWatcher> same = byStart.get(start);
      if (same != null && same.remove(watcher) && same.isEmpty()) {
        byStart.remove(start);
      }
    }

    /** Removes and returns the watchers that start at or before {@code revision}. */
    List<HubWatcher> takeStartingBy(long revision) {
      if (byStart.isEmpty() || byStart.firstKey() > revision) {
        return List.of();
      }
      List<HubWatcher> taken = new ArrayList<>();
      var due = byStart.headMap(revision, true);
      due.values().forEach(taken::addAll);
      due.clear();
      return List.copyOf(taken);
    }
  }
}
