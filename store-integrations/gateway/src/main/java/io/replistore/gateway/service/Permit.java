package io.replistore.gateway.service;

import io.replistore.api.Result;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.internal.WriteCondition;
import io.replistore.api.lease.LeaseId;
import io.replistore.gateway.auth.Access;
import io.replistore.gateway.auth.Authenticator;
import io.replistore.gateway.auth.Users;
import io.replistore.gateway.service.flow.CancellableFuture;
import io.replistore.gateway.shaded.etcd.KvPb.RangeResponse;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import io.replistore.gateway.translate.ErrorMapping;
import io.replistore.gateway.translate.EtcdStatus;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The authorization of one request or watch. It remembers the users that it was granted with, and
 * is checked again whenever newer ones differ.
 */
public final class Permit implements AutoCloseable {
  /** The result of a check that had nothing to wait for. */
  public static final CompletableFuture<Boolean> GRANTED = CompletableFuture.completedFuture(true);

  private final Authenticator authenticator;
  private final Caller caller;
  private final Rule rule;

  // Written with the lock of this object.
  private volatile @Nullable Grant grant;
  private @Nullable Subscription changes;
  private boolean isClosed;

  /** What a client must be allowed to do. */
  @FunctionalInterface
  interface Rule {
    /** Throws the rejection, or fails with it if it has to look at leases. */
    CompletableFuture<Boolean> check(Access access);

    /** The leases on all of whose keys the client needs write permission. */
    default List<LeaseId> writtenLeases(Access access) {
      return List.of();
    }
  }

  private record Grant(Users users, Access access) {}

  Permit(Authenticator authenticator, Caller caller, Rule rule) {
    this.authenticator = authenticator;
    this.caller = caller;
    this.rule = rule;
  }

  /** Grants a permit for {@code rule}, which needs no lease, or throws the rejection. */
  public static Permit granted(Authenticator authenticator, Caller caller, Consumer<Access> rule) {
    Permit permit =
        new Permit(
            authenticator,
            caller,
            access -> {
              rule.accept(access);
              return GRANTED;
            });
    permit.require(authenticator.users().now());
    return permit;
  }

  /** Whether {@code failure} rejects the client, unlike a check that could not be completed. */
  public static boolean isRejection(Throwable failure) {
    return ErrorMapping.unwrapped(failure) instanceof StatusRuntimeException rejection
        && rejection.getStatus().getCode() != Status.Code.UNAVAILABLE;
  }

  /** Checks the rule against {@code users}, unless it was checked against newer ones. */
  CompletableFuture<Boolean> check(Users users) {
    try {
      return apply(users);
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** The same for a rule that needs no lease; throws the rejection. */
  public void require(Users users) {
    if (!apply(users).isDone()) {
      throw new IllegalStateException("this rule has to wait for the store");
    }
  }

  private synchronized CompletableFuture<Boolean> apply(Users users) {
    Grant before = grant;
    Users newest = before != null && users.isOlderThan(before.users()) ? before.users() : users;
    Access access =
        before == null
            ? authenticator.access(newest, caller.token(), caller.certificates())
            : authenticator.renewed(
                before.users(), before.access(), newest, caller.token(), caller.certificates());
    if (!newest.isOn() && caller.needsLogin()) {
      throw EtcdStatus.CREDENTIALS_NEEDED.exception();
    }
    CompletableFuture<Boolean> checked = access.isUnlimited() ? GRANTED : rule.check(access);
    grant = new Grant(newest, access);
    return checked;
  }

  /** The users of the last check. */
  Users users() {
    return Objects.requireNonNull(grant).users();
  }

  /** What they let the client do. */
  public Access access() {
    return Objects.requireNonNull(grant).access();
  }

  /** Holds for as long as the last check is valid. */
  WriteCondition condition() {
    Grant last = Objects.requireNonNull(grant);
    List<LeaseId> leases =
        last.access().isUnlimited() ? List.of() : rule.writtenLeases(last.access());
    return new WriteCondition(
        List.of(last.users().areUnchanged()),
        leases,
        leases.isEmpty() ? List.of() : last.access().unwritable());
  }

  /** Whether the client uses the store that has the users, and not a view of {@code viewFor}. */
  boolean seesUsers() {
    return authenticator.isWhole(caller.store());
  }

  /** Checks against all that the cluster has committed. */
  CompletableFuture<Boolean> refresh(Duration timeout) {
    return CancellableFuture.of(authenticator.current().committed(timeout)).then(this::check);
  }

  /** Checks against all that this member has applied, and so against all that was read here. */
  public CompletableFuture<Boolean> confirm() {
    return authenticator.current().applied().thenCompose(this::checkIfChanged);
  }

  /** The same for what was read at {@code revision}, which is often known without a lookup. */
  public CompletableFuture<Boolean> confirm(Revision revision) {
    // A view could be another store, with other revisions.
    return seesUsers()
        ? authenticator.current().through(revision).thenCompose(this::checkIfChanged)
        : confirm();
  }

  private CompletableFuture<Boolean> checkIfChanged(Users users) {
    return users.isSameAs(users()) ? GRANTED : check(users);
  }

  /** The outcome of {@code read} once the permit is confirmed. An error reveals something, too. */
  public <T> CompletableFuture<T> after(CompletableFuture<T> read) {
    CancellableFuture<T> confirmed =
        CancellableFuture.always(read, result -> confirmRead(result).thenCompose(granted -> read));
    confirmed.cancelWith(read);
    return confirmed;
  }

  private CompletableFuture<Boolean> confirmRead(@Nullable Object result) {
    if (result instanceof RangeResponse range) {
      return confirm(Revision.of(range.getHeader().getRevision()));
    }
    return result instanceof Result read ? confirm(read.header().revision()) : confirm();
  }

  /** Calls {@code action} when an auth change takes the permit away. */
  public void whenRevoked(Consumer<StatusRuntimeException> action) {
    Subscription made = authenticator.onChange(() -> onChange(action));
    synchronized (this) {
      changes = made;
      if (isClosed) {
        made.close();
      }
    }
    // Something may have changed before.
    onChange(action);
  }

  private void onChange(Consumer<StatusRuntimeException> action) {
    try {
      require(authenticator.users().now());
    } catch (StatusRuntimeException e) {
      close();
      action.accept(e);
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (changes != null) {
      changes.close();
    }
  }
}
