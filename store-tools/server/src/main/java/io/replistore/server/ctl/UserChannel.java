package io.replistore.server.ctl;

import io.replistore.gateway.shaded.etcd.AuthGrpc;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthenticateRequest;
import io.replistore.gateway.shaded.grpc.CallOptions;
import io.replistore.gateway.shaded.grpc.Channel;
import io.replistore.gateway.shaded.grpc.ClientCall;
import io.replistore.gateway.shaded.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.replistore.gateway.shaded.grpc.Metadata;
import io.replistore.gateway.shaded.grpc.MethodDescriptor;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;

/** A channel that authenticates calls as a user. */
final class UserChannel extends Channel {
  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  private final Channel channel;
  private final String token;

  private UserChannel(Channel channel, String token) {
    this.channel = channel;
    this.token = token;
  }

  static Channel of(Endpoint endpoint) {
    Channel channel = endpoint.connection();
    String token = token(endpoint);
    return token.isEmpty() ? channel : new UserChannel(channel, token);
  }

  /** Logs in; empty unless {@code --user} is set and the cluster has authentication enabled. */
  static String token(Endpoint endpoint) {
    Arguments arguments = endpoint.arguments();
    String user = arguments.text("user", "");
    if (user.isEmpty()) {
      return "";
    }
    int colon = user.indexOf(':');
    if (colon < 0 && arguments.text("password", "").isEmpty()) {
      throw new CtlException("--user must be NAME:PASSWORD, or be combined with --password");
    }
    AuthenticateRequest request =
        AuthenticateRequest.newBuilder()
            .setName(colon < 0 ? user : user.substring(0, colon))
            .setPassword(colon < 0 ? arguments.text("password", "") : user.substring(colon + 1))
            .build();
    try {
      return Timeouts.limited(AuthGrpc.newBlockingStub(endpoint.connection()), arguments)
          .authenticate(request)
          .getToken();
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.FAILED_PRECONDITION) {
        return "";
      }
      throw LoginFailure.explain(endpoint, e);
    }
  }

  @Override
  public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
    return new SimpleForwardingClientCall<>(channel.newCall(method, options)) {
      @Override
      public void start(Listener<A> listener, Metadata headers) {
        headers.put(TOKEN, token);
        super.start(listener, headers);
      }
    };
  }

  @Override
  public String authority() {
    return channel.authority();
  }
}
