package io.replistore.core.internal.recipes.coordination;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.error.NotPermittedException;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Creates the recipes of a store and its scopes, which share its sessions.
 *
 * @param registry the sessions
 * @param rejection creates the exception for a write, given the operation's name; null if writes
 *     are allowed
 */
public record Recipes(
    SessionRegistry registry, @Nullable Function<String, NotPermittedException> rejection) {
  public Recipes(SessionRegistry registry) {
    this(registry, null);
  }

  /** The recipes whose keys are in {@code store}. {@code application} is the same scope. */
  public Coordination over(ReplicatedStore application, RecipeStore store) {
    return new StoreCoordination(application, store, this);
  }

  /** A variant that rejects writes with the exception from {@code rejection}. */
  public Recipes rejecting(Function<String, NotPermittedException> rejection) {
    return new Recipes(registry, rejection);
  }

  /** Throws the rejection for {@code operation} if writes are not allowed. */
  void checkPermitted(String operation) {
    if (rejection != null) {
      throw rejection.apply(operation);
    }
  }

  /** The default session of the store, for the recipes in one of its scopes. */
  public record SharedSession(RecipeStore store, Recipes recipes) implements SessionSource {
    @Override
    public SessionRegistry registry() {
      return recipes.registry();
    }

    @Override
    public void checkPermitted(String operation) {
      recipes.checkPermitted(operation);
    }

    @Override
    public CompletableFuture<BoundSession> next() {
      SessionRegistry registry = recipes.registry();
      return registry.shared().thenApply(lease -> new BoundSession(lease, store, registry));
    }

    @Override
    public void checkUsable() {
      recipes.registry().checkOpen();
    }

    @Override
    public boolean isReplaced() {
      return true;
    }
  }
}
