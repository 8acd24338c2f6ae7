package io.replistore.gateway.service.admin;

import io.replistore.api.Header;
import io.replistore.gateway.auth.Authenticator;
import io.replistore.gateway.auth.Role;
import io.replistore.gateway.auth.User;
import io.replistore.gateway.auth.UserChanges;
import io.replistore.gateway.auth.UserStore.Edit;
import io.replistore.gateway.auth.Users;
import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.GatewayContext;
import io.replistore.gateway.shaded.etcd.AuthGrpc;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthRoleDeleteRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthRoleGetRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthRoleGetResponse;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthRoleGrantPermissionRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthRoleListResponse;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthStatusResponse;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserAddRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserChangePasswordRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserGetRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserGetResponse;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserListResponse;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthenticateRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthenticateResponse;
import io.replistore.gateway.shaded.etcd.HeaderPb.ResponseHeader;
import io.replistore.gateway.shaded.etcd.PermissionPb.Permission;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.google.protobuf.Message;
import io.replistore.gateway.shaded.grpc.MethodDescriptor;
import io.replistore.gateway.shaded.grpc.MethodDescriptor.PrototypeMarshaller;
import io.replistore.gateway.translate.EtcdStatus;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The Auth service. Each call has already been authorized. */
public final class AuthCalls {
  /** Keeps transactions within the operation limit. */
  private static final int USERS_AT_A_TIME = 100;

  /** The permission of root, whose role need not be stored. */
  private static final Permission EVERYTHING =
      Permission.newBuilder()
          .setPermType(Permission.Type.READWRITE)
          .setRangeEnd(ByteString.copyFrom(new byte[] {0}))
          .build();

  private final GatewayContext context;
  private final Authenticator authenticator;

  public AuthCalls(GatewayContext context) {
    this.context = context;
    this.authenticator = context.authenticator();
  }

  public List<Call<?, ?>> all() {
    return List.of(
        new Call.Single<>(AuthGrpc.getAuthenticateMethod(), this::authenticate),
        read(AuthGrpc.getAuthStatusMethod(), (request, users) -> status(users)),
        change(AuthGrpc.getAuthEnableMethod(), request -> UserChanges.enable()),
        change(AuthGrpc.getAuthDisableMethod(), request -> UserChanges.disable()),
        read(
            AuthGrpc.getUserListMethod(),
            (request, users) ->
                AuthUserListResponse.newBuilder().addAllUsers(users.userNames()).build()),
        read(AuthGrpc.getUserGetMethod(), AuthCalls::user),
        changeLater(AuthGrpc.getUserAddMethod(), this::addUser),
        change(
            AuthGrpc.getUserDeleteMethod(), request -> UserChanges.deleteUser(request.getName())),
        changeLater(AuthGrpc.getUserChangePasswordMethod(), this::changePassword),
        change(
            AuthGrpc.getUserGrantRoleMethod(),
            request -> UserChanges.grantRole(request.getUser(), request.getRole())),
        change(
            AuthGrpc.getUserRevokeRoleMethod(),
            request -> UserChanges.revokeRole(request.getName(), request.getRole())),
        read(
            AuthGrpc.getRoleListMethod(),
            (request, users) ->
                AuthRoleListResponse.newBuilder().addAllRoles(users.roleNames()).build()),
        read(AuthGrpc.getRoleGetMethod(), AuthCalls::role),
        change(AuthGrpc.getRoleAddMethod(), request -> UserChanges.addRole(request.getName())),
        new Call.Single<>(
            AuthGrpc.getRoleDeleteMethod(),
            (request, caller) ->
                deleteRole(request, caller)
                    .thenApply(header -> response(AuthGrpc.getRoleDeleteMethod(), header))),
        change(AuthGrpc.getRoleGrantPermissionMethod(), AuthCalls::grantPermission),
        change(
            AuthGrpc.getRoleRevokePermissionMethod(),
            request ->
                UserChanges.revokePermission(
                    request.getRole(), request.getKey(), request.getRangeEnd())));
  }

  private <Q extends Message, A extends Message> Call<Q, A> read(
      MethodDescriptor<Q, A> method, BiFunction<Q, Users, A> response) {
    return new Call.Single<>(
        method,
        (request, caller) ->
            authenticator
                .users()
                .fresh()
                .thenApply(users -> with(context.header(caller), response.apply(request, users))));
  }

  private <Q extends Message, A extends Message> Call<Q, A> change(
      MethodDescriptor<Q, A> method, Function<Q, Edit> edit) {
    return changeLater(method, request -> CompletableFuture.completedFuture(edit.apply(request)));
  }

  private <Q extends Message, A extends Message> Call<Q, A> changeLater(
      MethodDescriptor<Q, A> method, Function<Q, CompletableFuture<Edit>> edit) {
    return new Call.Single<>(
        method,
        (request, caller) -> {
          requireWhole(caller);
          return edit.apply(request)
              .thenCompose(made -> apply(made, caller))
              .thenApply(header -> response(method, header));
        });
  }

  /** A change commits only if the users are unchanged, so this authorizes it atomically. */
  private CompletableFuture<Header> apply(Edit edit, Caller caller) {
    return authenticator.users().change(edit.after(caller.permit()::require));
  }

  /** A client that is restricted to a view could otherwise lock out all others. */
  private void requireWhole(Caller caller) {
    if (!authenticator.isWhole(caller.store())) {
      throw EtcdStatus.NOT_PERMITTED.exception();
    }
  }

  private <A extends Message> A response(MethodDescriptor<?, A> method, Header header) {
    PrototypeMarshaller<A> marshaller = (PrototypeMarshaller<A>) method.getResponseMarshaller();
    return with(context.header(header), Objects.requireNonNull(marshaller.getMessagePrototype()));
  }

  /** Adds a header, which is the first field of every response. */
  @SuppressWarnings("unchecked") // A builder builds the type that it was created from.
  private static <A extends Message> A with(ResponseHeader header, A response) {
    return (A)
        response.toBuilder()
            .setField(response.getDescriptorForType().findFieldByNumber(1), header)
            .build();
  }

  private CompletableFuture<AuthenticateResponse> authenticate(
      AuthenticateRequest request, Caller caller) {
    return authenticator
        .authenticate(request.getName(), request.getPassword())
        .thenApply(token ->
            AuthenticateResponse.newBuilder()
                .setHeader(context.header(caller))
                .setToken(token)
                .build());
  }

  private static AuthStatusResponse status(Users users) {
    return AuthStatusResponse.newBuilder()
        .setEnabled(users.isOn())
        .setAuthRevision(users.revision())
        .build();
  }

  private static AuthUserGetResponse user(AuthUserGetRequest request, Users users) {
    User user = users.user(request.getName()).orElseThrow(EtcdStatus.USER_NOT_FOUND::exception);
    return AuthUserGetResponse.newBuilder().addAllRoles(user.roles()).build();
  }

  private static AuthRoleGetResponse role(AuthRoleGetRequest request, Users users) {
    Role role = users.role(request.getRole()).orElseThrow(EtcdStatus.ROLE_NOT_FOUND::exception);
    return AuthRoleGetResponse.newBuilder()
        .addAllPerm(request.getRole().equals(Role.ROOT) ? List.of(EVERYTHING) : role.permissions())
        .build();
  }

  private CompletableFuture<Edit> addUser(AuthUserAddRequest request) {
    String name = request.getName();
    if (request.getOptions().getNoPassword()) {
      return CompletableFuture.completedFuture(UserChanges.addUser(name, Optional.empty()));
    }
    requirePlain(request.getPassword(), request.getHashedPassword());
    return authenticator
        .hash(request.getPassword())
        .thenApply(hash -> UserChanges.addUser(name, Optional.of(hash)));
  }

  /** An empty password disables password login. */
  private CompletableFuture<Edit> changePassword(AuthUserChangePasswordRequest request) {
    requirePlain(request.getPassword(), request.getHashedPassword());
    CompletableFuture<String> hash =
        request.getPassword().isEmpty()
            ? CompletableFuture.completedFuture("")
            : authenticator.hash(request.getPassword());
    return hash.thenApply(made -> UserChanges.changePassword(request.getName(), made));
  }

  private static void requirePlain(String password, String hashed) {
    if (password.isEmpty() && !hashed.isEmpty()) {
      throw EtcdStatus.PASSWORD_HASHED.exception();
    }
  }

  private static Edit grantPermission(AuthRoleGrantPermissionRequest request) {
    if (!request.hasPerm()) {
      throw EtcdStatus.PERMISSION_MISSING.exception();
    }
    return UserChanges.grantPermission(request.getName(), request.getPerm());
  }

  private CompletableFuture<Header> deleteRole(AuthRoleDeleteRequest request, Caller caller) {
    requireWhole(caller);
    return apply(UserChanges.deleteRole(request.getRole(), USERS_AT_A_TIME), caller)
        .thenCompose(header ->
            authenticator.users().now().role(request.getRole()).isPresent()
                ? deleteRole(request, caller)
                : CompletableFuture.completedFuture(header));
  }
}
