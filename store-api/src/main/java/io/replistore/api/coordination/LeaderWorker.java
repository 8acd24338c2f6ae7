package io.replistore.api.coordination;

/**
 * A candidate that runs a {@link LeaderHandler} while it leads, on a daemon thread of its own.
 *
 * <pre>{@code
 * LeaderWorker worker = election.worker(leadership -> {
 *   while (store.txn().when(leadership.guard()).then(Op.put("/plan", plan())).commit().succeeded()) {
 *     Thread.sleep(1_000);
 *   }
 * });
 * }</pre>
 *
 * <p><b>Interrupts.</b> The handler is interrupted when the leadership is lost, and when the worker
 * is closed. The worker campaigns again only after the handler has returned, so it never runs two
 * handlers at once. The store's health shows a handler that ignores its interrupt for 10 seconds.
 *
 * <p><b>Returning and failing.</b> When the handler returns or throws, the next candidate takes
 * over, and this worker joins the end of the queue after a pause of 1 to 2 seconds. The pause
 * doubles with each exception, up to a minute. After three exceptions in a row the store's health
 * shows the cause, until the handler has worked for a minute, or another candidate has led for that
 * long.
 *
 * <p><b>Lifetime.</b> The worker campaigns until it is closed, its store is closed, or the {@link
 * Session} from which the election was obtained ends. The loss of the default session is not final,
 * because the store opens a new one.
 */
public interface LeaderWorker extends AutoCloseable {
  /**
   * Whether this worker leads, as far as this instance knows. Does not block. The result may be
   * outdated at once, so use it for status pages and metrics, and protect writes with the {@link
   * Leadership#guard guard}.
   */
  boolean isLeader();

  /**
   * Interrupts the handler, and passes the leadership on when the handler has returned. Waits for
   * that at most for the {@linkplain ElectionOptions#handOverTimeout hand-over timeout}, and then
   * releases the leadership anyway. A call from the handler does not wait. If the calling thread is
   * interrupted, the call returns with the interrupt flag set, and the leadership stays until the
   * handler has returned or the timeout has expired. Closing twice does nothing.
   */
  @Override
  void close();
}
