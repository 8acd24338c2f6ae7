package io.replistore.gateway;

import io.replistore.api.error.InvalidConfigException;
import java.time.Duration;

/**
 * What the clients of a gateway can use up. Who is over a limit is refused, and told why; the
 * others go on.
 *
 * @param requestBytesMax the largest request
 * @param connectionsMax connections at a time; more are closed at once
 * @param callsMax calls and streams at a time, of all connections together
 * @param answerBytesMax bytes of large answers that are on their way, of all connections together
 * @param requestTimeout how long a request may take; clients may want less, but not more
 * @param connectionCallsMax calls and streams at a time of one connection, or of all clients of
 *     HTTP/1 together; further ones wait until one of them is over
 * @param watchBytesMax memory for watches (about 1.7 KiB each), streams (4 KiB) and lock waiters (6
 *     KiB), of all connections together; one connection gets at most as much as stays free
 * @param pendingBytesMax memory for requests, from their first byte until their response, shared in
 *     the same way. The gateway uses at most half of the JVM's direct memory limit, and at least 8
 *     times {@code requestBytesMax}
 */
public record GatewayLimits(
    int requestBytesMax,
    int connectionsMax,
    int callsMax,
    long answerBytesMax,
    Duration requestTimeout,
    int connectionCallsMax,
    long watchBytesMax,
    long pendingBytesMax) {
  private static final long QUARTER_OF_HEAP = Runtime.getRuntime().maxMemory() / 4;

  /** What an idle connection takes, rounded up. */
  private static final int CONNECTION_BYTES = 16 << 10;

  /**
   * Those of etcd, and a quarter of the heap for each budget. 10,000 connections, or one per 64 KiB
   * of a heap below 625 MiB.
   */
  public static final GatewayLimits DEFAULT =
      new GatewayLimits(
          2 << 20,
          (int) Math.min(10_000, QUARTER_OF_HEAP / CONNECTION_BYTES),
          20_000,
          QUARTER_OF_HEAP,
          Duration.ofSeconds(7));

  /**
   * Makes limits.
   *
   * @throws InvalidConfigException if one is not positive
   */
  public GatewayLimits {
    require("requestBytesMax", requestBytesMax);
    require("connectionsMax", connectionsMax);
    require("callsMax", callsMax);
    require("answerBytesMax", answerBytesMax);
    require("requestTimeout", requestTimeout.toMillis());
    require("connectionCallsMax", connectionCallsMax);
    require("watchBytesMax", watchBytesMax);
    require("pendingBytesMax", pendingBytesMax);
  }

  /** Makes limits with a quarter of the heap for watches, and as much for pending requests. */
  public GatewayLimits(
      int requestBytesMax,
      int connectionsMax,
      int callsMax,
      long answerBytesMax,
      Duration requestTimeout,
      int connectionCallsMax) {
    this(
        requestBytesMax,
        connectionsMax,
        callsMax,
        answerBytesMax,
        requestTimeout,
        connectionCallsMax,
        QUARTER_OF_HEAP,
        QUARTER_OF_HEAP);
  }

  /** Makes limits without one for the calls of a connection. */
  public GatewayLimits(
      int requestBytesMax,
      int connectionsMax,
      int callsMax,
      long answerBytesMax,
      Duration requestTimeout) {
    this(
        requestBytesMax,
        connectionsMax,
        callsMax,
        answerBytesMax,
        requestTimeout,
        Integer.MAX_VALUE);
  }

  private static void require(String name, long value) {
    if (value <= 0) {
      throw new InvalidConfigException(name, Long.toString(value), "must be positive");
    }
  }

  /** The same with another size of requests. */
  public GatewayLimits withRequestBytesMax(int bytes) {
    return new GatewayLimits(
        bytes,
        connectionsMax,
        callsMax,
        answerBytesMax,
        requestTimeout,
        connectionCallsMax,
        watchBytesMax,
        pendingBytesMax);
  }

  /** The same with another number of connections. */
  public GatewayLimits withConnectionsMax(int connections) {
    return new GatewayLimits(
        requestBytesMax,
        connections,
        callsMax,
        answerBytesMax,
        requestTimeout,
        connectionCallsMax,
        watchBytesMax,
        pendingBytesMax);
  }

  /** The same with another number of calls. */
  public GatewayLimits withCallsMax(int calls) {
    return new GatewayLimits(
        requestBytesMax,
        connectionsMax,
        calls,
        answerBytesMax,
        requestTimeout,
        connectionCallsMax,
        watchBytesMax,
        pendingBytesMax);
  }

  /** The same with another size of answers. */
  public GatewayLimits withAnswerBytesMax(long bytes) {
    return new GatewayLimits(
        requestBytesMax,
        connectionsMax,
        callsMax,
        bytes,
        requestTimeout,
        connectionCallsMax,
        watchBytesMax,
        pendingBytesMax);
  }

  /** The same with another timeout. */
  public GatewayLimits withRequestTimeout(Duration timeout) {
    return new GatewayLimits(
        requestBytesMax,
        connectionsMax,
        callsMax,
        answerBytesMax,
        timeout,
        connectionCallsMax,
        watchBytesMax,
        pendingBytesMax);
  }

  /** The same with another number of calls of one connection. */
  public GatewayLimits withConnectionCallsMax(int calls) {
    return new GatewayLimits(
        requestBytesMax,
        connectionsMax,
        callsMax,
        answerBytesMax,
        requestTimeout,
        calls,
        watchBytesMax,
        pendingBytesMax);
  }

  /** The same with another budget for watches, streams and lock waiters. */
  public GatewayLimits withWatchBytesMax(long bytes) {
    return new GatewayLimits(
        requestBytesMax,
        connectionsMax,
        callsMax,
        answerBytesMax,
        requestTimeout,
        connectionCallsMax,
        bytes,
        pendingBytesMax);
  }

  /** The same with another budget for requests that are arriving or waiting for their response. */
  public GatewayLimits withPendingBytesMax(long bytes) {
    return new GatewayLimits(
        requestBytesMax,
        connectionsMax,
        callsMax,
        answerBytesMax,
        requestTimeout,
        connectionCallsMax,
        watchBytesMax,
        bytes);
  }
}
