package io.replistore.gateway.port;

import java.net.SocketAddress;
import io.replistore.gateway.http.HttpCalls;
import io.replistore.gateway.service.flow.ConnectionResources;
import io.replistore.gateway.shaded.grpc.netty.GrpcHttp2ConnectionHandler;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * What serves a connection once its protocol is known.
 *
 * @param http creates the HTTP/1 handlers
 * @param grpcLimits installs the upload limits in the gRPC handler
 * @param connections creates the accounts of a new connection, given its local address
 */
record Protocols(
    HttpCalls http,
    BiConsumer<GrpcHttp2ConnectionHandler, ConnectionResources> grpcLimits,
    Function<SocketAddress, ConnectionResources> connections) {}
