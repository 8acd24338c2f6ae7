package io.replistore.client.internal.watch;

import io.replistore.client.internal.route.Position;
import io.replistore.client.internal.transport.Loop;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Brings watchers up to the newest known revision. A server may ignore a progress request or be
 * behind, so it is repeated until they are. Only used on the loop.
 */
final class ProgressRequests {
  /** The attempt from which on watches in the future are suspected of blocking the response. */
  private static final int UNBLOCKING_ATTEMPT = 2;

  private final Loop loop;
  private final Position position;
  private final Supplier<@Nullable WatchStream> stream;
  private final Map<RemoteWatcher, Goal> goals = new HashMap<>();
  private final Backoff backoff = new Backoff(Duration.ofMillis(20), Duration.ofSeconds(1));
  private Ticker.Timer timer = () -> {};
  private boolean isDue;
  private int attempts;

  /** The number of goals when the pause before the next repetition began. */
  private int goalsBeforePause;

  /**
   * What a watcher waits for.
   *
   * @param revision 0 if none was known yet
   * @param isReported whether its listener gets a signal
   */
  private record Goal(long revision, boolean isReported) {}

  ProgressRequests(Loop loop, Position position, Supplier<@Nullable WatchStream> stream) {
    this.loop = loop;
    this.position = position;
    this.stream = stream;
  }

  void add(RemoteWatcher watcher, boolean isReported) {
    Goal earlier = goals.get(watcher);
    if (earlier == null || isReported) {
      goals.put(watcher, new Goal(position.revision(), isReported));
    }
    if (!check(watcher)) {
      backoff.reset();
      sendSoon();
    }
  }

  void remove(RemoteWatcher watcher) {
    goals.remove(watcher);
    attempts = goals.isEmpty() ? 0 : attempts;
  }

  /** Ends the wait of {@code watcher} if it has reached its goal. Returns whether it has none. */
  boolean check(RemoteWatcher watcher) {
    Goal goal = goals.get(watcher);
    long known = position.revision();
    if (goal == null || known == 0) {
      return goal == null;
    }
    if (goal.revision() == 0) {
      goal = new Goal(known, goal.isReported());
      goals.put(watcher, goal);
    }
    long covered = watcher.next() - 1;
    // A watcher that starts in the future waits for the revision before its start.
    if (covered < goal.revision() || covered > known) {
      return false;
    }
    remove(watcher);
    if (goal.isReported()) {
      watcher.reportProgress();
    }
    return true;
  }

  /** Sends one request for all that are added in this turn of the loop. */
  void sendSoon() {
    assert loop.isCurrent();
    if (!isDue && !goals.isEmpty()) {
      isDue = true;
      timer.cancel();
      timer = loop.schedule(Duration.ZERO, this::send);
    }
  }

  private void send() {
    // A gateway responds once per watcher. A repetition would only add to what is still arriving.
    boolean isArriving = !isDue && goals.size() < goalsBeforePause;
    isDue = false;
    List.copyOf(goals.keySet()).forEach(this::check);
    WatchStream open = stream.get();
    long known = position.revision();
    if (open != null
        && !isArriving
        && goals.keySet().stream().anyMatch(one -> open.contains(one) && one.next() <= known)) {
      if (attempts++ >= UNBLOCKING_ATTEMPT) {
        open.startFutureWatchesAt(known);
      }
      open.requestProgress();
    }
    if (!goals.isEmpty()) {
      goalsBeforePause = goals.size();
      timer = loop.schedule(backoff.next(), this::send);
    }
  }
}
