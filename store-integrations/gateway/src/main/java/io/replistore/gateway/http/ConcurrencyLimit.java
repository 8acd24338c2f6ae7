package io.replistore.gateway.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Limits concurrent calls, and queues the rest. etcd forwards the calls of all HTTP/1 clients over
 * one connection, so its per-connection limit applies to all of them together.
 */
final class ConcurrencyLimit {
  private final int runningMax;

  @GuardedBy("this")
  private final Set<Exchange> running = new HashSet<>();

  @GuardedBy("this")
  private final Map<Exchange, Runnable> waiting = new LinkedHashMap<>();

  ConcurrencyLimit(int runningMax) {
    this.runningMax = runningMax;
  }

  /**
   * Starts {@code call}, now or later. Its slot is released when the exchange ends.
   *
   * <p>Call this on the connection's thread.
   */
  void take(Exchange exchange, Runnable call) {
    exchange.whenDone(() -> leave(exchange));
    synchronized (this) {
      if (running.size() >= runningMax) {
        waiting.put(exchange, call);
        return;
      }
      running.add(exchange);
    }
    call.run();
  }

  private void leave(Exchange exchange) {
    Exchange next;
    Runnable call;
    synchronized (this) {
      waiting.remove(exchange);
      Iterator<Map.Entry<Exchange, Runnable>> first = waiting.entrySet().iterator();
      if (!running.remove(exchange) || !first.hasNext()) {
        return;
      }
      Map.Entry<Exchange, Runnable> entry = first.next();
      next = entry.getKey();
      call = entry.getValue();
      first.remove();
      running.add(next);
    }
    next.continueWith(call);
  }
}
