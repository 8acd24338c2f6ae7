package io.replistore.core.recipes.ephemeral;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.coordination.LossListener;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.registry.RegistrationOptions;
import io.replistore.core.recipes.ephemeral.KeyState.Content;
import io.replistore.core.recipes.ephemeral.KeyState.Desired;
import io.replistore.core.recipes.request.RequestFailures;
import io.replistore.core.threads.NeverBlocks;
import io.replistore.core.time.Backoff;
import io.replistore.core.time.Ticker;
import io.replistore.core.util.Futures;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes sure that a key always has the wanted content, on the lease of a session that is alive:
 *
 * <pre>
 *   is the session alive? --no--> open another ---+
 *     | yes  ^____________________________________|
 *   is it put with this session? --no--> look what is there, put it ---+
 *     | yes  ^_________________________________________________________|
 *   done, until it is lost or something else is wanted
 * </pre>
 *
 * <p>There is one step at a time, and no step blocks. The steps up to success or to the first
 * failure are one attempt, which waits for its turn in the {@link AttemptQueue}.
 */
final class Reconciler {
  private static final Logger log = LoggerFactory.getLogger(Reconciler.class);
  private static final CompletableFuture<Void> FINISHED = CompletableFuture.completedFuture(null);

  private final ReplicatedStore store;
  private final EphemeralContext context;
  private final Bytes key;
  private final SessionOptions options;
  private final Listener listener;
  private final Supplier<Bytes> wanted;
  private final KeyState state;
  private final Backoff delay = new Backoff();
  private volatile Ticker.@Nullable Timer retry;
  private volatile boolean hasWarned; // since the last success

  /** Notified when the state of the key changes. Called on any thread of the store. */
  interface Listener {
    /** The key is registered with the wanted content. */
    void onRegistered();

    /** The session is lost; it is being replaced. */
    void onLost();

    /** Another client owns the key. */
    void onTaken();

    /** The store was closed or has failed. */
    void onStoreClosed();
  }

  /**
   * Creates a reconciler for a key that is not known to be written.
   *
   * @param options the session TTL, and whether to take over a key written by another client
   * @param session the first session, if one is open
   */
  Reconciler(
      ReplicatedStore store,
      EphemeralContext context,
      Bytes key,
      Listener listener,
      Supplier<Bytes> wanted,
      RegistrationOptions options,
      Optional<Session> session) {
    this.store = store;
    this.context = context;
    this.key = key;
    this.listener = listener;
    this.options = new SessionOptions(options.ttl());
    this.wanted = wanted;
    this.state = new KeyState(options.replaces(), session);
  }

  KeyState state() {
    return state;
  }

  /** Starts monitoring the session that the key is attached to. Called once, if the key was put. */
  void start(Session opened) {
    state.start(new Content(opened.lease(), wanted.get()));
    follow(opened);
  }

  /** Starts putting the key. Called once, if it was not put. */
  void startLater() {
    state.session().ifPresent(this::follow);
    reconcile();
  }

  /** Closes the session, which deletes the key. Blocks. */
  void closeSession() {
    state.session().ifPresent(Session::close);
  }

  private void follow(Session opened) {
    opened.onLost((LossListener & NeverBlocks) reason -> onLost(opened, reason));
  }

  private void onLost(Session lost, LossReason reason) {
    if (reason == LossReason.STORE_CLOSED) {
      listener.onStoreClosed();
    } else if (state.needs(lost)) {
      lose();
    }
  }

  /** The key is gone, or may be. */
  void lose() {
    boolean begins = state.lose();
    listener.onLost();
    if (begins) {
      attempt();
    }
  }

  /** The wanted content may have changed. Starts a run if necessary. */
  void reconcile() {
    if (state.begin()) {
      attempt();
    }
  }

  private void attempt() {
    context.attempts().submit(this::step);
  }

  /**
   * Does the next step of a run, or ends it if nothing is left to do. Called by one thread at a
   * time.
   *
   * @return completes when the attempt is over
   */
  private CompletableFuture<Void> step() {
    Desired desired = state.desired(wanted);
    if (!desired.isNeeded()) {
      delay.reset();
      hasWarned = false;
      listener.onRegistered();
      return FINISHED;
    }
    return desired.session().filter(Session::isAlive).isPresent()
        ? then(() -> store.async().kv().get(key, o -> o), response -> put(desired, response.find()))
        : then(() -> context.sessions().apply(options), this::adopt);
  }

  /** Continues with the result of {@code call}; a failure ends the attempt. */
  private <T> CompletableFuture<Void> then(
      Supplier<CompletableFuture<T>> call, Function<T, CompletableFuture<Void>> next) {
    return Futures.of(call)
        .thenCompose(next)
        .exceptionally(
            failure -> {
              onFailure(failure);
              return null;
            });
  }

  private void onFailure(Throwable failure) {
    Throwable cause = Futures.cause(failure);
    if (RequestFailures.isFinal(cause)) {
      listener.onStoreClosed();
    } else if (cause instanceof LeaseNotFoundException) {
      replaceSession();
    } else {
      warnIfRejected(cause);
      attemptLater();
    }
  }

  /** A rejection, unlike an outage or an overload, usually lasts until an operator acts. */
  private void warnIfRejected(Throwable cause) {
    if (!hasWarned && (cause instanceof NoSpaceException || !RequestFailures.isRetryable(cause))) {
      hasWarned = true;
      log.warn(
          "the store rejected an ephemeral key; will retry key={} reason={}",
          key,
          StoreException.describe(RequestFailures.asStoreException(cause)));
    }
  }

  /**
   * Replaces a session whose lease no longer exists, although the session has not noticed it yet.
   * The first time this is done without a delay.
   */
  private void replaceSession() {
    Optional<Session> dead = state.session();
    boolean inline = state.replaceSession();
    context.callLater(
        () -> {
          dead.ifPresent(Session::close);
          if (inline) {
            attempt();
          } else {
            attemptLater();
          }
        });
  }

  private void attemptLater() {
    Ticker.Timer timer = context.ticker().schedule(delay.next(), this::attempt);
    retry = timer;
    if (state.isEnded()) {
      timer.cancel();
    }
  }

  private CompletableFuture<Void> adopt(Session opened) {
    if (!state.adopt(opened)) {
      context.callLater(opened::close);
      return FINISHED;
    }
    follow(opened);
    return step();
  }

  private CompletableFuture<Void> put(Desired desired, Optional<KeyValue> there) {
    if (state.isEnded()) {
      return FINISHED; // another client may have the key by now
    }
    boolean isForeign = there.isPresent() && !state.isOwn(there.get().lease());
    if (isForeign && !state.overwrites()) {
      listener.onTaken();
      return FINISHED;
    }
    LeaseId lease = desired.content().lease();
    Bytes value = desired.content().value();
    if (there.filter(e -> e.lease().equals(lease) && e.value().equals(value)).isPresent()) {
      return confirm(desired, there.get().modRevision());
    }
    Revision expected = there.map(KeyValue::modRevision).orElse(Revision.ZERO);
    TxnRequest request =
        TxnRequest.when(Compare.modRevision(key).isEqualTo(expected))
            .then(Op.put(key, value, o -> o.lease(lease)));
    return then(() -> store.async().txn(request), result -> onPut(desired, result));
  }

  private CompletableFuture<Void> onPut(Desired desired, TxnResult result) {
    if (result.succeeded()) {
      return confirm(desired, result.revision());
    }
    attemptLater(); // The key has changed in the meantime.
    return FINISHED;
  }

  /** The key was put, which ends the run unless something has changed in the meantime. */
  private CompletableFuture<Void> confirm(Desired desired, Revision revision) {
    state.confirm(desired, revision);
    return step();
  }

  /** Ends all activity. The session is not closed. */
  void end() {
    state.end();
    Ticker.Timer last = retry;
    if (last != null) {
      last.cancel();
    }
  }
}
