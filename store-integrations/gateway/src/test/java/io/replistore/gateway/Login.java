package io.replistore.gateway;

import io.replistore.gateway.shaded.etcd.AuthGrpc;
import io.replistore.gateway.shaded.etcd.AuthGrpc.AuthBlockingStub;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthEnableRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthRoleAddRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthRoleGrantPermissionRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserAddRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserGrantRoleRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthenticateRequest;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KVGrpc.KVBlockingStub;
import io.replistore.gateway.shaded.etcd.KvPb.PutRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RangeResponse;
import io.replistore.gateway.shaded.etcd.LeaseGrpc;
import io.replistore.gateway.shaded.etcd.LeaseGrpc.LeaseBlockingStub;
import io.replistore.gateway.shaded.etcd.PermissionPb.Permission;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.grpc.CallOptions;
import io.replistore.gateway.shaded.grpc.Channel;
import io.replistore.gateway.shaded.grpc.ClientCall;
import io.replistore.gateway.shaded.grpc.ClientInterceptor;
import io.replistore.gateway.shaded.grpc.ClientInterceptors;
import io.replistore.gateway.shaded.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.replistore.gateway.shaded.grpc.Metadata;
import io.replistore.gateway.shaded.grpc.MethodDescriptor;

/** Makes calls with a token. */
record Login(Channel channel, String token) {
  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  /** An anonymous client. */
  static Login anonymous(Channel channel) {
    return new Login(channel, "");
  }

  static Login of(Channel channel, String name, String password) {
    String token =
        AuthGrpc.newBlockingStub(channel)
            .authenticate(
                AuthenticateRequest.newBuilder().setName(name).setPassword(password).build())
            .getToken();
    return new Login(withToken(channel, token), token);
  }

  static Channel withToken(Channel channel, String token) {
    return ClientInterceptors.intercept(
        channel,
        new ClientInterceptor() {
          @Override
          public <Q, A> ClientCall<Q, A> interceptCall(
              MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
              @Override
              public void start(Listener<A> listener, Metadata headers) {
                headers.put(TOKEN, token);
                super.start(listener, headers);
              }
            };
          }
        });
  }

  /**
   * Enables authentication for root, with the password "r", and "u", with "p" and the role "team".
   */
  static Login enable(Channel channel) {
    Login anonymous = anonymous(channel);
    anonymous.addUser("root", "r");
    anonymous.grant("root", "root");
    anonymous.addUser("u", "p");
    anonymous.auth().roleAdd(AuthRoleAddRequest.newBuilder().setName("team").build());
    anonymous.grant("u", "team");
    anonymous.auth().authEnable(AuthEnableRequest.getDefaultInstance());
    return of(channel, "root", "r");
  }

  AuthBlockingStub auth() {
    return AuthGrpc.newBlockingStub(channel);
  }

  KVBlockingStub kv() {
    return KVGrpc.newBlockingStub(channel);
  }

  LeaseBlockingStub leases() {
    return LeaseGrpc.newBlockingStub(channel);
  }

  void addUser(String name, String password) {
    auth().userAdd(AuthUserAddRequest.newBuilder().setName(name).setPassword(password).build());
  }

  void grant(String user, String role) {
    auth().userGrantRole(AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build());
  }

  /** Grants "team" access to the keys from {@code key} to {@code end}, or to that key alone. */
  void permit(Permission.Type type, String key, String end) {
    auth()
        .roleGrantPermission(
            AuthRoleGrantPermissionRequest.newBuilder()
                .setName("team")
                .setPerm(
                    Permission.newBuilder()
                        .setPermType(type)
                        .setKey(Served.bytes(key))
                        .setRangeEnd(Served.bytes(end)))
                .build());
  }

  void put(String key) {
    kv().put(PutRequest.newBuilder().setKey(Served.bytes(key)).build());
  }

  RangeResponse range(String key, String end) {
    return range(Served.bytes(key), Served.bytes(end));
  }

  RangeResponse range(ByteString key, ByteString end) {
    return kv().range(RangeRequest.newBuilder().setKey(key).setRangeEnd(end).build());
  }
}
