package io.replistore.core.internal.common.threads;

import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.time.SystemTicker;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;

/**
 * The clock and the pools of a store, replicated or not. Pool threads start on demand and exit when
 * idle.
 *
 * <p>Application code runs only on the listener, catchup, recipe, events and callback pools, which
 * replace blocked threads. They are separate because a listener may wait for a future, and because
 * watch listeners must not delay futures, configurations, the news of a loss or a member's clients.
 */
public final class StoreThreads implements AutoCloseable {
  private final Runnable gate;
  private final SystemTicker clock;
  private final ScopedTicker ticker;
  private final ElasticPool dispatch;
  private final ElasticPool events;
  private final ElasticPool callbacks;
  private final StateThreads ofState;
  private final List<ElasticPool> elastic;
  private final List<ExecutorService> fixed;
  private volatile Deadline closeDeadline = Deadline.inRealTime(Duration.ZERO);

  /**
   * Creates the pools.
   *
   * @param prefix starts each thread's name
   * @param readers how many threads load views and read history in the background
   * @param gate called before each task; may block and must not throw
   */
  public StoreThreads(String prefix, int readers, Runnable gate) {
    this.gate = gate;
    clock = new SystemTicker(prefix + "clock");
    ticker = new ScopedTicker(clock, gate);
    dispatch = new ElasticPool(prefix + "dispatch", 2, ticker, gate);
    events = new ElasticPool(prefix + "events", 1, ticker, gate);
    callbacks = new ElasticPool(prefix + "callback", 2, ticker, gate);
    ElasticPool listeners = new ElasticPool(prefix + "listener", 2, ticker, gate);
    ElasticPool catchUp = new ElasticPool(prefix + "catchup", 1, ticker, gate);
    ElasticPool recipes = new ElasticPool(prefix + "recipe", 2, ticker, gate);
    ElasticPool relays = new ElasticPool(prefix + "relay", 2, ticker, gate);
    ElasticPool relayCatchUp = new ElasticPool(prefix + "relay-catchup", 1, ticker, gate);
    ExecutorService background = DaemonThreads.pool(prefix + "background", readers, gate);
    ExecutorService compaction = DaemonThreads.pool(prefix + "compaction", 1, gate);
    ofState =
        new StateThreads(
            Dispatcher.on(dispatch),
            background,
            compaction,
            recipes,
            listeners,
            catchUp,
            relays,
            relayCatchUp);
    elastic =
        List.of(events, recipes, listeners, catchUp, relays, relayCatchUp, callbacks, dispatch);
    fixed = List.of(background, compaction);
  }

  public Ticker ticker() {
    return ticker;
  }

  /** A ticker on the same thread, for components that are closed before the store. */
  public ScopedTicker newTicker() {
    return new ScopedTicker(clock, gate);
  }

  /** Runs dependent actions of the futures that the application has got. */
  public ExecutorService callbacks() {
    return callbacks;
  }

  /** Runs the library's own change handlers, for views, locks and sessions. */
  public ExecutorService dispatch() {
    return dispatch;
  }

  /** Calls listeners of leadership, membership and health: one at a time, unless one blocks. */
  public ExecutorService events() {
    return events;
  }

  public StateThreads ofState() {
    return ofState;
  }

  /** Whether the caller is a thread of these pools, for which {@link #close} must not wait. */
  public boolean isInside() {
    return elastic.stream().anyMatch(ElasticPool::isInside)
        || fixed.stream().anyMatch(DaemonThreads::isInside);
  }

  /** Marks the start of closing: the time limit for running application callbacks starts now. */
  public void beginClosing() {
    closeDeadline = Deadline.inRealTime(ElasticPool.CLOSE_WAIT);
  }

  /**
   * Stops all threads. Queued tasks still run; after a time limit, only the application's do. When
   * called from one of these threads, does not wait for that thread's pool.
   */
  @Override
  public void close() {
    clock.close();
    elastic.forEach(pool -> pool.close(closeDeadline));
    DaemonThreads.closeAll(fixed);
  }
}
