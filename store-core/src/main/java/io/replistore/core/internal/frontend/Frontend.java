package io.replistore.core.internal.frontend;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.watch.Watches;
import io.replistore.core.internal.common.duty.Duties;
import io.replistore.core.internal.common.threads.StateThreads;
import io.replistore.core.internal.common.time.RequestTimings;
import io.replistore.core.internal.frontend.scope.ScopedStore;
import io.replistore.core.internal.recipes.config.OpenConfigViews;
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.internal.recipes.runtime.AsyncCalls;
import io.replistore.core.internal.recipes.runtime.FirstLoad;
import io.replistore.core.internal.recipes.runtime.Origin;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.runtime.RecipeEvents;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.UnhandledEnds;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.internal.recipes.view.OpenViews;
import io.replistore.core.internal.recipes.view.ViewContext;
import io.replistore.core.time.Ticker;
import java.util.Objects;
import java.util.concurrent.Executor;

/**
 * What members and clients both build on their {@link Backend}: views, sessions, recipes and
 * scopes. A frontend keeps all of their state, so several frontends on one backend are as
 * independent as several processes.
 *
 * <p>The application and the library use separate variants of each call. The application may block
 * its listeners and callbacks, and that must never delay a renewal or the loss of a lock.
 */
public final class Frontend {
  private final ReplicatedStore owner;
  private final Backend backend;
  private final Executor callbackThreads;
  private final StoreCalls calls;
  private final Watches watches;
  private final OpenViews views;
  private final RecipeStore recipeStore;
  private final SessionRegistry sessions;
  private final Recipes recipes;

  /**
   * What the member or client provides besides its backend.
   *
   * @param callbacks runs the dependent actions of the application's futures, which may block
   * @param ownCallbacks runs the dependent actions of the library; must not be the apply thread
   * @param timings measures requests
   * @param duties where recipes report their cleanup
   * @param health where recipes report that they cannot work
   */
  public record Dependencies(
      Ticker ticker,
      StateThreads threads,
      Executor callbacks,
      Executor ownCallbacks,
      RequestTimings timings,
      Duties duties,
      RecipeHealth health) {}

  /**
   * Sends no request.
   *
   * @param owner the store as the application uses it; not called during construction
   */
  public Frontend(
      ReplicatedStore owner, Backend backend, StoreSettings settings, Dependencies dependencies) {
    this.owner = owner;
    this.backend = backend;
    callbackThreads = dependencies.callbacks();
    Callbacks callbacks = Callbacks.ofApplication(callbackThreads);
    calls = backend.calls(callbacks);
    UnhandledEnds ends = new UnhandledEnds(dependencies.health().blocked(), dependencies.ticker());
    watches =
        new FrontendWatches(
            backend, dependencies.ticker(), new ApplicationWatchers(backend, ends), this::views);

    Callbacks own = Callbacks.ofLibrary(dependencies.ownCallbacks());
    Watches ownWatches =
        new FrontendWatches(backend, dependencies.ticker(), backend::watchOwn, this::views);
    Origin origin = new Origin(backend.identity(), Bytes.empty());
    RecipeStore reserve =
        new RootRecipeStore(
            owner, origin, backend.ownCalls(own, /* usesReserve= */ true), ownWatches, null);
    recipeStore =
        new RootRecipeStore(
            owner, origin, backend.ownCalls(own, /* usesReserve= */ false), ownWatches, reserve);

    views = new OpenViews(viewContext(settings, dependencies, callbacks));
    sessions =
        new SessionRegistry(
            recipeStore,
            recipeContext(settings, dependencies, callbacks, ends),
            settings.sessions(),
            backend.sessionJournal());
    sessions.share(OpenConfigViews.class, dependencies.health().configViews());
    recipes = new Recipes(sessions);
  }

  private ViewContext viewContext(
      StoreSettings settings, Dependencies dependencies, Callbacks callbacks) {
    return new ViewContext(
        recipeStore.kv(),
        recipeStore.async().kv(),
        recipeStore.watch(),
        dependencies.threads()::callListener,
        callbacks,
        dependencies.threads().background(),
        dependencies.ticker(),
        settings.memory(),
        backend::epoch,
        dependencies.health().blocked(),
        new FirstLoad(
            owner::cluster,
            settings.requestTimeout(),
            dependencies.threads().dispatcher().isInline(),
            backend.isRemote()));
  }

  private RecipeContext recipeContext(
      StoreSettings settings, Dependencies dependencies, Callbacks callbacks, UnhandledEnds ends) {
    StateThreads threads = dependencies.threads();
    RequestTimings timings = dependencies.timings();
    return new RecipeContext(
        threads::callListener,
        threads::dispatch,
        new AsyncCalls(
            callbacks, callbacks::admit, threads.dispatcher(), backend.isRemote(), timings),
        dependencies.ticker(),
        settings.requestTimeout(),
        settings.limits(),
        backend.ages(),
        settings.memory(),
        backend::revision,
        backend::epoch,
        backend::stall,
        dependencies.health().blocked(),
        dependencies.duties(),
        new RecipeEvents(timings, dependencies.ticker()),
        backend.renewals(),
        threads::callSubscriber,
        ends);
  }

  /** The application's requests. */
  public StoreCalls calls() {
    return calls;
  }

  /** The application's requests, with futures that complete on {@code executor}. */
  public AsyncStore async(Executor executor) {
    Callbacks chosen =
        Callbacks.ofApplication(Objects.requireNonNull(executor, "executor"), callbackThreads);
    // An executor may run tasks on the calling thread, which must not be a client's event loop.
    Callbacks callbacks =
        backend.isRemote()
            ? Callbacks.ofApplication(task -> callbackThreads.execute(() -> chosen.execute(task)))
            : chosen;
    return backend.calls(callbacks).async();
  }

  public Watches watches() {
    return watches;
  }

  public Coordination coordination() {
    return recipes.over(owner, recipeStore);
  }

  public ReplicatedStore namespace(Bytes prefix) {
    return ScopedStore.namespace(owner, recipeStore, prefix, recipes);
  }

  public ReplicatedStore readOnly() {
    return ScopedStore.readOnly(owner, recipeStore, recipes);
  }

  /** The sessions, which the owner closes while its backend can still revoke their leases. */
  public SessionRegistry sessions() {
    return sessions;
  }

  /** The views, which the owner closes after the sessions. */
  public OpenViews views() {
    return views;
  }
}
