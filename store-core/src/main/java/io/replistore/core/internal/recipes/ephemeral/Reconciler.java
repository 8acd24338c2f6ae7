package io.replistore.core.internal.recipes.ephemeral;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.coordination.LossListener;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.KeyExistsException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.registry.Registration.State;
import io.replistore.api.registry.RegistrationOptions;
import io.replistore.core.internal.common.threads.NeverBlocks;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.session.RecipeLoop;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes sure that a key has the wanted value, on the lease of a session that is alive. An attempt
 * waits for its turn in the {@link AttemptQueue}, opens a session if necessary, reads the key and
 * puts it.
 *
 * <p>Only the {@link #loop} changes its state.
 */
final class Reconciler implements RecipeLoop.Recipe {
  /** The key can only be on the lease of one of the last two sessions. */
  private static final int OWN_LEASES_MAX = 16;

  private final RecipeStore store;
  private final EphemeralContext context;
  private final StoreEphemeralKey owner;
  private final Bytes key;
  private final RegistrationOptions options;
  private final RecipeLoop loop;
  private final RegistrationEvents events;
  private final Set<LeaseId> ownLeases = new LinkedHashSet<>();
  private final OwnerProbe probe = new OwnerProbe();
  private @Nullable Session session;

  /** Completing it frees the slot in the queue. Null between attempts. */
  private @Nullable CompletableFuture<Void> attempt;

  /** What the key has, as far as is known. */
  private @Nullable Content stored;

  /** The revision of the last put. */
  private Revision storedAt = Revision.ZERO;

  /** The newest put on an own lease that the watcher has seen, until a step compares it. */
  private @Nullable KeyValue watched;

  private boolean wasEverPut;
  private boolean isLostSinceRead;
  private boolean hasReplacedSession; // since the last success

  private record Content(LeaseId lease, Bytes value) {}

  Reconciler(
      RecipeStore store,
      EphemeralContext context,
      StoreEphemeralKey owner,
      RegistrationOptions options,
      RegistrationEvents events) {
    this.events = events;
    this.store = store;
    this.context = context;
    this.owner = owner;
    this.options = options;
    key = owner.key();
    RecipeContext recipes = context.recipes();
    loop = new RecipeLoop(recipes, recipes.blocked().add("the ephemeral key", key), this);
  }

  /** Starts with a key that was put in {@code revision}. Called before any other method. */
  void start(Session opened, Revision revision) {
    confirm(new Content(opened.lease(), owner.value()), revision);
    adopt(opened);
  }

  /** Prepares for a key that is not known to be put. Called before any other method. */
  void prepare(Optional<Session> opened) {
    opened.ifPresent(this::adopt);
  }

  /** The wanted value may have changed, or the key has ended. Any thread. */
  void signal() {
    loop.signal();
  }

  /** The key is gone, or may be. Any thread. */
  void onMissing() {
    loop.post(this::lose);
  }

  /** The watcher has seen a put. Any thread. */
  void onPut(KeyValue entry) {
    loop.post(() -> compare(entry));
  }

  private void compare(KeyValue entry) {
    if (ownLeases.contains(entry.lease())) {
      // From a request whose response was lost, or from a client that kept the lease.
      wasEverPut = true;
      watched = entry;
    } else if (entry.modRevision().isAfter(storedAt)) {
      if (wasEverPut) {
        owner.onTaken();
      } else {
        lose(); // the next attempt decides about that owner
      }
    }
  }

  private void lose() {
    stored = null;
    isLostSinceRead = true;
    owner.moveTo(State.REJOINING);
  }

  @Override
  public void step() {
    if (owner.isEnded()) {
      endAttempt();
      loop.end();
    } else if (!loop.isWaiting()) {
      advance();
    }
  }

  private void advance() {
    if (watched != null && stored != null && watched.modRevision().isAfter(storedAt)) {
      stored = new Content(watched.lease(), watched.value());
    }
    watched = null;
    Content wanted = new Content(session == null ? LeaseId.NONE : session.lease(), owner.value());
    if (wanted.equals(stored)) {
      endAttempt();
      hasReplacedSession = false;
      loop.onProgress();
      loop.onWorking();
      owner.moveTo(State.REGISTERED);
    } else if (attempt == null) {
      beginAttempt();
    } else if (session == null || !session.isAlive()) {
      await(this::openSession, this::adopt);
    } else {
      isLostSinceRead = false;
      await(() -> store.async().kv().get(key, o -> o), found -> onRead(wanted, found.find()));
    }
  }

  private void beginAttempt() {
    CompletableFuture<Boolean> admitted = new CompletableFuture<>();
    CompletableFuture<Void> over = new CompletableFuture<>();
    attempt = over;
    loop.await(admitted, turn -> {}, this::onFailure);
    context
        .attempts()
        .submit(() -> {
          admitted.complete(true);
          return over;
        });
  }

  private void endAttempt() {
    if (attempt != null) {
      attempt.complete(null);
      attempt = null;
    }
  }

  private <T> void await(Supplier<CompletableFuture<T>> call, Consumer<T> then) {
    // Composed, so that even an Error ends the attempt.
    loop.await(
        CompletableFuture.completedFuture(call).thenCompose(Supplier::get), then, this::onFailure);
  }

  /** The owner gets the session outside the loop, which drops a result once it has ended. */
  private CompletableFuture<Session> openSession() {
    return context.sessions().apply(EphemeralContext.sessionFor(options)).thenApply(owner::keep);
  }

  private void adopt(Session opened) {
    session = opened;
    ownLeases.add(opened.lease());
    if (ownLeases.size() > OWN_LEASES_MAX) {
      ownLeases.remove(ownLeases.iterator().next());
    }
    opened.onLost((LossListener & NeverBlocks) reason -> loop.post(() -> onLost(opened, reason)));
  }

  private void onLost(Session lost, LossReason reason) {
    if (reason == LossReason.STORE_CLOSED) {
      owner.end(State.CLOSED);
    } else if (lost.equals(session)) {
      events.onLost(reason);
      lose();
    }
  }

  private void onRead(Content wanted, Optional<KeyValue> found) {
    if (owner.isEnded()) {
      return; // another client may have the key by now
    }
    KeyValue entry = found.orElse(null);
    if (entry == null && session != null) {
      events.onLost(session.lossReason().orElse(LossReason.DELETED));
    }
    boolean overwrites = options.replaces() && !wasEverPut;
    if (entry != null && !ownLeases.contains(entry.lease()) && !overwrites) {
      onForeign(entry.lease());
    } else if (entry != null && wanted.equals(new Content(entry.lease(), entry.value()))) {
      confirm(wanted, entry.modRevision());
    } else {
      put(wanted, entry == null ? Revision.ZERO : entry.modRevision());
    }
  }

  /** Before the first put, the key may be that of this process's predecessor, and will expire. */
  private void onForeign(LeaseId lease) {
    if (wasEverPut || lease.equals(LeaseId.NONE)) {
      owner.onTaken();
      return;
    }
    long sentNanos = context.ticker().nanos();
    loop.await(
        Futures.of(() -> store.async().leases().timeToLiveWithoutKeys(lease))
            .thenApply(status ->
                new OwnerProbe.Sample(
                    lease,
                    store.status().term(),
                    status.remaining(),
                    sentNanos,
                    context.ticker().nanos())),
        seen -> {
          if (probe.isRenewed(seen)) {
            owner.onTaken();
          } else {
            retry(new KeyExistsException(key));
          }
        },
        failure ->
            retry(
                failure instanceof LeaseNotFoundException ? new KeyExistsException(key) : failure));
  }

  private void put(Content wanted, Revision expected) {
    TxnRequest request =
        TxnRequest.when(Compare.modRevision(key).isEqualTo(expected))
            .then(Op.put(key, wanted.value(), o -> o.lease(wanted.lease())));
    await(
        () -> store.async().txn(request),
        result -> {
          if (result.succeeded()) {
            confirm(wanted, result.revision());
          } else { // The key has changed since it was read.
            endAttempt();
            loop.pause(() -> {});
          }
        });
  }

  private void confirm(Content content, Revision revision) {
    stored = isLostSinceRead ? null : content;
    storedAt = revision;
    events.onStored();
    wasEverPut = true;
  }

  private void onFailure(StoreException failure) {
    if (failure instanceof LeaseNotFoundException) {
      replaceSession();
    } else {
      retry(failure);
    }
  }

  private void retry(StoreException failure) {
    endAttempt();
    loop.retry(failure);
  }

  /** The lease no longer exists, although its session has not noticed. The first time, at once. */
  private void replaceSession() {
    if (session != null) {
      events.onLost(session.lossReason().orElse(LossReason.EXPIRED));
      context.callLater(session::close);
      session = null;
    }
    lose();
    if (hasReplacedSession) {
      endAttempt();
      loop.pause(() -> {});
    }
    hasReplacedSession = true;
  }

  @Override
  public void onStopped(StoreException cause) {
    owner.end(State.CLOSED);
  }
}
