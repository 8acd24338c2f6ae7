package io.replistore.client.internal.route;

import io.replistore.client.internal.transport.Connection;
import io.replistore.client.internal.transport.Loop;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Tries new connections to an address whose connection does not serve, because a load balancer may
 * route them to another member. Attempts overlap, so that one which reaches a silent member delays
 * no other. Only used on the loop.
 */
final class Redialer {
  /** The endpoint that needs a better connection. */
  interface Owner {
    boolean isWanted();

    /**
     * False while the old connection still serves: overlapping handshakes would only slow each
     * other.
     */
    boolean isUrgent();

    CompletableFuture<Connection> connect();

    CompletableFuture<Boolean> serves(Connection candidate);

    void adopt(Connection candidate);
  }

  /**
   * The first attempts may all fall into an election, and each later one may reach a sick member.
   * This many attempts are therefore at most {@link #PROMPT_DELAY_MAX} apart.
   */
  private static final int PROMPT_DIALS = 12;

  private static final Duration PROMPT_DELAY_MAX = Duration.ofSeconds(1);

  private final Loop loop;
  private final Owner owner;
  private final Backoff backoff = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(8));
  private final Set<Connection> candidates = new HashSet<>();
  private Ticker.@Nullable Timer timer;
  private int dials;

  Redialer(Loop loop, Owner owner) {
    this.loop = loop;
    this.owner = owner;
  }

  /** Does nothing if it is running. */
  void start() {
    if (timer == null) {
      restartAfter(Duration.ZERO);
    }
  }

  /**
   * Starts with the shortest backoff, and keeps the attempts that are running. The endpoint's own
   * reconnection gets {@code headStart}, because a second handshake would slow the first.
   */
  void restartAfter(Duration headStart) {
    if (timer != null) {
      timer.cancel();
    }
    backoff.reset();
    dials = 0;
    timer = loop.schedule(headStart.plus(backoff.next()), this::dial);
  }

  void runIf(boolean isNeeded) {
    if (isNeeded) {
      start();
    } else {
      stop();
    }
  }

  private void dial() {
    if (owner.isWanted()) {
      timer = loop.schedule(nextDelay(), this::dial);
      if (owner.isUrgent() || candidates.isEmpty()) {
        var _ = owner.connect().thenAccept(this::test);
      }
    } else {
      stop();
    }
  }

  private Duration nextDelay() {
    Duration next = backoff.next();
    boolean isPrompt = ++dials < PROMPT_DIALS && next.compareTo(PROMPT_DELAY_MAX) > 0;
    return isPrompt ? Backoff.jittered(PROMPT_DELAY_MAX) : next;
  }

  private void test(Connection candidate) {
    if (timer == null) {
      candidate.close();
      return;
    }
    candidates.add(candidate);
    var _ =
        owner
            .serves(candidate)
            .thenAccept(serves -> {
              if (candidates.remove(candidate) && serves) {
                stop();
                owner.adopt(candidate);
              } else {
                candidate.close();
              }
            });
  }

  void stop() {
    if (timer != null) {
      timer.cancel();
      timer = null;
      backoff.reset();
      candidates.forEach(Connection::close);
      candidates.clear();
    }
  }
}
