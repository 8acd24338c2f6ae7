package io.replistore.gateway.translate;

import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import java.util.Objects;

/**
 * The errors that clients receive for rejected requests. Clients compare the texts, so they are
 * those of etcd.
 */
public enum EtcdStatus {
  KEY_EMPTY(Status.INVALID_ARGUMENT, "etcdserver: key is not provided"),
  /** A put keeps the value or lease of a missing key, or an operation is empty. */
  KEY_NOT_FOUND(Status.INVALID_ARGUMENT, "etcdserver: key not found"),
  /** A put names a value and keeps the old one. */
  VALUE_GIVEN(Status.INVALID_ARGUMENT, "etcdserver: value is provided"),
  /** A put names a lease and keeps the old one. */
  LEASE_GIVEN(Status.INVALID_ARGUMENT, "etcdserver: lease is provided"),
  /** An unknown sort target or order. */
  SORT_UNKNOWN(Status.INVALID_ARGUMENT, "etcdserver: invalid sort option"),
  STREAM_SORTED(Status.UNIMPLEMENTED, "RangeStream does not support custom sort orders"),
  STREAM_FILTERED(Status.UNIMPLEMENTED, "RangeStream does not support revision filters"),
  /** A transaction writes a key twice. */
  KEY_TWICE(Status.INVALID_ARGUMENT, "etcdserver: duplicate key given in txn request"),
  /** A transaction has too many operations. */
  TOO_MANY_OPERATIONS(Status.INVALID_ARGUMENT, "etcdserver: too many operations in txn request"),
  /** A request has too many bytes. */
  TOO_LARGE(Status.INVALID_ARGUMENT, "etcdserver: request is too large"),
  /** A gRPC message is rejected unread. The code is the one that etcd's gRPC library returns. */
  MESSAGE_TOO_LARGE(Status.RESOURCE_EXHAUSTED, "etcdserver: request is too large"),
  /** A gRPC message cannot be parsed. */
  MESSAGE_MALFORMED(Status.INTERNAL, "the request is not a valid protobuf message for this call"),
  /** The revision has been compacted. */
  COMPACTED(Status.OUT_OF_RANGE, "etcdserver: mvcc: required revision has been compacted"),
  /** The revision is in the future. */
  FUTURE_REVISION(Status.OUT_OF_RANGE, "etcdserver: mvcc: required revision is a future revision"),
  /** There is no such lease. */
  LEASE_NOT_FOUND(Status.NOT_FOUND, "etcdserver: requested lease not found"),
  /** The id of a new lease is taken. */
  LEASE_EXISTS(Status.FAILED_PRECONDITION, "etcdserver: lease already exists"),
  /** The TTL is too large. */
  LEASE_TOO_LONG(Status.OUT_OF_RANGE, "etcdserver: too large lease TTL"),
  /** The quota is reached. */
  NO_SPACE(Status.RESOURCE_EXHAUSTED, "etcdserver: mvcc: database space exceeded"),
  /** Too many requests are pending. */
  TOO_MANY_REQUESTS(Status.RESOURCE_EXHAUSTED, "etcdserver: too many requests"),
  /** A request was begun but not completed. */
  UPLOAD_TIMED_OUT(
      Status.DEADLINE_EXCEEDED,
      "the request did not arrive completely within 10 times requestTimeout and was not executed"),
  /** A response is too large; etcd has no such limit. */
  RESPONSE_TOO_LARGE(
      Status.RESOURCE_EXHAUSTED, "the response is too large; set a limit and paginate"),
  LEASE_LIST_TOO_LARGE(
      Status.RESOURCE_EXHAUSTED, "the response is too large; there are too many leases to list"),
  TOO_MANY_USERS(
      Status.RESOURCE_EXHAUSTED,
      "users and roles have reached their size limit; delete users, roles or permissions"),
  NO_LEADER(Status.UNAVAILABLE, "etcdserver: no leader"),
  /** The request timed out. A write may have been committed. */
  TIMED_OUT(Status.UNAVAILABLE, "etcdserver: request timed out"),
  /** This member is closed or has failed; others may be healthy. */
  STOPPED(Status.UNAVAILABLE, "etcdserver: server stopped"),
  /** The member has not been added to the cluster yet. */
  LEARNER(Status.FAILED_PRECONDITION, "etcdserver: rpc not supported for learner"),
  /** The client may not do this. */
  NOT_PERMITTED(Status.PERMISSION_DENIED, "etcdserver: permission denied"),
  /** A client beyond loopback has no certificate, and cannot log in. etcd would admit it. */
  CREDENTIALS_NEEDED(
      Status.PERMISSION_DENIED,
      "etcdserver: permission denied: beyond loopback, a client needs a certificate or a login, but"
          + " authentication is not on; make the gateway require client certificates (store-server:"
          + " --trusted-ca-file), enable authentication through a loopback address, or admit everyone"
          + " with allowPlaintextOutsideLoopback (store-server: list this address with http:// too)"),
  /** There is no such member. */
  MEMBER_NOT_FOUND(Status.NOT_FOUND, "etcdserver: member not found"),
  /** A peer URL is invalid. */
  MEMBER_URLS_INVALID(Status.INVALID_ARGUMENT, "etcdserver: given member URLs are invalid"),
  /** Another member has the address. */
  MEMBER_URLS_TAKEN(Status.FAILED_PRECONDITION, "etcdserver: Peer URLs already exists"),
  /** The learner limit is reached. */
  TOO_MANY_LEARNERS(Status.FAILED_PRECONDITION, "etcdserver: too many learner members in cluster"),
  /** The member is already a voter. */
  NOT_LEARNER(Status.FAILED_PRECONDITION, "etcdserver: can only promote a learner member"),
  /** The learner is too far behind to be promoted. */
  LEARNER_BEHIND(
      Status.FAILED_PRECONDITION,
      "etcdserver: can only promote a learner member which is in sync with leader"),
  /** Too few members are reachable. */
  UNHEALTHY(Status.UNAVAILABLE, "etcdserver: unhealthy cluster"),
  /** No voter would remain, or another new member has not joined yet. */
  NOT_ENOUGH_STARTED(
      Status.FAILED_PRECONDITION,
      "etcdserver: re-configuration failed due to not enough started members"),
  /** The member cannot become leader. */
  BAD_LEADER(Status.FAILED_PRECONDITION, "etcdserver: bad leader transferee"),
  /** Authentication is disabled. */
  AUTH_NOT_ENABLED(Status.FAILED_PRECONDITION, "etcdserver: authentication is not enabled"),
  /** Authentication cannot be enabled without the root user. */
  ROOT_NOT_FOUND(Status.FAILED_PRECONDITION, "etcdserver: root user does not exist"),
  /** The root user lacks the root role. */
  ROOT_ROLE_MISSING(Status.FAILED_PRECONDITION, "etcdserver: root user does not have root role"),
  /** The client is unauthenticated, or a new user has no name. */
  USER_EMPTY(Status.INVALID_ARGUMENT, "etcdserver: user name is empty"),
  /** There is such a user already. */
  USER_EXISTS(Status.FAILED_PRECONDITION, "etcdserver: user name already exists"),
  /** A user or role name is invalid. */
  NAME_INVALID(Status.INVALID_ARGUMENT, "a name contains an unpaired surrogate"),
  /** A new role has no name. */
  ROLE_EMPTY(Status.INVALID_ARGUMENT, "etcdserver: role name is empty"),
  /** There is such a role already. */
  ROLE_EXISTS(Status.FAILED_PRECONDITION, "etcdserver: role name already exists"),
  /** The user does not have the role. */
  ROLE_NOT_GRANTED(Status.FAILED_PRECONDITION, "etcdserver: role is not granted to the user"),
  /** The request has no permission field. */
  PERMISSION_MISSING(Status.INVALID_ARGUMENT, "etcdserver: permission not given"),
  /** The role does not have the permission. */
  PERMISSION_NOT_GRANTED(
      Status.FAILED_PRECONDITION, "etcdserver: permission is not granted to the role"),
  /** The user is unknown, or the password is wrong. */
  AUTH_FAILED(
      Status.INVALID_ARGUMENT, "etcdserver: authentication failed, invalid user ID or password"),
  /** The user authenticates by certificate only. */
  PASSWORD_UNKNOWN(
      Status.UNKNOWN, "auth: authentication failed, password was given for no password user"),
  /** The token has expired, or its user has changed. Clients then log in again. */
  TOKEN_INVALID(Status.UNAUTHENTICATED, "etcdserver: invalid auth token"),
  /** No user could manage users afterwards. */
  AUTH_MANAGEMENT(Status.INVALID_ARGUMENT, "etcdserver: invalid auth management"),
  /** Other programs use other hash formats. */
  PASSWORD_HASHED(
      Status.INVALID_ARGUMENT, "hashed passwords are not supported; send the password itself"),
  USER_NOT_FOUND(Status.FAILED_PRECONDITION, "etcdserver: user name not found"),
  /** There is no such role. */
  ROLE_NOT_FOUND(Status.FAILED_PRECONDITION, "etcdserver: role name not found"),
  /** Downgrades are not supported. */
  DOWNGRADE_INVALID(Status.INVALID_ARGUMENT, "etcdserver: invalid downgrade target version"),
  /** An election without a leader. */
  ELECTION_NO_LEADER(Status.UNKNOWN, "election: no leader"),
  /** The caller is not the leader. */
  ELECTION_NOT_LEADER(Status.UNKNOWN, "election: not leader"),
  /** The request has no leader key. */
  ELECTION_LEADER_MISSING(Status.UNKNOWN, "\"leader\" field must be provided"),
  /** A waiter's lease has expired. */
  SESSION_EXPIRED(Status.UNKNOWN, "mutex: session is expired"),
  /** An internal error; the log has details. */
  INTERNAL(Status.INTERNAL, "internal error; see the gateway's log");

  @SuppressWarnings("ImmutableEnumChecker") // It is immutable.
  private final Status status;

  EtcdStatus(Status code, String text) {
    this.status = code.withDescription(text);
  }

  public String text() {
    return Objects.requireNonNull(status.getDescription());
  }

  public Status status() {
    return status;
  }

  /** An exception that returns this error to the client. */
  public StatusRuntimeException exception() {
    return status.asRuntimeException();
  }
}
