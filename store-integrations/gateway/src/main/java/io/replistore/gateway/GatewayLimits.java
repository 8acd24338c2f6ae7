package io.replistore.gateway;

import io.replistore.api.error.InvalidConfigException;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Resource limits for a gateway's clients. A client that exceeds a limit is rejected with the
 * reason; other clients are unaffected.
 *
 * <p>One connection can take at most half of the {@code watchBytesMax} or {@code pendingBytesMax}
 * that the other connections leave free. A client that leaks therefore cannot starve the others.
 *
 * <p>The gateway also limits:
 *
 * <ul>
 *   <li>Memory for large requests: unary gRPC above 16 KiB, or a {@code Content-Length} above 64
 *       KiB. The limit is {@code pendingBytesMax}. Beyond it, a client gets backpressure until its
 *       deadline; {@code too many requests} after 10x {@code requestTimeout}.
 *   <li>Memory for other requests, and 20 KiB per waiting gRPC request. The limit is {@code
 *       pendingBytesMax}, counted separately. Beyond it, a client gets {@code too many requests}.
 *   <li>Watch events and parts of ranges in flight. The limit is {@code responseBytesMax}, counted
 *       separately. Beyond it, a client gets delayed events; {@code too many requests} if no client
 *       reads for 30 to 60 s.
 *   <li>Memory for concurrent lease lists, at 80 bytes per lease. The limit is {@code
 *       responseBytesMax}, counted separately; a sole list always fits. Beyond it, a client gets
 *       {@code too many requests}.
 *   <li>Tokens whose last use is remembered. The limit is 144 to 192 per MiB of heap, at least
 *       7,500; those used for the shortest time are forgotten first. Beyond it, a client gets
 *       {@code invalid auth token} for a forgotten token, one {@code tokenLifetime} after its
 *       login.
 *   <li>Cached permissions of users. The limit is 192 per MiB of heap, at least 10,000. Beyond it,
 *       a client gets slower authorization.
 * </ul>
 *
 * @param requestBytesMax the largest request
 * @param connectionsMax concurrent connections; additional ones are closed immediately
 * @param callsMax concurrent calls, streams and lock waiters, each counted across all connections.
 *     One connection gets at most half as many streams and waiters together
 * @param responseBytesMax the bytes of large responses in flight, across all connections
 * @param requestTimeout the request timeout; clients may set a shorter deadline, but not a longer
 *     one. It does not limit the removal phase of a physical compaction, and uploading a request
 *     may take 10x as long
 * @param connectionCallsMax concurrent calls and streams per connection, or of all HTTP/1 clients
 *     together; additional ones wait
 * @param watchBytesMax memory for watches (about 1.7 KiB each), streams (4 KiB) and lock waiters (6
 *     KiB), across all connections; one connection gets at most as much as stays free
 * @param pendingBytesMax memory for requests, from their first byte until their response, shared in
 *     the same way. The gateway uses at most half of the JVM's direct memory limit, and at least 8
 *     times {@code requestBytesMax}. Large requests get as much again, and wait for it
 */
public record GatewayLimits(
    int requestBytesMax,
    int connectionsMax,
    int callsMax,
    long responseBytesMax,
    Duration requestTimeout,
    int connectionCallsMax,
    long watchBytesMax,
    long pendingBytesMax) {
  /** Sentinel: the limit is derived from the memory budget of the store. */
  private static final int DERIVED = Integer.MAX_VALUE - 1;

  /**
   * etcd's limits. The connection limit and the three memory budgets hold a placeholder: unless
   * they are changed, the gateway derives them from the store's {@code memoryBytes}.
   */
  public static final GatewayLimits DEFAULT =
      new GatewayLimits(
          2 << 20,
          DERIVED,
          20_000,
          DERIVED,
          Duration.ofSeconds(7),
          Integer.MAX_VALUE,
          DERIVED,
          DERIVED);

  /**
   * Validates the limits.
   *
   * @throws InvalidConfigException if one is not positive
   */
  public GatewayLimits {
    require("requestBytesMax", requestBytesMax);
    require("connectionsMax", connectionsMax);
    require("callsMax", callsMax);
    require("responseBytesMax", responseBytesMax);
    require("requestTimeout", requestTimeout.toMillis());
    require("connectionCallsMax", connectionCallsMax);
    require("watchBytesMax", watchBytesMax);
    require("pendingBytesMax", pendingBytesMax);
  }

  private static void require(String name, long value) {
    if (value <= 0) {
      throw new InvalidConfigException(name, Long.toString(value), "must be positive");
    }
  }

  /** Returns a copy with another request size limit. */
  public GatewayLimits withRequestBytesMax(int bytes) {
    return with(copy -> copy.requestBytesMax = bytes);
  }

  /** Returns a copy with another connection limit. */
  public GatewayLimits withConnectionsMax(int connections) {
    return with(copy -> copy.connectionsMax = connections);
  }

  /** Returns a copy with another limit on concurrent calls. */
  public GatewayLimits withCallsMax(int calls) {
    return with(copy -> copy.callsMax = calls);
  }

  /** Returns a copy with another budget for responses in flight. */
  public GatewayLimits withResponseBytesMax(long bytes) {
    return with(copy -> copy.responseBytesMax = bytes);
  }

  /** Returns a copy with another request timeout. */
  public GatewayLimits withRequestTimeout(Duration timeout) {
    return with(copy -> copy.requestTimeout = timeout);
  }

  /** Returns a copy with another limit on concurrent calls per connection. */
  public GatewayLimits withConnectionCallsMax(int calls) {
    return with(copy -> copy.connectionCallsMax = calls);
  }

  /** Returns a copy with another budget for watches, streams and lock waiters. */
  public GatewayLimits withWatchBytesMax(long bytes) {
    return with(copy -> copy.watchBytesMax = bytes);
  }

  /**
   * Returns a copy with another budget for requests that are arriving or waiting for their
   * response.
   *
   * <p>With a {@code pendingBytesMax} of 16 MiB, about 400 requests of one connection can wait. For
   * longer bursts set {@code connectionCallsMax} to 200 more than a client's open streams, so that
   * the rest waits in the client.
   *
   * <p>Backpressure needs flow control per stream, which costs a gRPC request above 16 KiB one more
   * round trip. Behind a proxy that stalls the whole connection instead, such as HAProxy 2.6 in
   * HTTP mode, waiting requests count with their full size after about 1 s. Use TCP mode for bursts
   * of large writes.
   */
  public GatewayLimits withPendingBytesMax(long bytes) {
    return with(copy -> copy.pendingBytesMax = bytes);
  }

  private GatewayLimits with(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new GatewayLimits(
        copy.requestBytesMax,
        copy.connectionsMax,
        copy.callsMax,
        copy.responseBytesMax,
        copy.requestTimeout,
        copy.connectionCallsMax,
        copy.watchBytesMax,
        copy.pendingBytesMax);
  }

  private final class Copy {
    int requestBytesMax = requestBytesMax();
    int connectionsMax = connectionsMax();
    int callsMax = callsMax();
    long responseBytesMax = responseBytesMax();
    Duration requestTimeout = requestTimeout();
    int connectionCallsMax = connectionCallsMax();
    long watchBytesMax = watchBytesMax();
    long pendingBytesMax = pendingBytesMax();
  }
}
