package io.replistore.client.internal.route;

import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.client.internal.transport.CallFailure;
import io.replistore.client.internal.transport.Connection;
import io.replistore.client.internal.transport.Loop;
import io.replistore.client.internal.transport.Rejection;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.gateway.shaded.etcd.AuthGrpc;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthenticateRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthenticateResponse;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The token of this client. One login at a time serves all who wait. Only used on the loop. */
public final class Login {
  private static final Duration TIMEOUT_MIN = Duration.ofSeconds(5);
  private static final Duration TIMEOUT_MAX = Duration.ofMinutes(1);
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(3);
  private static final CompletableFuture<Boolean> NO = CompletableFuture.completedFuture(false);

  private final Optional<User> user;
  private final Loop loop;
  private final Executor blocking;
  private final Set<Connection> checking = new HashSet<>();

  /** Each attempt costs the server a password hash. */
  private final Backoff backoff = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(10));

  /**
   * A server also hashes the passwords of abandoned logins, so with a short timeout, clients that
   * log in together keep each other from succeeding. It is short only after a success, when
   * sessions may depend on a fast failover.
   */
  private Duration timeout = TIMEOUT_MAX;

  private String token = "";
  private boolean isNeeded;
  private boolean hasSucceeded;
  private @Nullable CompletableFuture<Void> running;
  private @Nullable StoreException rejection;
  private long rejectedUntilNanos;

  /** The credentials. {@code password} is the application's, and may block. */
  public record User(String name, Supplier<char[]> password) {}

  public Login(Optional<User> user, Loop loop, Executor blocking) {
    this.user = user;
    this.loop = loop;
    this.blocking = blocking;
    this.isNeeded = user.isPresent();
  }

  /** Empty if there is none. */
  public String token() {
    return token;
  }

  /** Whether {@link #run} must succeed before a request is sent. */
  public boolean isNeeded() {
    return isNeeded;
  }

  /** The server has rejected {@code sent}. Returns false if a retry cannot help. */
  public boolean invalidate(String sent, Rejection reason) {
    if (user.isEmpty() && reason == Rejection.NO_USER) {
      reject(new NotPermittedException("a request without a user", "cluster; set the option user"));
      return false;
    }
    if (user.isPresent() && sent.equals(token)) {
      token = "";
      isNeeded = true;
    }
    return true;
  }

  /**
   * Drops the token if the server responds only to calls without it. etcd's token names a log
   * index, and a restored etcd waits for that index instead of rejecting the token.
   */
  void checkToken(Connection connection) {
    String checked = token;
    if (checked.isEmpty() || !checking.add(connection)) {
      return;
    }
    // Responses before and after the timeout rule out a server that is only paused or busy.
    var _ =
        responds(connection)
            .thenCompose(isUp -> isUp ? timesOut(connection, checked) : NO)
            .thenCompose(isStuck -> isStuck ? responds(connection) : NO)
            .thenAccept(isAtFault -> {
              checking.remove(connection);
              if (isAtFault) {
                invalidate(checked, Rejection.TOKEN);
              }
            });
  }

  private static CompletableFuture<Boolean> responds(Connection connection) {
    return probe(connection, "", CHECK_TIMEOUT.dividedBy(3))
        .handle((response, failure) ->
            failure == null || CallFailure.rejectionOf(failure) == Rejection.NO_USER);
  }

  private static CompletableFuture<Boolean> timesOut(Connection connection, String token) {
    return probe(connection, token, CHECK_TIMEOUT)
        .handle((response, failure) ->
            failure != null && CallFailure.rejectionOf(failure) == Rejection.TIMED_OUT);
  }

  private static CompletableFuture<?> probe(Connection connection, String token, Duration timeout) {
    return connection.call(
        KVGrpc.getTxnMethod(),
        KvPb.TxnRequest.getDefaultInstance(),
        new Connection.Headers(true, token, timeout));
  }

  private void reject(StoreException reason) {
    rejection = reason;
    rejectedUntilNanos = loop.nanos() + backoff.next().toNanos();
  }

  /** Why the credentials do not work; null unless they were rejected. */
  public @Nullable StoreException rejection() {
    // Without a user there is no login whose success could end it.
    return user.isEmpty() && loop.nanos() - rejectedUntilNanos > 0 ? null : rejection;
  }

  /** The exception for an operation that the server has denied. */
  public NotPermittedException denied(String operation) {
    return new NotPermittedException(
        operation,
        user.map(one -> "roles of the user " + one.name())
            .orElse("roles of this client's certificate"));
  }

  /** Completes when there is a token, or fails with the rejection or the failure of the call. */
  public CompletableFuture<Void> run(Connection connection) {
    assert loop.isCurrent();
    if (running != null) {
      return running;
    }
    if (rejection != null && loop.nanos() - rejectedUntilNanos < 0) {
      return CompletableFuture.failedFuture(rejection);
    }
    User credentials = user.orElseThrow();
    CompletableFuture<Void> done = new CompletableFuture<>();
    running = done;
    var _ =
        Futures.of(() -> CompletableFuture.supplyAsync(() -> request(credentials), blocking))
            .whenCompleteAsync((request, failure) -> {}, loop)
            .thenCompose(request -> send(connection, request))
            .whenComplete((response, failure) -> finish(credentials, response, failure, done));
    return done;
  }

  private CompletableFuture<AuthenticateResponse> send(
      Connection connection, AuthenticateRequest request) {
    CompletableFuture<AuthenticateResponse> response =
        connection.call(
            AuthGrpc.getAuthenticateMethod(), request, new Connection.Headers(true, "", timeout));
    loop.schedule(TIMEOUT_MIN, () -> failIfSilent(connection, response));
    return response;
  }

  /** All endpoints wait for this login, so only a server that responds gets the long timeout. */
  private void failIfSilent(Connection connection, CompletableFuture<?> login) {
    if (login.isDone()) {
      return;
    }
    var _ =
        probe(connection, "", TIMEOUT_MIN)
            .whenComplete((response, failure) -> {
              if (failure != null && CallFailure.rejectionOf(failure) == Rejection.TIMED_OUT) {
                login.completeExceptionally(failure);
              } else {
                loop.schedule(TIMEOUT_MIN, () -> failIfSilent(connection, login));
              }
            });
  }

  private static AuthenticateRequest request(User credentials) {
    return AuthenticateRequest.newBuilder()
        .setName(credentials.name())
        .setPassword(new String(credentials.password().get()))
        .build();
  }

  private void finish(
      User credentials,
      @Nullable AuthenticateResponse response,
      @Nullable Throwable failure,
      CompletableFuture<Void> done) {
    running = null;
    Rejection reason = failure == null ? null : CallFailure.rejectionOf(failure);
    if (failure == null || reason == Rejection.AUTH_DISABLED) {
      token = response == null ? "" : response.getToken();
      isNeeded = false;
      hasSucceeded = true;
      rejection = null;
      backoff.reset();
      timeout = TIMEOUT_MIN;
      done.complete(null);
    } else if (reason == Rejection.WRONG_PASSWORD) {
      // A password that has worked is being rotated. Views and recipes must retry, not end.
      StoreException wrong =
          hasSucceeded
              ? new UnavailableException(
                  "the password of the user "
                      + credentials.name()
                      + " is no longer accepted; the request was not applied")
              : new NotPermittedException(
                  "the user " + credentials.name() + " with this password", "cluster");
      reject(wrong);
      done.completeExceptionally(wrong);
    } else {
      if (reason == Rejection.TIMED_OUT) {
        timeout = TIMEOUT_MAX;
      }
      done.completeExceptionally(Futures.cause(failure));
    }
  }
}
