package io.replistore.raft.internal.control.view;

import io.replistore.core.internal.common.threads.ListenerNotifier;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls one listener whenever a state of the cluster has changed. */
public final class StateNotifier<T> extends ListenerNotifier {
  private final Supplier<T> source;
  private final BiPredicate<T, T> isSame;
  private final BooleanSupplier isClosed;
  private final Consumer<T> listener;

  /** The state that was reported last. Written by the turn that runs. */
  private @Nullable T reported;

  /**
   * Calls {@code listener} on {@code events}.
   *
   * @param isSame whether two states are the same for a listener
   * @param isClosed whether no call may begin any more
   */
  public StateNotifier(
      Executor events,
      Supplier<T> source,
      BiPredicate<T, T> isSame,
      BooleanSupplier isClosed,
      Consumer<T> listener) {
    super("a cluster listener", task -> execute(events, task));
    this.source = source;
    this.isSame = isSame;
    this.isClosed = isClosed;
    this.listener = listener;
  }

  private static void execute(Executor events, Runnable task) {
    try {
      events.execute(task);
    } catch (RejectedExecutionException e) {
      // The store is closing, so listeners are no longer called.
    }
  }

  @Override
  protected void report() {
    if (isClosed.getAsBoolean()) {
      return;
    }
    T state = source.get();
    if (reported == null || !isSame.test(reported, state)) {
      reported = state;
      call(() -> listener.accept(state));
    }
  }
}
