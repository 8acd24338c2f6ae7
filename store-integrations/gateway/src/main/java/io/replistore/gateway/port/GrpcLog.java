package io.replistore.gateway.port;

import io.replistore.api.internal.LoggedFailure;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2Error;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2Exception;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Filters gRPC's own logging, which uses java.util.logging. */
final class GrpcLog {
  /** A strong reference, because the JDK drops the settings of an unreferenced logger. */
  private static final Logger STREAMS =
      Logger.getLogger("io.replistore.gateway.shaded.grpc.netty.NettyServerHandler");

  private GrpcLog() {}

  /**
   * A client that cancels during a response is not an error, and needs no stack trace.
   *
   * <p>The filter outlasts the gateway, because all class loaders share the logger, and another
   * application's gateway may still need the escaping. The next gateway replaces the filter.
   */
  static void suppressClosedStreams() {
    STREAMS.setFilter(GrpcLog::admit);
  }

  /** The exception of a stream may quote the headers of its client. */
  private static boolean admit(LogRecord entry) {
    Throwable thrown = entry.getThrown();
    if (thrown instanceof Http2Exception failure && failure.error() == Http2Error.STREAM_CLOSED) {
      return false;
    }
    entry.setThrown(thrown == null ? null : LoggedFailure.of(thrown));
    return true;
  }
}
