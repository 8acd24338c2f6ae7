package io.replistore.gateway;

import static io.replistore.gateway.shaded.etcd.PermissionPb.Permission.Type.READ;
import static io.replistore.gateway.shaded.etcd.PermissionPb.Permission.Type.READWRITE;
import static io.replistore.gateway.shaded.etcd.PermissionPb.Permission.Type.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.core.NeedsSockets;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthDisableRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthEnableRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthRoleAddRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthRoleDeleteRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthRoleGetRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthRoleListRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthRoleRevokePermissionRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthStatusRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserAddRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserChangePasswordRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserDeleteRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserGetRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserListRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserRevokeRoleRequest;
import io.replistore.gateway.shaded.etcd.KvPb.DeleteRangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.PutRequest;
import io.replistore.gateway.shaded.etcd.PermissionPb.UserAddOptions;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.grpc.ManagedChannel;
import io.replistore.gateway.translate.ReservedKeys;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Users and roles, with etcd's responses. */
class AuthTest {
  static Served open() {
    return Served.open(AuthTest::options);
  }

  static GatewayConfig.Builder options(GatewayConfig.Builder options) {
    return options.auth(GatewayAuth.DEFAULT.withPasswordRounds(10));
  }

  static void assertRejected(ThrowingCallable call, String text) {
    assertThatThrownBy(call).hasMessage(text);
  }

  static void assertDenied(ThrowingCallable call) {
    assertRejected(call, "PERMISSION_DENIED: etcdserver: permission denied");
  }

  @Test
  void notEnabled_rootIsNeededFirst() {
    try (Served served = open()) {
      Login anonymous = Login.anonymous(served.channel());
      ThrowingCallable enable =
          () -> anonymous.auth().authEnable(AuthEnableRequest.getDefaultInstance());
      assertRejected(
          () -> Login.of(served.channel(), "root", "r"),
          "FAILED_PRECONDITION: etcdserver: authentication is not enabled");
      assertRejected(enable, "FAILED_PRECONDITION: etcdserver: root user does not exist");
      anonymous.addUser("root", "r");
      assertRejected(enable, "FAILED_PRECONDITION: etcdserver: root user does not have root role");
      assertThat(anonymous.auth().authStatus(AuthStatusRequest.getDefaultInstance()).getEnabled())
          .isFalse();
      anonymous.put("k");
    }
  }

  @Test
  void enabled_onlyTheCorrectPassword_authenticates() {
    try (Served served = open()) {
      Login root = Login.enable(served.channel());
      assertRejected(
          () -> Login.anonymous(served.channel()).put("k"),
          "INVALID_ARGUMENT: etcdserver: user name is empty");
      for (String name : new String[] {"root", "somebody"}) {
        assertRejected(
            () -> Login.of(served.channel(), name, "wrong"),
            "INVALID_ARGUMENT: etcdserver: authentication failed, invalid user ID or password");
      }
      for (String token : new String[] {"a.b", "", root.token() + "x", "1.1.cm9vdA.AAAA"}) {
        assertRejected(
            () -> new Login(Login.withToken(served.channel(), token), token).put("k"),
            "UNAUTHENTICATED: etcdserver: invalid auth token");
      }
      root.put("k");
      assertThat(root.auth().authStatus(AuthStatusRequest.getDefaultInstance()).getEnabled())
          .isTrue();

      root.auth().authDisable(AuthDisableRequest.getDefaultInstance());
      Login.anonymous(served.channel()).put("k");
      root.auth().authEnable(AuthEnableRequest.getDefaultInstance());
      assertRejected(() -> root.put("k"), "UNAUTHENTICATED: etcdserver: invalid auth token");
    }
  }

  @Test
  void permissions_ofKeysAndRanges_addUp() {
    try (Served served = open()) {
      Login root = Login.enable(served.channel());
      Login user = Login.of(served.channel(), "u", "p");
      assertDenied(() -> user.put("a"));
      root.permit(READWRITE, "a", "");
      user.put("a");
      assertThat(user.range("a", "").getCount()).isEqualTo(1);
      assertDenied(() -> user.put("a0"));
      assertDenied(() -> user.range("a", "b"));

      root.permit(READ, "a", "b");
      root.permit(READ, "b", "d");
      assertThat(user.range("a", "d").getCount()).isEqualTo(1);
      assertDenied(() -> user.put("b"));
      assertDenied(() -> user.range("a", "e"));
      assertDenied(() -> user.range("a", "\0"));

      root.permit(WRITE, "a", "b");
      assertDenied(() -> user.range("a", "b"));
      root.permit(READ, "b", "\0");
      assertThat(user.range("c", "\0").getCount()).isZero();
      root.auth()
          .roleRevokePermission(
              AuthRoleRevokePermissionRequest.newBuilder()
                  .setRole("team")
                  .setKey(Served.bytes("b"))
                  .setRangeEnd(Served.bytes("\0"))
                  .build());
      assertDenied(() -> user.range("d", ""));
    }
  }

  @Test
  void users_invalidRequests_getEtcdsErrors() {
    try (Served served = open()) {
      Login root = Login.enable(served.channel());
      assertRejected(
          () -> root.addUser("", "x"), "INVALID_ARGUMENT: etcdserver: user name is empty");
      assertRejected(
          () -> root.addUser("u", "x"),
          "FAILED_PRECONDITION: etcdserver: user name already exists");
      assertRejected(
          () -> root.grant("v", "team"), "FAILED_PRECONDITION: etcdserver: user name not found");
      assertRejected(
          () -> root.grant("u", "x"), "FAILED_PRECONDITION: etcdserver: role name not found");
      assertRejected(
          () -> root.auth().userRevokeRole(revoke("u", "x")),
          "FAILED_PRECONDITION: etcdserver: role is not granted to the user");
      assertRejected(
          () -> root.auth().roleAdd(AuthRoleAddRequest.newBuilder().setName("team").build()),
          "FAILED_PRECONDITION: etcdserver: role name already exists");
      assertRejected(
          () -> root.permit(READ, "b", "a"),
          "INVALID_ARGUMENT: etcdserver: invalid auth management");
      assertRejected(
          () -> root.auth().userRevokeRole(revoke("root", "root")),
          "INVALID_ARGUMENT: etcdserver: invalid auth management");
      assertRejected(
          () -> root.auth().userDelete(AuthUserDeleteRequest.newBuilder().setName("root").build()),
          "INVALID_ARGUMENT: etcdserver: invalid auth management");
    }
  }

  private static AuthUserRevokeRoleRequest revoke(String user, String role) {
    return AuthUserRevokeRoleRequest.newBuilder().setName(user).setRole(role).build();
  }

  @Test
  void users_seeThemselves_rootSeesAll() {
    try (Served served = open()) {
      Login root = Login.enable(served.channel());
      Login user = Login.of(served.channel(), "u", "p");
      AuthUserGetRequest own = AuthUserGetRequest.newBuilder().setName("u").build();
      assertThat(user.auth().userGet(own).getRolesList()).containsExactly("team");
      user.auth().roleGet(AuthRoleGetRequest.newBuilder().setRole("team").build());
      assertDenied(
          () -> user.auth().userGet(AuthUserGetRequest.newBuilder().setName("root").build()));
      assertDenied(() -> user.auth().userList(AuthUserListRequest.getDefaultInstance()));
      assertDenied(() -> user.addUser("v", "p"));
      assertThat(root.auth().userList(AuthUserListRequest.getDefaultInstance()).getUsersList())
          .containsExactly("root", "u");
      assertThat(root.auth().roleList(AuthRoleListRequest.getDefaultInstance()).getRolesList())
          .containsExactly("team");
    }
  }

  @Test
  void password_changed_invalidatesOlderTokens() {
    try (Served served = open()) {
      Login root = Login.enable(served.channel());
      root.permit(READWRITE, "a", "");
      Login user = Login.of(served.channel(), "u", "p");
      user.put("a");
      root.auth()
          .userChangePassword(
              AuthUserChangePasswordRequest.newBuilder().setName("u").setPassword("q").build());
      assertRejected(() -> user.put("a"), "UNAUTHENTICATED: etcdserver: invalid auth token");
      assertThatThrownBy(() -> Login.of(served.channel(), "u", "p"));
      Login.of(served.channel(), "u", "q").put("a");
      root.auth()
          .userAdd(
              AuthUserAddRequest.newBuilder()
                  .setName("certified")
                  .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                  .build());
      assertThatThrownBy(() -> Login.of(served.channel(), "certified", ""))
          .hasMessageContaining("password was given for no password user");
    }
  }

  @Test
  @NeedsSockets
  void role_ofManyUsers_deletedAtOnce() {
    try (Served served = open()) {
      Login root = Login.enable(served.channel());
      for (int i = 0; i < 150; i++) {
        root.addUser("u" + i, "p");
        root.grant("u" + i, "team");
      }
      root.auth().roleDelete(AuthRoleDeleteRequest.newBuilder().setRole("team").build());
      assertThat(
              root.auth()
                  .userGet(AuthUserGetRequest.newBuilder().setName("u149").build())
                  .getRolesList())
          .isEmpty();
    }
  }

  @Test
  void gatewayKeys_deletedByTheApplication_allClientsAreRejected() {
    try (Served served = open()) {
      Login root = Login.enable(served.channel());
      served.store().kv().delete(KeyRange.all(), o -> o);
      ThrowingCallable put = () -> Login.anonymous(served.channel()).put("k");
      assertRejected(put, "INVALID_ARGUMENT: etcdserver: user name is empty");
      await().until(() -> served.store().kv().get(ReservedKeys.of("auth/state")).exists());
      assertRejected(put, "INVALID_ARGUMENT: etcdserver: user name is empty");
      assertRejected(() -> root.put("k"), "UNAUTHENTICATED: etcdserver: invalid auth token");

      served.gateway().close();
      assertThatThrownBy(() -> putAtNewGateway(served.store()))
          .hasMessage("INVALID_ARGUMENT: etcdserver: user name is empty");
      served.store().kv().delete(KeyRange.all(), o -> o);
      putAtNewGateway(served.store());
    }
  }

  private static void putAtNewGateway(ReplicatedStore store) {
    try (EtcdGateway gateway =
        EtcdGateway.open(store, GatewayConfig.builder().listen("127.0.0.1:0").build())) {
      ManagedChannel channel = Served.channel(gateway);
      try {
        Login.anonymous(channel).put("k");
      } finally {
        channel.shutdownNow();
      }
    }
  }

  @Test
  void gatewayKeys_cannotBeReadOrChanged() {
    try (Served served = open()) {
      Login root = Login.enable(served.channel());
      root.put("k");
      ByteString all = ByteString.copyFrom(new byte[1]);
      ByteString hidden = ByteString.copyFrom(ReservedKeys.of("auth/state").toByteArray());
      assertThat(served.store().kv().get(ReservedKeys.of("auth/state")).exists()).isTrue();
      assertThat(root.range(all, all).getKvsList()).hasSize(1);
      assertDenied(() -> root.range(hidden, ByteString.EMPTY));
      assertDenied(() -> root.range(hidden, all));
      assertDenied(() -> root.kv().put(PutRequest.newBuilder().setKey(hidden).build()));
      root.kv().deleteRange(DeleteRangeRequest.newBuilder().setKey(all).setRangeEnd(all).build());
      Login.of(served.channel(), "u", "p");
    }
  }
}
