package io.replistore.core.internal.recipes.queue;

import io.replistore.api.Revision;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.core.internal.recipes.runtime.Txns;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.RecipeLoop;
import io.replistore.core.internal.recipes.session.SessionRegistry.GracePeriod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The completions and releases of one queue that continue in the background. Each is sent by itself
 * until it gets a response or its session ends; the claim's guard makes repeating it safe.
 */
final class ClaimWrites implements RecipeLoop.Recipe {
  /**
   * A write that ends the claim of revision {@code claim}.
   *
   * @param bare the same without what it only records. It needs less space, so it is the fallback
   */
  record Write(
      BoundSession session,
      Revision claim,
      TxnRequest request,
      TxnRequest bare,
      Consumer<TxnResult> onResponse) {
    /** What to send after {@code failure}. */
    Write after(StoreException failure) {
      boolean isTooLarge =
          failure instanceof NoSpaceException || failure instanceof LimitExceededException;
      return isTooLarge ? new Write(session, claim, bare, bare, onResponse) : this;
    }
  }

  private final RecipeStore reserve;
  private final RecipeLoop loop;

  /** Stays far below a session's TTL, because a write that outlasts its session is lost. */
  private final Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(1));

  // Confined to the loop.
  private final Set<Long> pending = new HashSet<>();
  private final List<Write> failed = new ArrayList<>();

  ClaimWrites(QueueStorage storage) {
    RecipeContext context = storage.sessions().context();
    reserve = storage.store().withReserve();
    loop = new RecipeLoop(context, context.blocked().add("a claim of queue", storage.name()), this);
  }

  /** Waits for one attempt, and continues in the background if that fails. */
  void commit(Write write, Consumer<Revision> onSuccess) {
    GracePeriod grace = write.session().gracePeriod();
    try {
      TxnResult result = Txns.commit(reserve, write.request(), () -> Optional.of(grace.next()));
      if (result.succeeded()) {
        onSuccess.accept(result.revision());
      }
      write.onResponse().accept(result);
    } catch (StoreException e) {
      if (write.after(e).request().equals(write.request())) {
        grace.onNoResponse();
        add(write);
      } else {
        commit(write.after(e), onSuccess);
      }
    }
  }

  /** Does not block. Ignores a second write for the same claim. */
  void add(Write write) {
    loop.post(() -> {
      if (pending.add(write.claim().value())) {
        send(write);
      }
    });
  }

  private void send(Write write) {
    if (!write.session().isAlive()) {
      pending.remove(write.claim().value());
      return;
    }
    var _ =
        Futures.of(() -> reserve.async().txn(write.request()))
            .whenComplete((result, failure) -> loop.post(() -> onEnd(write, result, failure)));
  }

  private void onEnd(Write write, TxnResult result, @Nullable Throwable failure) {
    if (failure == null) {
      pending.remove(write.claim().value());
      backoff.reset();
      write.onResponse().accept(result);
      return;
    }
    StoreException cause = RequestFailures.asStoreException(failure);
    if (!RequestFailures.isFinal(cause)) {
      loop.report(cause);
    }
    failed.add(write.after(cause));
  }

  @Override
  public void step() {
    if (pending.isEmpty()) {
      loop.onWorking();
    } else if (!failed.isEmpty() && !loop.isWaiting()) {
      loop.pause(backoff, this::retry);
    }
  }

  private void retry() {
    failed.forEach(this::send);
    failed.clear();
  }

  /** Never called, because a closed store ends the sessions, and so the writes. */
  @Override
  public void onStopped(StoreException cause) {}

  void close() {
    loop.post(loop::end);
  }
}
