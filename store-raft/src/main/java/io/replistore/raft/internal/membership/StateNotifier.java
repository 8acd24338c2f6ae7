package io.replistore.raft.internal.membership;

import io.replistore.core.threads.ListenerNotifier;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls one listener whenever a state of the cluster has changed. */
public final class StateNotifier<T> extends ListenerNotifier {
  private final Source<T> source;
  private final Consumer<T> listener;

  /** The state that was reported last. Written by the turn that runs. */
  private @Nullable T reported;

  /**
   * Where the state comes from.
   *
   * @param events calls listeners
   * @param state returns the current state
   * @param isSame whether two states are the same for a listener
   * @param isClosed whether no call may begin any more
   */
  public record Source<T>(
      Executor events, Supplier<T> state, BiPredicate<T, T> isSame, BooleanSupplier isClosed) {
    private void execute(Runnable task) {
      try {
        events.execute(task);
      } catch (RejectedExecutionException e) {
        // The store is closing, so listeners are no longer called.
      }
    }
  }

  public StateNotifier(Source<T> source, Consumer<T> listener) {
    super("a cluster listener", source::execute);
    this.source = source;
    this.listener = listener;
  }

  @Override
  protected void report() {
    if (source.isClosed().getAsBoolean()) {
      return;
    }
    T state = source.state().get();
    if (reported == null || !source.isSame().test(reported, state)) {
      reported = state;
      call(() -> listener.accept(state));
    }
  }
}
