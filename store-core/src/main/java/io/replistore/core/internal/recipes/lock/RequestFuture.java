package io.replistore.core.internal.recipes.lock;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The application's future of a lock or of permits. The JDK skips the function of a stage that was
 * cancelled or has timed out, and with it the release. So this future tracks the stages that would
 * receive its value, and does not {@linkplain #accepts accept} one if all have been abandoned.
 *
 * <p>It then stays incomplete, and is <em>suspended</em>: the application may still have it, so the
 * request is repeated when the future is used again. A value is never taken back.
 */
final class RequestFuture<T> extends CompletableFuture<T> {
  /**
   * How long it stays suspended. It must end by itself, because consumers such as {@link #allOf}
   * call no method that could resume it.
   */
  static final Duration SUSPENDED_MAX = Duration.ofMinutes(1);

  /**
   * Gets the outcome once this future has it, never earlier: its actions release a value that was
   * not delivered. They are the library's own, and so are no consumers.
   */
  private final CompletableFuture<T> twin = new CompletableFuture<>();

  private final Ticker ticker;
  private final Object lock = new Object();

  @GuardedBy("lock")
  private final List<Stage<T>> stages = new ArrayList<>();

  /** Whether the stages have their outcome, so that later ones need no tracking. */
  @GuardedBy("lock")
  private boolean isSettled;

  /** Whether the stages are certain to be called. */
  @GuardedBy("lock")
  private boolean isAccepted;

  /** Repeats the request; null unless it is suspended. */
  @GuardedBy("lock")
  private @Nullable Runnable resumption;

  /**
   * @param source calls the function of the stage
   * @param result what the application has. It is a copy, so that this class decides whether the
   *     function is skipped, and not a race with a timeout
   */
  private record Stage<T>(CompletableFuture<T> source, CompletableFuture<?> result) {}

  RequestFuture(Ticker ticker) {
    this.ticker = ticker;
    var _ = super.whenComplete(this::settle);
  }

  /** Runs {@code action} with the outcome, without counting as a consumer. */
  void onOutcome(BiConsumer<@Nullable T, @Nullable Throwable> action) {
    var _ = twin.whenComplete(action);
  }

  /** Like {@link #isDone}, without counting as a use. */
  boolean isOver() {
    return super.isDone();
  }

  /**
   * Whether a value that must be released would reach the application. If not, the caller releases
   * it, and {@code again} runs if the application returns to this future.
   */
  boolean accepts(Runnable again) {
    CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    synchronized (lock) {
      if (!dropAbandoned() || !stages.isEmpty() || hasOtherConsumers()) {
        isAccepted = true;
        return true;
      }
      resumption = () -> resumed.complete(true);
    }
    Ticker.Timer timer = ticker.schedule(SUSPENDED_MAX, this::endSuspension);
    onOutcome((value, failure) -> timer.cancel());
    var _ = resumed.thenRun(timer::cancel).thenRun(again);
    return false;
  }

  /** The timer's thread runs no action of the application: there is none, or it is resumed. */
  private void endSuspension() {
    if (hasOtherConsumers()) {
      use();
      return;
    }
    synchronized (lock) {
      if (resumption == null) {
        return;
      }
      resumption = null;
    }
    completeExceptionally(
        new CancellationException(
            "the request was withdrawn, because all stages that depend on it were cancelled or"
                + " have timed out; safe to retry"));
  }

  /** Blocked threads and untracked stages. One dependent is {@link #settle}. */
  private boolean hasOtherConsumers() {
    return getNumberOfDependents() > 1;
  }

  @GuardedBy("lock")
  private boolean dropAbandoned() {
    return !isAccepted && stages.removeIf(stage -> stage.result().isDone());
  }

  /** The application still uses this future, so stages that it has abandoned prove nothing. */
  private void use() {
    Runnable resume;
    synchronized (lock) {
      dropAbandoned();
      resume = resumption;
      resumption = null;
    }
    if (resume != null && !isOver()) {
      resume.run();
    }
  }

  private void settle(@Nullable T value, @Nullable Throwable failure) {
    List<Stage<T>> due;
    synchronized (lock) {
      dropAbandoned();
      isSettled = true;
      due = List.copyOf(stages);
      stages.clear();
    }
    relay(twin, value, failure);
    due.forEach(stage -> relay(stage.source(), value, failure));
  }

  @SuppressWarnings("NullAway") // the application may complete it with null
  private static <T> void relay(
      CompletableFuture<T> target, @Nullable T value, @Nullable Throwable failure) {
    if (failure == null) {
      target.complete(value);
    } else {
      target.completeExceptionally(failure);
    }
  }

  private <U> CompletableFuture<U> stage(
      Function<CompletableFuture<T>, CompletableFuture<U>> attach) {
    CompletableFuture<T> source = new CompletableFuture<>();
    CompletableFuture<U> result = attach.apply(source).copy();
    boolean isTracked;
    synchronized (lock) {
      isTracked = !isSettled && !isOver() && stages.add(new Stage<>(source, result));
    }
    if (isTracked) {
      use();
    } else {
      var _ = super.whenComplete((value, failure) -> relay(source, value, failure));
    }
    return result;
  }

  /** Every stage that is not tracked is created here. */
  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    use();
    return new CompletableFuture<>();
  }

  @Override
  public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
    return follow(twin.copy().orTimeout(timeout, unit));
  }

  @Override
  public CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
    return follow(twin.copy().completeOnTimeout(value, timeout, unit));
  }

  private CompletableFuture<T> follow(CompletableFuture<T> limited) {
    var _ = limited.whenComplete((value, failure) -> relay(this, value, failure));
    return toCompletableFuture();
  }

  @Override
  public CompletableFuture<T> toCompletableFuture() {
    use();
    return this;
  }

  @Override
  public boolean isDone() {
    use();
    return super.isDone();
  }

  @Override
  public T join() {
    use();
    return super.join();
  }

  @Override
  public T getNow(T absent) {
    use();
    return super.getNow(absent);
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    use();
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    use();
    return super.get(timeout, unit);
  }

  @Override
  public <U> CompletableFuture<U> thenApply(Function<? super T, ? extends U> fn) {
    return stage(source -> source.thenApply(fn));
  }

  @Override
  public <U> CompletableFuture<U> thenApplyAsync(Function<? super T, ? extends U> fn) {
    return stage(source -> source.thenApplyAsync(fn));
  }

  @Override
  public <U> CompletableFuture<U> thenApplyAsync(
      Function<? super T, ? extends U> fn, Executor executor) {
    return stage(source -> source.thenApplyAsync(fn, executor));
  }

  @Override
  public CompletableFuture<Void> thenAccept(Consumer<? super T> fn) {
    return stage(source -> source.thenAccept(fn));
  }

  @Override
  public CompletableFuture<Void> thenAcceptAsync(Consumer<? super T> fn) {
    return stage(source -> source.thenAcceptAsync(fn));
  }

  @Override
  public CompletableFuture<Void> thenAcceptAsync(Consumer<? super T> fn, Executor executor) {
    return stage(source -> source.thenAcceptAsync(fn, executor));
  }

  @Override
  public <U> CompletableFuture<U> thenCompose(
      Function<? super T, ? extends CompletionStage<U>> fn) {
    return stage(source -> source.thenCompose(fn));
  }

  @Override
  public <U> CompletableFuture<U> thenComposeAsync(
      Function<? super T, ? extends CompletionStage<U>> fn) {
    return stage(source -> source.thenComposeAsync(fn));
  }

  @Override
  public <U> CompletableFuture<U> thenComposeAsync(
      Function<? super T, ? extends CompletionStage<U>> fn, Executor executor) {
    return stage(source -> source.thenComposeAsync(fn, executor));
  }

  @Override
  public <U> CompletableFuture<U> handle(BiFunction<? super T, Throwable, ? extends U> fn) {
    return stage(source -> source.handle(fn));
  }

  @Override
  public <U> CompletableFuture<U> handleAsync(BiFunction<? super T, Throwable, ? extends U> fn) {
    return stage(source -> source.handleAsync(fn));
  }

  @Override
  public <U> CompletableFuture<U> handleAsync(
      BiFunction<? super T, Throwable, ? extends U> fn, Executor executor) {
    return stage(source -> source.handleAsync(fn, executor));
  }

  @Override
  public CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> fn) {
    return stage(source -> source.whenComplete(fn));
  }

  @Override
  public CompletableFuture<T> whenCompleteAsync(BiConsumer<? super T, ? super Throwable> fn) {
    return stage(source -> source.whenCompleteAsync(fn));
  }

  @Override
  public CompletableFuture<T> whenCompleteAsync(
      BiConsumer<? super T, ? super Throwable> fn, Executor executor) {
    return stage(source -> source.whenCompleteAsync(fn, executor));
  }
}
