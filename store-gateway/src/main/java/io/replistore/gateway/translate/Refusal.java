package io.replistore.gateway.translate;

import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import java.util.Objects;

/**
 * What a client is told when its request is refused. Clients compare the texts, so they are those
 * of etcd.
 */
public enum Refusal {
  /** A key is empty. */
  KEY_EMPTY(Status.INVALID_ARGUMENT, "etcdserver: key is not provided"),
  /** A put keeps what is not there, or an operation asks for nothing. */
  KEY_NOT_FOUND(Status.INVALID_ARGUMENT, "etcdserver: key not found"),
  /** A put names a value and keeps the old one. */
  VALUE_GIVEN(Status.INVALID_ARGUMENT, "etcdserver: value is provided"),
  /** A put names a lease and keeps the old one. */
  LEASE_GIVEN(Status.INVALID_ARGUMENT, "etcdserver: lease is provided"),
  /** A target or an order that does not exist. */
  SORT_UNKNOWN(Status.INVALID_ARGUMENT, "etcdserver: invalid sort option"),
  /** A transaction changes a key twice. */
  KEY_TWICE(Status.INVALID_ARGUMENT, "etcdserver: duplicate key given in txn request"),
  /** A transaction is too long. */
  TOO_MANY_OPERATIONS(Status.INVALID_ARGUMENT, "etcdserver: too many operations in txn request"),
  /** A request has too many bytes. */
  TOO_LARGE(Status.INVALID_ARGUMENT, "etcdserver: request is too large"),
  /** The history does not go back that far. */
  COMPACTED(Status.OUT_OF_RANGE, "etcdserver: mvcc: required revision has been compacted"),
  /** The store has not come that far. */
  FUTURE_REVISION(Status.OUT_OF_RANGE, "etcdserver: mvcc: required revision is a future revision"),
  /** There is no such lease. */
  LEASE_NOT_FOUND(Status.NOT_FOUND, "etcdserver: requested lease not found"),
  /** The id of a new lease is taken. */
  LEASE_EXISTS(Status.FAILED_PRECONDITION, "etcdserver: lease already exists"),
  /** A lease shall live for too long. */
  LEASE_TOO_LONG(Status.OUT_OF_RANGE, "etcdserver: too large lease TTL"),
  /** The quota is reached. */
  NO_SPACE(Status.RESOURCE_EXHAUSTED, "etcdserver: mvcc: database space exceeded"),
  /** More requests wait than may. */
  TOO_MANY_REQUESTS(Status.RESOURCE_EXHAUSTED, "etcdserver: too many requests"),
  /** A request was begun but not completed. */
  UPLOAD_TIMED_OUT(
      Status.DEADLINE_EXCEEDED,
      "the request did not arrive completely within 10 times requestTimeout and was not executed"),
  /** An answer that does not fit; etcd has no such limit. */
  ANSWER_TOO_LARGE(
      Status.RESOURCE_EXHAUSTED, "the answer is too large; set a limit, and ask for several pages"),
  /** Nobody leads. */
  NO_LEADER(Status.UNAVAILABLE, "etcdserver: no leader"),
  /** No answer in time. A change may have been made. */
  TIMED_OUT(Status.UNAVAILABLE, "etcdserver: request timed out"),
  /** This member is closed or has failed; the others may be well. */
  STOPPED(Status.UNAVAILABLE, "etcdserver: server stopped"),
  /** The member has not been taken in yet. */
  LEARNER(Status.FAILED_PRECONDITION, "etcdserver: rpc not supported for learner"),
  /** The client may not do this. */
  NOT_PERMITTED(Status.PERMISSION_DENIED, "etcdserver: permission denied"),
  /** There is no such member. */
  MEMBER_NOT_FOUND(Status.NOT_FOUND, "etcdserver: member not found"),
  /** An address of a member that cannot be one. */
  MEMBER_URLS_INVALID(Status.INVALID_ARGUMENT, "etcdserver: given member URLs are invalid"),
  /** Another member has the address. */
  MEMBER_URLS_TAKEN(Status.FAILED_PRECONDITION, "etcdserver: Peer URLs already exists"),
  /** There can be no further learner. */
  TOO_MANY_LEARNERS(Status.FAILED_PRECONDITION, "etcdserver: too many learner members in cluster"),
  /** It votes already. */
  NOT_LEARNER(Status.FAILED_PRECONDITION, "etcdserver: can only promote a learner member"),
  /** It is too far behind to vote. */
  LEARNER_BEHIND(
      Status.FAILED_PRECONDITION,
      "etcdserver: can only promote a learner member which is in sync with leader"),
  /** Too few members answer. */
  UNHEALTHY(Status.UNAVAILABLE, "etcdserver: unhealthy cluster"),
  /** Nobody would be left to vote, or another new member is still to come. */
  NOT_ENOUGH_STARTED(
      Status.FAILED_PRECONDITION,
      "etcdserver: re-configuration failed due to not enough started members"),
  /** It cannot lead. */
  BAD_LEADER(Status.FAILED_PRECONDITION, "etcdserver: bad leader transferee"),
  /** Users are not in force. */
  AUTH_NOT_ENABLED(Status.FAILED_PRECONDITION, "etcdserver: authentication is not enabled"),
  /** Users cannot be turned on without this one. */
  ROOT_NOT_FOUND(Status.FAILED_PRECONDITION, "etcdserver: root user does not exist"),
  /** The user that shall manage the others may not. */
  ROOT_ROLE_MISSING(Status.FAILED_PRECONDITION, "etcdserver: root user does not have root role"),
  /** The client does not say who it is, or a new user has no name. */
  USER_EMPTY(Status.INVALID_ARGUMENT, "etcdserver: user name is empty"),
  /** There is such a user already. */
  USER_EXISTS(Status.FAILED_PRECONDITION, "etcdserver: user name already exists"),
  /** A user or a role. */
  NAME_INVALID(Status.INVALID_ARGUMENT, "a name has half of a surrogate pair"),
  /** A new role has no name. */
  ROLE_EMPTY(Status.INVALID_ARGUMENT, "etcdserver: role name is empty"),
  /** There is such a role already. */
  ROLE_EXISTS(Status.FAILED_PRECONDITION, "etcdserver: role name already exists"),
  /** The user does not have the role. */
  ROLE_NOT_GRANTED(Status.FAILED_PRECONDITION, "etcdserver: role is not granted to the user"),
  /** Which permission? */
  PERMISSION_MISSING(Status.INVALID_ARGUMENT, "etcdserver: permission not given"),
  /** The role does not have the permission. */
  PERMISSION_NOT_GRANTED(
      Status.FAILED_PRECONDITION, "etcdserver: permission is not granted to the role"),
  /** No such user, or another password. */
  AUTH_FAILED(
      Status.INVALID_ARGUMENT, "etcdserver: authentication failed, invalid user ID or password"),
  /** The user shows a certificate instead. */
  PASSWORD_UNKNOWN(
      Status.UNKNOWN, "auth: authentication failed, password was given for no password user"),
  /** The token has expired, or its user has changed. Clients then ask for another one. */
  TOKEN_INVALID(Status.UNAUTHENTICATED, "etcdserver: invalid auth token"),
  /** Nobody could manage the users any more. */
  AUTH_MANAGEMENT(Status.INVALID_ARGUMENT, "etcdserver: invalid auth management"),
  /** Other programs make other hashes. */
  PASSWORD_HASHED(
      Status.INVALID_ARGUMENT, "a hash cannot be taken as a password; send the password itself"),
  /** There is no such user. */
  USER_NOT_FOUND(Status.FAILED_PRECONDITION, "etcdserver: user name not found"),
  /** There is no such role. */
  ROLE_NOT_FOUND(Status.FAILED_PRECONDITION, "etcdserver: role name not found"),
  /** Older releases cannot be had. */
  DOWNGRADE_INVALID(Status.INVALID_ARGUMENT, "etcdserver: invalid downgrade target version"),
  /** An election without a leader. */
  ELECTION_NO_LEADER(Status.UNKNOWN, "election: no leader"),
  /** The caller does not lead. */
  ELECTION_NOT_LEADER(Status.UNKNOWN, "election: not leader"),
  /** Whose leadership? */
  ELECTION_LEADER_MISSING(Status.UNKNOWN, "\"leader\" field must be provided"),
  /** The lease of somebody who waited has ended. */
  SESSION_EXPIRED(Status.UNKNOWN, "mutex: session is expired"),
  /** A fault of ours; the log says more. */
  INTERNAL(Status.INTERNAL, "the gateway has failed; its log says why");

  @SuppressWarnings("ImmutableEnumChecker") // It is immutable.
  private final Status status;

  Refusal(Status code, String text) {
    this.status = code.withDescription(text);
  }

  /** The text alone. */
  public String text() {
    return Objects.requireNonNull(status.getDescription());
  }

  /** Code and text. */
  public Status status() {
    return status;
  }

  /** An exception that says this to the client. */
  public StatusRuntimeException exception() {
    return status.asRuntimeException();
  }
}
