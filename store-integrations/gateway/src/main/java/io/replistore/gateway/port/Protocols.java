package io.replistore.gateway.port;

import io.replistore.gateway.http.HttpCalls;
import io.replistore.gateway.service.flow.ConnectionResources;
import io.replistore.gateway.shaded.grpc.netty.GrpcHttp2ConnectionHandler;
import java.util.function.BiConsumer;

/**
 * What serves a connection once its protocol is known.
 *
 * @param http creates the HTTP/1 handlers
 * @param grpcLimits installs the upload limits in the gRPC handler
 * @param admission decides whether a connection needs a login
 * @param connections creates the accounts of a new connection
 */
record Protocols(
    HttpCalls http,
    BiConsumer<GrpcHttp2ConnectionHandler, ConnectionResources> grpcLimits,
    Admission admission,
    ConnectionResources.Factory connections) {}
