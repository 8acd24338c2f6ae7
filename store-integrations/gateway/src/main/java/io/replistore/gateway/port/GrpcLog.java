package io.replistore.gateway.port;

import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2Error;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2Exception;
import java.util.logging.Logger;

/** Filters gRPC's own logging, which uses java.util.logging. */
final class GrpcLog {
  /** A strong reference, because the JDK drops the settings of an unreferenced logger. */
  private static final Logger STREAMS =
      Logger.getLogger("io.replistore.gateway.shaded.grpc.netty.NettyServerHandler");

  private GrpcLog() {}

  /** A client that cancels during a response is not an error, and needs no stack trace. */
  static void suppressClosedStreams() {
    STREAMS.setFilter(entry ->
        !(entry.getThrown() instanceof Http2Exception failure
            && failure.error() == Http2Error.STREAM_CLOSED));
  }
}
