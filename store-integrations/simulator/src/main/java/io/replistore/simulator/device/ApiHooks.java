package io.replistore.simulator.device;

import static io.replistore.simulator.runtime.Hook.Kind.BEFORE;

import io.replistore.api.error.IndeterminateException;
import io.replistore.simulator.device.ApiBoundary.Call;
import io.replistore.simulator.device.ApiBoundary.Interceptor;
import io.replistore.simulator.runtime.Hook;
import io.replistore.simulator.runtime.Task;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** The hooks around the application's calls of the store, which the agent inserts by name. */
public final class ApiHooks {
  /** Whether the thread has proposed a write in its current call. */
  private static final ThreadLocal<Boolean> HAS_PROPOSED = ThreadLocal.withInitial(() -> false);

  private ApiHooks() {}

  public static void calling() {
    HAS_PROPOSED.set(false);
  }

  @Hook(
      value = BEFORE,
      type = "io.replistore.core.internal.engine.request.RequestProposer",
      anyArguments = true)
  public static void propose() {
    HAS_PROPOSED.set(true);
  }

  public static void returned(String name, String site) {
    Task me = Task.active();
    if (me != null) {
      Call call = call(me, name, site);
      for (Interceptor interceptor : World.current().api().interceptors()) {
        interceptor.onReturn(call);
      }
    }
  }

  /** The future that the application gets. A mock of the store may have returned null. */
  public static @Nullable CompletableFuture<?> returned(
      @Nullable CompletableFuture<?> future, String name, String site) {
    Task me = Task.active();
    if (me == null || future == null) {
      return future;
    }
    Call call = call(me, name, site);
    if (call.hasWritten()) {
      var _ = future.whenComplete((value, failure) -> note(call.process(), name, failure));
    }
    CompletableFuture<?> result = future;
    for (Interceptor interceptor : World.current().api().interceptors()) {
      result = interceptor.onFuture(call, result);
    }
    return result;
  }

  public static void threw(Throwable failure, String name) {
    Task me = Task.active();
    if (me != null) {
      note(me.group().name(), name, failure);
    }
  }

  private static Call call(Task me, String name, String site) {
    ApiCall kind = Objects.requireNonNull(ApiCall.of(name), name);
    boolean hasWritten =
        kind == ApiCall.COMBINED_WRITE || (kind == ApiCall.WRITE && HAS_PROPOSED.get());
    return World.current().api().visit(me.group(), site, name, kind, hasWritten);
  }

  private static void note(String process, String name, @Nullable Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof IndeterminateException) {
      World world = World.current();
      world.tally().add(Tally.UNKNOWN_OUTCOMES);
      world.timeline().add(process + " gets IndeterminateException from " + name);
    }
  }
}
