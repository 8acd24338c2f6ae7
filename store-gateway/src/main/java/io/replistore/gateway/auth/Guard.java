package io.replistore.gateway.auth;

import io.replistore.api.AsyncStore;
import io.replistore.api.Header;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.view.ViewListener;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.view.ViewUpdate;
import io.replistore.gateway.GatewayAuth;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import io.replistore.gateway.translate.Outcomes;
import io.replistore.gateway.translate.Refusal;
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
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Knows clients by their tokens or certificates, and what they may do. */
public final class Guard implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Guard.class);

  /** How long after a failure the users are read again; clients are refused meanwhile. */
  private static final int RETRY_MILLIS = 100;

  private final ReplicatedStore store;

  /** Answers what this member knows before the call returns, so that nothing overtakes it. */
  private final AsyncStore direct;

  private final UserStore users;
  private final CurrentUsers current;
  private final Tokens tokens;
  private final Passwords passwords;
  private final boolean certificatesNameUsers;
  private final Readiness known;
  private final ScheduledExecutorService timer;
  private final Changes changes = new Changes();
  private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();

  /** Why the users are not followed now. */
  private volatile @Nullable StoreException failure;

  /**
   * Follows the users in {@code store}.
   *
   * @param certificatesNameUsers whether a certificate does instead of a password
   * @param timeout how long a request waits for a leader while the users are not known
   * @param timer ends that wait, and has the users read again after a failure
   * @param executor continues what waits for the store
   * @param hashing makes hashes of passwords, which takes long; may refuse
   */
  public Guard(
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
    this.tokens = new Tokens(options.tokenLifetime(), InstantSource.system());
    this.passwords = new Passwords(options.passwordRounds(), hashing);
    this.users = new UserStore(store, executor);
    this.current = new CurrentUsers(users, direct, store.async(executor), timeout, timer);
    this.known = new Readiness(() -> users.view().ready(), timeout, timer);
    this.timer = timer;
    Subscription unused = users.view().addListener(changes);
  }

  /** The store goes on after a lack of memory that has merely ended the view of the users. */
  private void followAgain() {
    try {
      Subscription unused = users.reopen().addListener(changes);
    } catch (StoreException e) {
      failure = e; // it has stopped
    } catch (OutOfMemoryError e) {
      followLater();
    }
  }

  private void followLater() {
    try {
      Future<?> unused = timer.schedule(this::followAgain, RETRY_MILLIS, TimeUnit.MILLISECONDS);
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

    /** A view that takes the place of another one may have nothing to tell but this. */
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
        log.info("clients {}", isOn ? "must be users from now on" : "need not be users any more");
      }
      if (now.isLost()) {
        log.error(
            "users and roles were deleted from the store, so clients are refused; to begin again,"
                + " close all gateways and delete them once more");
        Outcomes.of(users.keepState(), Changes::onKept);
      }
      listeners.forEach(Runnable::run);
    }

    private static void onKept(Header header, @Nullable Throwable failure) {
      if (failure != null) {
        log.error("gateways that are opened from now on will let in everybody", failure);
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
        log.warn("clients are refused until the users can be read again", cause);
      }
      followLater();
    }
  }

  /** Users and roles. */
  public UserStore users() {
    return users;
  }

  /** The users to authorize with when those of {@link #users} may be outdated. */
  public CurrentUsers current() {
    return current;
  }

  /** Whether {@code view} is all of the store, and not what a certificate has selected. */
  public boolean isWhole(ReplicatedStore view) {
    return Objects.equals(view, store);
  }

  /** Why clients are refused, although the store may serve the application. */
  public Optional<StoreException> failure() {
    return Optional.ofNullable(failure).map(StoreException::copy);
  }

  /** Whether the users are known. */
  public boolean isReady() {
    return known.isReached();
  }

  /**
   * Completes when the users are known. A member that was away may have missed that they are in
   * force, so it has to ask the others once.
   *
   * @param needsOthers whether the request has to ask them anyway; if not, what this member has is
   *     enough to refuse nobody
   */
  public CompletableFuture<?> ready(boolean needsOthers) {
    return needsOthers
        ? known.await()
        : direct
            .kv()
            .get(Users.STATE, o -> o.serializable())
            .thenCompose(
                state ->
                    state.find().filter(entry -> StoredForm.state(entry.value()).isOn()).isEmpty()
                        ? CompletableFuture.completedFuture(null)
                        : known.await());
  }

  /**
   * What a client may do according to {@code now}.
   *
   * @param token what it got for its password; counts more than a certificate
   * @throws StatusRuntimeException if the token has ended
   */
  public Access access(Users now, Optional<String> token, List<X509Certificate> certificates) {
    StoreException ended = failure;
    if (ended != null) {
      throw ended.copy(); // many clients may ask at once
    }
    if (!now.isOn()) {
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
        .orElseThrow(Refusal.TOKEN_INVALID::exception);
  }

  /**
   * What a client that was admitted with the users {@code then} may do {@code now}. Its token may
   * have expired since, which does not end a request that is under way. A revoked token does.
   */
  public Access renewed(
      Users then, Access before, Users now, Optional<String> token, List<X509Certificate> shown) {
    String name = before.name();
    if (name == null || token.isEmpty() || !now.isOn()) {
      return access(now, token, shown);
    }
    Access present = now.access(name);
    if (!present.hasPasswordOf(before) || !now.state().secret().equals(then.state().secret())) {
      throw Refusal.TOKEN_INVALID.exception();
    }
    return present;
  }

  /** Calls {@code listener} when somebody may do more or less than before. */
  public Subscription onChange(Runnable listener) {
    // Two streams may bring the same one.
    Runnable own = () -> listener.run();
    listeners.add(own);
    return () -> listeners.remove(own);
  }

  /** A token for who knows the password. */
  public CompletableFuture<String> authenticate(String name, String password) {
    return users.fresh().thenCompose(now -> authenticate(name, password, now));
  }

  private CompletableFuture<String> authenticate(String name, String password, Users now) {
    if (!now.isOn()) {
      throw Refusal.AUTH_NOT_ENABLED.exception();
    }
    Optional<User> user = now.user(name);
    if (user.isPresent() && user.get().password().isEmpty()) {
      throw Refusal.PASSWORD_UNKNOWN.exception();
    }
    return passwords
        .matches(user.flatMap(User::password).orElse(""), password)
        .thenApply(
            isRight -> {
              if (!isRight || user.isEmpty()) {
                throw Refusal.AUTH_FAILED.exception();
              }
              return tokens.issue(name, user.get(), now.state().secret());
            });
  }

  /** The hash of a new password. */
  public CompletableFuture<String> hash(String password) {
    return passwords.hash(password);
  }

  @Override
  public void close() {
    users.close();
  }
}
