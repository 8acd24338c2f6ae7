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
   * Withdraws the candidate: gives up its leadership, if any, and its position in the queue. Waits
   * until {@link CandidateListener#onRevoked} has returned and the leadership is released, at most
   * for the {@linkplain ElectionOptions#handOverTimeout hand-over timeout}. Never throws. Closing
   * twice does nothing.
   *
   * <p>This does not wait if the caller is the listener, holds a lock for which the listener waits,
   * or is interrupted; the hand-over then continues. If the listener waits for the caller in
   * another way, use {@link #withdraw}.
   */
  @Override
  void close();

  /**
   * As {@link #close}, without blocking: the returned future completes when the {@link
   * CandidateListener} has been notified of the lost leadership and has returned. Until then the
   * leader's work may still be running. Afterwards the listener is not called again.
   *
   * <p>The leadership is released when the listener has returned or the hand-over timeout has
   * passed. The future then waits for the release and the listener for at most that timeout again.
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
