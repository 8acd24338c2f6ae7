package io.replistore.gateway;

import static io.replistore.gateway.shaded.etcd.PermissionPb.Permission.Type.READWRITE;

import io.replistore.gateway.shaded.etcd.AuthGrpc.AuthBlockingStub;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthDisableRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthEnableRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthRoleAddRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthRoleDeleteRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthRoleGrantPermissionRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthRoleRevokePermissionRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserChangePasswordRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserDeleteRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserRevokeRoleRequest;
import io.replistore.gateway.shaded.etcd.PermissionPb.Permission;
import io.replistore.gateway.shaded.grpc.Channel;

/** The ways in which a client loses access to the keys from "a" to "b". */
enum AuthChange {
  AUTH_ENABLED("user name is empty"),
  USER_DELETED("invalid auth token"),
  PASSWORD_CHANGED("invalid auth token"),
  ROLE_REVOKED("permission denied"),
  ROLE_DELETED("permission denied"),
  PERMISSION_REVOKED("permission denied");

  private final String rejection;

  AuthChange(String rejection) {
    this.rejection = "etcdserver: " + rejection;
  }

  /** The error that the client gets afterwards. */
  String rejection() {
    return rejection;
  }

  /** Adds a user and a role that are named after this, and returns the client at {@code there}. */
  Login prepare(Login root, Channel there) {
    if (this == AUTH_ENABLED) {
      root.auth().authDisable(AuthDisableRequest.getDefaultInstance());
      return Login.anonymous(there);
    }
    root.addUser(name(), "p");
    root.auth().roleAdd(AuthRoleAddRequest.newBuilder().setName(name()).build());
    root.grant(name(), name());
    Permission keys =
        Permission.newBuilder()
            .setPermType(READWRITE)
            .setKey(Served.bytes("a"))
            .setRangeEnd(Served.bytes("b"))
            .build();
    root.auth()
        .roleGrantPermission(
            AuthRoleGrantPermissionRequest.newBuilder().setName(name()).setPerm(keys).build());
    return Login.of(there, name(), "p");
  }

  void apply(Login root) {
    AuthBlockingStub auth = root.auth();
    Object _ =
        switch (this) {
          case AUTH_ENABLED -> auth.authEnable(AuthEnableRequest.getDefaultInstance());
          case USER_DELETED ->
              auth.userDelete(AuthUserDeleteRequest.newBuilder().setName(name()).build());
          case PASSWORD_CHANGED ->
              auth.userChangePassword(
                  AuthUserChangePasswordRequest.newBuilder()
                      .setName(name())
                      .setPassword("new")
                      .build());
          case ROLE_REVOKED ->
              auth.userRevokeRole(
                  AuthUserRevokeRoleRequest.newBuilder().setName(name()).setRole(name()).build());
          case ROLE_DELETED ->
              auth.roleDelete(AuthRoleDeleteRequest.newBuilder().setRole(name()).build());
          case PERMISSION_REVOKED ->
              auth.roleRevokePermission(
                  AuthRoleRevokePermissionRequest.newBuilder()
                      .setRole(name())
                      .setKey(Served.bytes("a"))
                      .setRangeEnd(Served.bytes("b"))
                      .build());
        };
  }
}
