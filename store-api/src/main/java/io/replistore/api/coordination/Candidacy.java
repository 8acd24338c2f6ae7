package io.replistore.api.coordination;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A candidate in an election. The candidate participates until it is closed, and needs no thread.
 *
 * <pre>{@code
 * try (Candidacy candidacy = election.join("node-a", listener)) { ... }
 * }</pre>
 */
public interface Candidacy extends AutoCloseable {
  /**
   * The leadership of this candidate; empty if it is not the leader as far as this process knows,
   * or is handing over. Never blocks.
   */
  Optional<Leadership> leadership();

  /**
   * Withdraws the candidate: gives up its leadership, if any, and its position in the queue. Like
   * {@link HeldLock#close}, this blocks for one write and never throws. Closing twice does nothing.
   *
   * <p>With a {@linkplain ElectionOptions#handOverTimeout hand-over}, this waits as {@link
   * #withdraw} does, unless the caller is the listener or is interrupted.
   */
  @Override
  void close();

  /**
   * As {@link #close}, for a graceful shutdown: the returned future completes when the {@link
   * CandidateListener} has been notified of the lost leadership and has returned. Until then the
   * leader's work may still be running. Afterwards the listener is not called again.
   *
   * <p>By default the leadership is released first, so the next leader may start while this one
   * still works. With a {@linkplain ElectionOptions#handOverTimeout hand-over}, this call does not
   * block, and the leadership is released when the listener has returned or the timeout has passed.
   * The future then waits for the release and the listener for at most that timeout again.
   *
   * <p>The future never fails. If the listener itself makes this call, the future completes
   * immediately, because a listener that waited for itself would deadlock.
   *
   * <pre>{@code
   * candidacy.withdraw().get(30, TimeUnit.SECONDS);
   * database.close(); // the leader's work has stopped
   * }</pre>
   */
  CompletableFuture<Void> withdraw();
}
