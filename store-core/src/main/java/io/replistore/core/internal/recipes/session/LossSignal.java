package io.replistore.core.internal.recipes.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.LossListener;
import io.replistore.api.coordination.LossReason;
import io.replistore.core.internal.common.threads.ListenerCall;
import io.replistore.core.internal.common.threads.NeverBlocks;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** A one-shot loss notification and its listeners. */
public final class LossSignal {
  private final RecipeContext context;
  private final Object lock = new Object();

  /** The listeners not yet notified. */
  @GuardedBy("lock")
  private final Set<Registration> waiting = new LinkedHashSet<>();

  /** Written with lock held, once. */
  private volatile @Nullable LossReason reason;

  public LossSignal(RecipeContext context) {
    this.context = context;
  }

  public @Nullable LossReason reason() {
    return reason;
  }

  /** Records the loss without notifying listeners. Returns false if it was already recorded. */
  public boolean lose(LossReason why) {
    synchronized (lock) {
      if (reason != null) {
        return false;
      }
      reason = why;
      return true;
    }
  }

  /** Notifies the listeners after {@link #lose}. Does nothing if there was no loss. */
  public void report() {
    LossReason why;
    List<Registration> reported;
    synchronized (lock) {
      why = reason;
      reported = List.copyOf(waiting);
      waiting.clear();
    }
    if (why != null) {
      reported.forEach(registration -> dispatch(registration.listener, why));
    }
  }

  /** Drops the listeners, because the hold was released, not lost. */
  public void forget() {
    synchronized (lock) {
      waiting.clear();
    }
  }

  public Subscription add(LossListener listener) {
    Registration registration = new Registration(Objects.requireNonNull(listener, "listener"));
    LossReason why;
    synchronized (lock) {
      why = reason;
      if (why == null) {
        waiting.add(registration);
      }
    }
    if (why != null) {
      dispatch(listener, why);
    }
    return () -> remove(registration);
  }

  private void remove(Registration registration) {
    synchronized (lock) {
      waiting.remove(registration);
    }
  }

  private void dispatch(LossListener listener, LossReason why) {
    boolean isOwn = listener instanceof NeverBlocks;
    Executor executor = isOwn ? context.own() : context.listeners();
    Tasks.executeOrRun(
        executor, () -> ListenerCall.run("a loss listener", () -> listener.onLost(why)));
  }

  /** One call of {@code add}; the same listener may be added twice. */
  private static final class Registration {
    final LossListener listener;

    Registration(LossListener listener) {
      this.listener = listener;
    }
  }
}
