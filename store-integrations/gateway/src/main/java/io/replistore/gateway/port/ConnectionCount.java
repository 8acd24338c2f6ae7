package io.replistore.gateway.port;

import io.replistore.api.internal.Log;
import io.replistore.gateway.log.Slf4jLog;
import io.replistore.gateway.service.flow.LogThrottle;
import io.replistore.gateway.shaded.netty.channel.Channel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts connections, and closes those above the limit. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection.
final class ConnectionCount {
  private static final Log log = Slf4jLog.of(ConnectionCount.class);

  private final int max;
  private final AtomicInteger open = new AtomicInteger();
  private final Set<Channel> channels = ConcurrentHashMap.newKeySet();
  private final LogThrottle warnings = new LogThrottle();

  ConnectionCount(int max) {
    this.max = max;
  }

  int get() {
    return open.get();
  }

  void closeAll() {
    channels.forEach(Channel::close);
  }

  private void remove(Channel connection) {
    channels.remove(connection);
    open.decrementAndGet();
  }

  void add(Channel connection) {
    boolean isTooMany = open.incrementAndGet() > max;
    channels.add(connection);
    connection.closeFuture().addListener(closed -> remove(connection));
    if (isTooMany) {
      connection.close();
      if (warnings.isDue()) {
        log.warn(
            "closing new client connections (logged once a minute): connectionsMax={} are open;"
                + " close unused ones, or raise the limit, whose default depends on the heap",
            max);
      }
    }
  }
}
