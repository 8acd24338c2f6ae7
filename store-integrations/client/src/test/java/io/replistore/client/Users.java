package io.replistore.client;

import io.replistore.api.KeyRange;
import io.replistore.gateway.shaded.etcd.AuthGrpc;
import io.replistore.gateway.shaded.etcd.AuthPb;
import io.replistore.gateway.shaded.etcd.PermissionPb.Permission;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.grpc.ManagedChannel;
import io.replistore.gateway.shaded.grpc.Metadata;
import io.replistore.gateway.shaded.grpc.netty.NettyChannelBuilder;
import io.replistore.gateway.shaded.grpc.stub.MetadataUtils;
import java.util.stream.Stream;

/** Manages the users of a server as its root user. */
final class Users implements AutoCloseable {
  static final String PASSWORD = "secret";

  private final ManagedChannel channel;

  /** Enables authentication. */
  Users(Server server) {
    channel = NettyChannelBuilder.forAddress("127.0.0.1", server.port()).usePlaintext().build();
    AuthGrpc.AuthBlockingStub anonymous = AuthGrpc.newBlockingStub(channel);
    add(anonymous, "root");
    anonymous.authEnable(AuthPb.AuthEnableRequest.getDefaultInstance());
  }

  private static void add(AuthGrpc.AuthBlockingStub auth, String name) {
    auth.userAdd(
        AuthPb.AuthUserAddRequest.newBuilder().setName(name).setPassword(PASSWORD).build());
    auth.roleAdd(AuthPb.AuthRoleAddRequest.newBuilder().setName(name).build());
    auth.userGrantRole(
        AuthPb.AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name).build());
  }

  /** Logs in each time, because tokens may be short-lived. */
  private AuthGrpc.AuthBlockingStub root() {
    AuthGrpc.AuthBlockingStub auth = AuthGrpc.newBlockingStub(channel);
    Metadata headers = new Metadata();
    headers.put(
        Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER),
        auth.authenticate(
                AuthPb.AuthenticateRequest.newBuilder()
                    .setName("root")
                    .setPassword(PASSWORD)
                    .build())
            .getToken());
    return auth.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  /** Adds a user with a role of the same name. */
  void add(String name, String... prefixes) {
    add(root(), name);
    Stream.of(prefixes).forEach(prefix -> grant(name, prefix));
  }

  void grant(String role, String prefix) {
    Permission permission =
        Permission.newBuilder()
            .setPermType(Permission.Type.READWRITE)
            .setKey(ByteString.copyFromUtf8(prefix))
            .setRangeEnd(ByteString.copyFrom(KeyRange.prefix(prefix).endExclusive().toByteArray()))
            .build();
    root()
        .roleGrantPermission(
            AuthPb.AuthRoleGrantPermissionRequest.newBuilder()
                .setName(role)
                .setPerm(permission)
                .build());
  }

  void revoke(String role, String prefix) {
    root()
        .roleRevokePermission(
            AuthPb.AuthRoleRevokePermissionRequest.newBuilder()
                .setRole(role)
                .setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(
                    ByteString.copyFrom(KeyRange.prefix(prefix).endExclusive().toByteArray()))
                .build());
  }

  void changePassword(String name, String password) {
    root()
        .userChangePassword(
            AuthPb.AuthUserChangePasswordRequest.newBuilder()
                .setName(name)
                .setPassword(password)
                .build());
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
