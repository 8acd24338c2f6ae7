package io.replistore.client.internal.route;

import io.replistore.api.StoreLimits;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.client.internal.transport.CallFailure;
import io.replistore.client.internal.transport.Connection;
import io.replistore.client.internal.transport.Loop;
import io.replistore.client.internal.transport.Rejection;
import io.replistore.client.internal.wire.ServerLimits;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.frontend.InFlightLimit;
import io.replistore.core.time.Ticker;
import io.replistore.gateway.shaded.google.protobuf.Message;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Sends calls to the current endpoint, and retries those for which that is safe. A write is only
 * sent again after a {@link Rejection} that proves that it was not applied, or with one of the
 * {@link WriteIds}.
 */
public final class Calls {
  /** A timeout that is shorter than this says nothing about the endpoint. */
  private static final long TELLING_NANOS = Duration.ofSeconds(1).toNanos();

  private static final Duration RETRY_MIN = Duration.ofMillis(20);
  private static final Duration RETRY_MAX = Duration.ofMillis(500);

  private final Loop loop;
  private final Router router;
  private final Login login;
  private final Position position;
  private final StoreLimits limits;
  private final InFlightLimit writes;
  private final InFlightLimit reads;
  private final InFlightLimit renewals;
  private final long writeBytesMax;
  private final AtomicLong writeBytes = new AtomicLong();

  // Only used on the loop.
  private final Set<Pending<?, ?>> open = new LinkedHashSet<>();
  private final Set<Pending<?, ?>> parked = new LinkedHashSet<>();
  private final Set<Runnable> pauses = new HashSet<>();
  private final WriteIds ids = new WriteIds();
  private boolean isClosed;

  public Calls(
      Loop loop,
      Router router,
      Login login,
      Position position,
      StoreLimits limits,
      MemoryBudget memory) {
    this.loop = loop;
    this.router = router;
    this.login = login;
    this.position = position;
    this.limits = limits;
    writes = new InFlightLimit("pendingRequestsMax", limits.pendingRequestsMax());
    reads = new InFlightLimit("waitingReadsMax", limits.waitingReadsMax());
    renewals = new InFlightLimit("waitingReadsMax", limits.waitingReadsMax());
    writeBytesMax = memory.bytes(MemoryBudget.Row.PENDING_WRITES);
    router.addListener(this::onRouteChanged);
  }

  public int pendingWrites() {
    return writes.count();
  }

  public int pendingReads() {
    return reads.count();
  }

  /**
   * Any thread. The future completes on the loop. It fails with a {@link StoreException}, or with a
   * {@link CallFailure} if only the request can explain the rejection.
   */
  public <Q extends Message, A> CompletableFuture<A> send(Call<Q, A> call, Deadline deadline) {
    if (!call.kind().isWrite()) {
      return (call.kind() == Call.Kind.RENEWAL ? renewals : reads)
          .admit(() -> submit(call, deadline));
    }
    long bytes = call.request().getSerializedSize();
    long before = writeBytes.getAndAdd(bytes);
    CompletableFuture<A> response =
        before > 0 && before + bytes > writeBytesMax
            ? CompletableFuture.failedFuture(
                new OverloadedException(
                    "the share of memoryBytes for pending writes", writeBytesMax))
            : writes.admit(() -> submit(call, deadline));
    return response.whenComplete((result, failure) -> writeBytes.addAndGet(-bytes));
  }

  private <Q extends Message, A> CompletableFuture<A> submit(Call<Q, A> call, Deadline deadline) {
    Pending<Q, A> pending = new Pending<>(call, deadline);
    try {
      loop.execute(pending::start);
    } catch (RejectedExecutionException e) {
      pending.result.completeExceptionally(new StoreClosedException());
    }
    return pending.result;
  }

  /** Completes after {@code delay}, or at the close. Only on the loop. */
  public CompletableFuture<Void> pause(Duration delay) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    if (isClosed) {
      over.complete(null);
    } else {
      Runnable end = () -> over.complete(null);
      pauses.add(end);
      loop.schedule(
          delay,
          () -> {
            pauses.remove(end);
            end.run();
          });
    }
    return over;
  }

  private void onRouteChanged() {
    assert loop.isCurrent();
    if (!parked.isEmpty() && (router.reachable() != null || login.rejection() != null)) {
      List<Pending<?, ?>> waiting = List.copyOf(parked);
      parked.clear();
      waiting.forEach(Pending::dispatch);
    }
  }

  /** Fails all calls, and all later ones. On the loop. */
  public void close() {
    isClosed = true;
    List.copyOf(pauses).forEach(Runnable::run);
    for (Pending<?, ?> pending : List.copyOf(open)) {
      pending.fail(
          pending.isInFlight && pending.call.kind().isWrite()
              ? new IndeterminateException("the client was closed while the write was in flight")
              : new StoreClosedException());
    }
  }

  /** One call, over all its attempts. */
  private final class Pending<Q extends Message, A> {
    final Call<Q, A> call;
    final Deadline deadline;
    final CompletableFuture<A> result = new CompletableFuture<>();
    boolean isInFlight;
    private final WriteIds.Attempts attempts = ids.new Attempts();

    /** From before the first attempt that may have been applied, whose revision a retry returns. */
    private Position.Floor floor = position.floor();

    private boolean hasLoggedInAgain;
    private @Nullable Backoff backoff;
    private @Nullable Throwable lastFailure;
    private Ticker.@Nullable Timer expiry;

    Pending(Call<Q, A> call, Deadline deadline) {
      this.call = call;
      this.deadline = deadline;
    }

    void start() {
      if (isClosed) {
        result.completeExceptionally(new StoreClosedException());
      } else {
        open.add(this);
        dispatch();
      }
    }

    void dispatch() {
      assert loop.isCurrent();
      if (result.isDone()) {
        return;
      }
      Endpoint endpoint = endpoint();
      Connection connection = endpoint == null ? null : endpoint.connection();
      StoreException rejection = login.rejection();
      if (endpoint == null && rejection != null) {
        fail(rejection);
      } else if (attempts.mayBeApplied() && floor.epoch() != position.epoch()) {
        fail(
            new IndeterminateException(
                "the cluster was restored or replaced after the write was sent"));
      } else if (deadline.isOver()) {
        expire();
      } else if (endpoint == null || connection == null) {
        parked.add(this);
        watchDeadline();
      } else if (login.isNeeded()) {
        watchDeadline();
        var _ = login.run(connection).whenComplete((done, failure) -> onLogin(failure));
      } else if (call.kind() != Call.Kind.RENEWAL && endpoint.link().isFull()) {
        watchDeadline();
        endpoint.link().await(this::dispatch);
      } else {
        send(endpoint, connection);
      }
    }

    private @Nullable Endpoint endpoint() {
      if (call.kind() == Call.Kind.SERIALIZABLE) {
        return router.reachable();
      }
      return attempts.mayBeApplied() ? router.deduplicating() : router.current();
    }

    private void onLogin(@Nullable Throwable failure) {
      if (failure == null) {
        dispatch();
      } else if (failure instanceof StoreException rejection) {
        fail(rejection);
      } else {
        retryLater(failure);
      }
    }

    private void send(Endpoint endpoint, Connection connection) {
      boolean needsLeader = call.kind() != Call.Kind.SERIALIZABLE;
      attempts.begin(call.kind().isWrite() ? endpoint.ticket() : null);
      Connection.Headers headers =
          new Connection.Headers(
              needsLeader, login.token(), deadline.left(), attempts.extensions(call.extensions()));
      floor = attempts.mayBeApplied() ? floor : position.floor();
      long sentNanos = loop.nanos();
      isInFlight = true;
      CompletableFuture<A> attempt =
          connection.call(
              attempts.method(call.method()),
              call.request(),
              headers,
              call.onReplies().andThen(replies -> endpoint.onReplies(connection, replies)));
      endpoint
          .link()
          .track(call, /* isRepeatable= */ !call.kind().isWrite() || attempts.hasId(), attempt);
      var _ =
          attempt.whenComplete((response, failure) -> {
            isInFlight = false;
            if (failure instanceof CallFailure failed) {
              if (failed.rejection() == Rejection.TIMED_OUT
                  && loop.nanos() - sentNanos >= TELLING_NANOS) {
                endpoint.onTimeout(connection);
              }
              onFailure(endpoint, connection, failed, headers.token());
            } else {
              if (needsLeader) {
                endpoint.onResponse();
              }
              position.observe(call.header().apply(response), floor, call.kind().isLinearizable());
              finish();
              result.complete(response);
            }
          });
    }

    private void onFailure(Endpoint endpoint, Connection over, CallFailure failure, String token) {
      endpoint.onReplies(over, failure.replies());
      if (attempts.onFailure(failure)) {
        retryLater(failure);
        return;
      }
      StoreException atLimit = ServerLimits.rejection(failure.replies());
      if (atLimit != null) {
        fail(atLimit);
        return;
      }
      switch (failure.rejection()) {
        case NO_LEADER -> {
          endpoint.onNoLeader(over, failure);
          retryLater(failure);
        }
        case NOT_STARTED -> retryLater(failure);
        case TOKEN, NO_USER -> onTokenRejected(failure, token);
        case DENIED -> fail(login.denied(call.name()));
        case OVERLOADED ->
            fail(
                new OverloadedException(
                    "the server is at a limit, and this client's number of open requests",
                    open.size()));
        case NO_SPACE -> {
          NoSpaceException full =
              new NoSpaceException(
                  "the store is full: it has reached its quota or filled a volume; nothing was changed; delete keys and compact, or see the members' health for the limit to raise",
                  limits.quotaBytes(),
                  limits.quotaBytes());
          fail(
              failure.isFromGateway()
                  ? full
                  : new IndeterminateException(
                      "etcd is full, but may have applied the write", full));
        }
        case RESPONSE_TOO_LARGE ->
            fail(
                call.kind().isWrite()
                    ? unknown(endpoint, failure)
                    : new ResponseTooLargeException(
                        limits.responseBytesMax(), limits.responseBytesMax() + 1));
        case REQUEST_TOO_LARGE -> {
          int bytes = call.request().getSerializedSize();
          fail(
              new LimitExceededException(
                  "the server's requestBytesMax",
                  bytes,
                  Math.min(limits.requestBytesMax(), bytes - 1)));
        }
        case COMPACTED,
            FUTURE_REVISION,
            KEY_NOT_FOUND,
            LEASE_NOT_FOUND,
            LEASE_EXISTS,
            NO_KEY_TTL,
            TTL_TOO_LARGE,
            TOO_MANY_OPERATIONS ->
            fail(failure);
        case TIMED_OUT, WRONG_PASSWORD, AUTH_DISABLED, UNKNOWN -> {
          if (call.kind().isWrite()) {
            fail(unknown(endpoint, failure));
          } else {
            retryLater(failure);
          }
        }
      }
    }

    private IndeterminateException unknown(Endpoint endpoint, CallFailure failure) {
      return new IndeterminateException(
          "the write was sent to "
              + endpoint.address()
              + " and may have been applied: "
              + failure.getMessage(),
          failure);
    }

    private void onTokenRejected(CallFailure failure, String token) {
      if (!login.invalidate(token, failure.rejection())) {
        fail(Objects.requireNonNull(login.rejection()));
      } else if (hasLoggedInAgain) {
        retryLater(failure); // The roles keep changing, or tokens are very short-lived.
      } else {
        hasLoggedInAgain = true;
        dispatch();
      }
    }

    private void retryLater(Throwable failure) {
      lastFailure = failure;
      if (backoff == null) {
        backoff = new Backoff(RETRY_MIN, RETRY_MAX);
      }
      loop.schedule(Collections.min(List.of(backoff.next(), deadline.left())), this::dispatch);
    }

    /** An attempt in flight has the same deadline, and ends by itself. */
    private void watchDeadline() {
      if (expiry == null && !result.isDone()) {
        expiry =
            loop.schedule(
                deadline.left(),
                () -> {
                  if (!isInFlight) {
                    expire();
                  }
                });
      }
    }

    /** No attempt is in flight. */
    private void expire() {
      StoreException late =
          router.current() == null
              ? router.outage()
              : new DeadlineExceededException(deadline.timeout());
      if (lastFailure != null) {
        late.addSuppressed(lastFailure);
      }
      fail(late);
    }

    void fail(RuntimeException failure) {
      finish();
      result.completeExceptionally(attempts.outcomeAfter(failure));
    }

    private void finish() {
      open.remove(this);
      if (expiry != null) {
        parked.remove(this);
        expiry.cancel();
      }
    }
  }
}
