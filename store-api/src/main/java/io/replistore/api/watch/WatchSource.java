package io.replistore.api.watch;

import io.replistore.api.error.CompactedException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import java.time.Duration;
import java.util.Optional;

/**
 * A watch from which a thread pulls the signals that a {@link WatchListener} would receive, with
 * the same guarantees. It has no thread of its own, and suits virtual threads. One thread at a time
 * may call {@link #next}, and any thread {@link #close}. It is not garbage collected while it is
 * open.
 *
 * <p><b>Backpressure.</b> The watch is {@linkplain Watcher#suspend suspended} until {@link #next}
 * asks for a signal. A reader that stalls later catches up from the history, or receives {@link
 * WatchSignal.Compacted} if that is gone.
 *
 * <p><b>The end.</b> {@link #next} returns {@link WatchSignal.Compacted} or {@link
 * WatchSignal.Closed} once, and throws from then on. A reader cannot miss the end, so a source
 * raises no alarm.
 *
 * @param <S> the type of the signals
 */
public interface WatchSource<S> extends AutoCloseable {
  /**
   * Returns the next signal, and waits for one if there is none. If the watch has ended with a
   * {@linkplain WatchSignal.Closed#cause() cause}, the calls after that signal throw the cause.
   *
   * @param timeout by the store's clock; there is no upper limit. Zero returns what is queued, but
   *     does not wait for the history or the network, so a later call may return a change that has
   *     already happened; with a manual clock, this call does
   * @return empty if no signal arrived within {@code timeout}; the watch then continues
   * @throws CompactedException if an earlier call has returned {@link WatchSignal.Compacted}
   * @throws StoreClosedException if an earlier call has reported that the store was closed
   * @throws IllegalStateException if an earlier call has reported that this source was closed
   * @throws UnavailableException if the thread is interrupted. Its flag stays set, the source stays
   *     open, and no signal is lost
   * @throws InvalidDurationException if {@code timeout} is negative
   */
  Optional<S> next(Duration timeout);

  /**
   * Ends the watch, and drops its undelivered signals. A call of {@link #next} that is waiting, or
   * else the next one, returns {@link WatchSignal.Closed}. Closing twice does nothing.
   */
  @Override
  void close();
}
