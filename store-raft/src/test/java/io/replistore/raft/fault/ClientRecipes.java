package io.replistore.raft.fault;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.coordination.Session;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.duty.Duties;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.time.RevisionAges;
import io.replistore.core.internal.common.time.SystemTicker;
import io.replistore.core.internal.frontend.LatencyRecorder;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.time.Ticker;
import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The store's recipes, on leases that clients own. Clients identify a recipe by the prefix of its
 * keys, so each recipe has its own namespace.
 */
final class ClientRecipes {
  /** The name of the only recipe in a namespace. */
  static final String ONLY = "only";

  private final ReplicatedStore store;
  private final RecipeContext context;
  private final Map<Use, Session> sessions = new ConcurrentHashMap<>();

  /** A lease that is used for the recipes of a name. */
  private record Use(LeaseId lease, String name) {}

  ClientRecipes(ReplicatedStore store) {
    this.store = store;
    ExecutorService listeners =
        Executors.newCachedThreadPool(
            task -> {
              Thread thread = new Thread(task, "listener");
              thread.setDaemon(true);
              return thread;
            });
    this.context = create(RecipeContext.class, listeners, new SystemTicker("recipes"));
  }

  /** {@link RollingUpgradeTest} also runs this class on releases, whose constructors differ. */
  private static <T> T create(Class<T> record, Executor listeners, Ticker ticker) {
    Constructor<?> constructor = record.getConstructors()[0];
    Object[] arguments =
        Stream.of(constructor.getParameterTypes())
            .map(type -> argument(type, listeners, ticker))
            .toArray();
    try {
      return record.cast(constructor.newInstance(arguments));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Object argument(Class<?> type, Executor listeners, Ticker ticker) {
    return switch (type.getSimpleName()) {
      case "Executor" -> listeners;
      case "Ticker" -> ticker;
      case "StoreLimits" -> StoreLimits.DEFAULT;
      case "Ages", "RevisionAges" -> new RevisionAges(ticker, () -> {});
      case "MemoryBudget" -> MemoryBudget.onHeap();
      case "LongSupplier" -> (LongSupplier) () -> 0;
      case "Duration" -> Duration.ofSeconds(5);
      case "AsyncCalls", "BlockedRecipes", "RecipeEvents" -> create(type, listeners, ticker);
      case "Duties" -> new Duties("client", ticker);
      case "Runnable" -> (Runnable) () -> {};
      case "boolean" -> false;
      case "RequestTimings" -> new LatencyRecorder(ticker);
      case "Supplier" -> (Supplier<Duration>) () -> Duration.ZERO;
      default -> throw new IllegalStateException("no argument of " + type);
    };
  }

  /** The key prefix of the recipes with that name. */
  static String directory(String name) {
    return name + "/";
  }

  /**
   * A key as clients see it. They treat every key in a recipe's directory as a holder or waiter. A
   * session has one additional key, which is shown directly after that directory to preserve the
   * order.
   */
  static String shown(String key) {
    return key.replace("//coordination/session/", "0session/");
  }

  /** The session on that lease, which lasts as long as the lease, or until it is unreachable. */
  Session session(LeaseId lease, String name) {
    Use use = new Use(lease, name);
    Session open = sessions.get(use);
    if (open == null || !open.isAlive()) {
      open = open(lease, name);
      sessions.put(use, open);
      open.onLost(reason -> sessions.entrySet().removeIf(each -> !each.getValue().isAlive()));
    }
    return open;
  }

  private Session open(LeaseId lease, String name) {
    ReplicatedStore part = new LentLease(store.namespace(directory(name)), lease).asStore();
    return new Recipes(new SessionRegistry(RecipeStores.of(part), context))
        .over(part, RecipeStores.of(part))
        .openSession();
  }
}
