package io.replistore.gateway.auth;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.Log;
import io.replistore.api.view.ViewListener;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.view.ViewUpdate;
import io.replistore.gateway.GatewayAuth;
import io.replistore.gateway.log.Slf4jLog;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import io.replistore.gateway.translate.EtcdStatus;
import io.replistore.gateway.translate.Outcomes;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Authenticates clients by token or certificate, and looks up their permissions. */
public final class Authenticator implements AutoCloseable {
  private static final Log log = Slf4jLog.of(Authenticator.class);

  /** The delay before users are reloaded after a failure; clients are rejected meanwhile. */
  private static final int RETRY_MILLIS = 100;

  private final ReplicatedStore store;

  /** Completes local reads before the call returns, so that nothing overtakes them. */
  private final AsyncStore direct;

  private final UserStore users;
  private final CurrentUsers current;
  private final Tokens tokens;
  private final Passwords passwords;
  private final boolean certificatesNameUsers;
  private final StartupGate known;
  private final ScheduledExecutorService timer;
  private final Changes changes = new Changes();
  private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();

  /** Why the users are currently not being watched. */
  private volatile @Nullable StoreException failure;

  private volatile boolean awaitsRoot;

  /**
   * Watches the users in {@code store}.
   *
   * @param certificatesNameUsers whether a certificate authenticates instead of a password
   * @param timeout how long a request waits for a leader while the users are not loaded
   * @param timer ends that wait, and schedules the reload after a failure
   * @param executor runs continuations of store calls
   * @param hashing runs slow password hashing; may reject tasks
   */
  public Authenticator(
      ReplicatedStore store,
      GatewayAuth options,
      boolean certificatesNameUsers,
      Duration timeout,
      ScheduledExecutorService timer,
      Executor executor,
      Executor hashing) {
    this.store = store;
    this.direct = store.async(Runnable::run);
    this.certificatesNameUsers = certificatesNameUsers;
    AuthLimits limits = AuthLimits.of(store);
    this.tokens =
        new Tokens(options.tokenLifetime(), limits.cacheEntriesMax(), InstantSource.system());
    this.passwords = new Passwords(options.passwordRounds(), hashing);
    this.users = new UserStore(store, limits, executor);
    this.current = new CurrentUsers(users, direct, store.async(executor), timeout, timer);
    this.known = new StartupGate(() -> users.view().ready(), timeout, timer);
    this.timer = timer;
    users.view().addListener(changes);
  }

  /** The store survives an OutOfMemoryError that only closed the view of the users. */
  private void followAgain() {
    try {
      users.reopen().addListener(changes);
    } catch (StoreException e) {
      failure = e; // it has stopped
    } catch (OutOfMemoryError e) {
      followLater();
    }
  }

  private void followLater() {
    try {
      var _ = timer.schedule(this::followAgain, RETRY_MILLIS, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      // The gateway is being closed.
    }
  }

  private final class Changes implements ViewListener {
    private boolean wasOn;

    @Override
    public void onChanged(ViewUpdate update) {
      take();
    }

    /** A replacement view may deliver no callback except this one. */
    @Override
    public void onReady(ViewSnapshot snapshot) {
      take();
    }

    private void take() {
      failure = null;
      Users now = users.now();
      boolean isOn = now.isOn();
      if (isOn != wasOn) {
        wasOn = isOn;
        log.info("authentication is {}", isOn ? "enabled" : "disabled");
      }
      if (now.isLost()) {
        log.error(
            "users and roles were deleted from the store, so all clients are rejected; to reset authentication, close all gateways and delete them again");
        Outcomes.of(users.keepState(), Changes::onKept);
      }
      listeners.forEach(Runnable::run);
    }

    private static void onKept(Header header, @Nullable Throwable failure) {
      if (failure != null) {
        log.error(
            "cannot restore the auth state; gateways opened from now on will accept all clients",
            failure);
      }
    }

    @Override
    public void onClosed(@Nullable StoreException cause) {
      boolean isNew = failure == null;
      failure = cause == null ? new StoreClosedException() : cause;
      if (cause == null || cause instanceof StoreClosedException) {
        return;
      }
      if (isNew) {
        log.warn("rejecting clients until users and roles can be read again", cause);
      }
      followLater();
    }
  }

  /** Closes the gap between opening the port and {@link #enableWithRoot}, which needs a quorum. */
  public void rejectUntilEnabled() {
    awaitsRoot = true;
  }

  /** Enables authentication with this password for root. Changes nothing if it is enabled. */
  public CompletableFuture<?> enableWithRoot(String password) {
    return users
        .fresh()
        .thenCompose(now ->
            now.isOn()
                ? CompletableFuture.completedFuture(null)
                : passwords
                    .hash(password)
                    .thenCompose(hash -> users.change(UserChanges.enableWithRoot(hash))))
        .thenRun(() -> awaitsRoot = false);
  }

  public UserStore users() {
    return users;
  }

  /** The users to authorize with when those of {@link #users} may be outdated. */
  public CurrentUsers current() {
    return current;
  }

  /** Whether {@code view} is the whole store, and not a view selected by a certificate. */
  public boolean isWhole(ReplicatedStore view) {
    return Objects.equals(view, store);
  }

  /** Why clients are rejected, although the store may still serve the application. */
  public Optional<StoreException> failure() {
    return Optional.ofNullable(failure)
        .map(StoreException::copy)
        .or(() -> awaitsRoot ? Optional.of(notEnabledYet()) : Optional.empty());
  }

  private static StoreException notEnabledYet() {
    return new UnavailableException(
        "the gateway serves no client until a quorum confirms that authentication is enabled");
  }

  /** Whether the users are loaded. */
  public boolean isReady() {
    return known.isReached();
  }

  /**
   * Completes when the users are loaded. A member that was down may have missed that authentication
   * was enabled, so it must contact the cluster once.
   *
   * @param needsOthers whether the request needs the cluster anyway, or its client a login; if not,
   *     this member's local state is enough to reject no client
   */
  public CompletableFuture<?> ready(boolean needsOthers) {
    return needsOthers
        ? known.await()
        : direct
            .kv()
            .get(Users.STATE, o -> o.serializable())
            .thenCompose(state ->
                state.find().filter(entry -> AuthCodec.state(entry.value()).isOn()).isEmpty()
                    ? CompletableFuture.completedFuture(null)
                    : known.await());
  }

  /**
   * A client's permissions according to {@code now}.
   *
   * @param token issued for its password; takes precedence over a certificate
   * @throws StatusRuntimeException if the token is no longer valid
   */
  public Access access(Users now, Optional<String> token, List<X509Certificate> certificates) {
    StoreException ended = failure;
    if (ended != null) {
      throw ended.copy(); // many clients may call this concurrently
    }
    if (!now.isOn()) {
      if (awaitsRoot) {
        throw notEnabledYet();
      }
      return Access.UNLIMITED;
    }
    return token
        .map(shown -> accessOf(shown, now))
        .or(() -> userOf(certificates).map(now::access))
        .orElse(Access.NOBODY);
  }

  private Optional<String> userOf(List<X509Certificate> certificates) {
    return certificatesNameUsers ? Certificates.user(certificates) : Optional.empty();
  }

  private Access accessOf(String token, Users now) {
    return tokens
        .read(token, now.state().secret())
        .filter(claim -> now.access(claim.user()).isSince(claim.since()))
        .map(claim -> now.access(claim.user()))
        .orElseThrow(EtcdStatus.TOKEN_INVALID::exception);
  }

  /**
   * What a client that was admitted with the users {@code then} may do {@code now}. Its token may
   * have expired since, which does not end a request that is in progress. A revoked token does.
   */
  public Access renewed(
      Users then, Access before, Users now, Optional<String> token, List<X509Certificate> shown) {
    String name = before.name();
    if (name == null || token.isEmpty() || !now.isOn()) {
      return access(now, token, shown);
    }
    Access present = now.access(name);
    if (!present.hasPasswordOf(before) || !now.state().secret().equals(then.state().secret())) {
      throw EtcdStatus.TOKEN_INVALID.exception();
    }
    return present;
  }

  /** Calls {@code listener} when permissions change. */
  public Subscription onChange(Runnable listener) {
    // Two streams may register the same listener.
    Runnable own = () -> listener.run();
    listeners.add(own);
    return () -> listeners.remove(own);
  }

  /** Checks the password and issues a token. */
  public CompletableFuture<String> authenticate(String name, String password) {
    return users.fresh().thenCompose(now -> authenticate(name, password, now));
  }

  private CompletableFuture<String> authenticate(String name, String password, Users now) {
    if (!now.isOn()) {
      // After the response "not enabled", a client continues without its credentials.
      throw awaitsRoot ? notEnabledYet() : EtcdStatus.AUTH_NOT_ENABLED.exception();
    }
    Optional<User> user = now.user(name);
    if (user.isPresent() && user.get().password().isEmpty()) {
      throw EtcdStatus.PASSWORD_UNKNOWN.exception();
    }
    return passwords
        .verifyLogin(name, user.flatMap(User::password).orElse(""), password)
        .thenCompose(isRight -> {
          if (!isRight || user.isEmpty()) {
            throw EtcdStatus.AUTH_FAILED.exception();
          }
          Bytes secret = now.state().secret();
          return secret.isEmpty()
              ? users
                  .change(UserChanges.addSecret())
                  .thenCompose(done -> authenticate(name, password))
              : CompletableFuture.completedFuture(tokens.issue(name, user.get(), secret));
        });
  }

  public CompletableFuture<String> hash(String password) {
    return passwords.hash(password);
  }

  @Override
  public void close() {
    users.close();
  }
}
