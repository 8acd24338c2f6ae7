package io.replistore.history;

import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.Session;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.kv.Compare;
import io.replistore.api.stm.Isolation;
import io.replistore.api.stm.Stm;
import io.replistore.api.stm.StmAction;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.history.traffic.Endpoint;
import io.replistore.history.traffic.ForwardingEndpoint;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/** Stores whose recipes violate their guarantees. */
final class RecipeBugs {
  /** The interfaces of the recipes. */
  private static final List<Class<?>> TYPES =
      List.of(Session.class, FencedLock.class, HeldLock.class, KeySpace.class, Stm.class);

  /** Marks a method as not intercepted. */
  private static final Object NOT_INTERCEPTED = new Object();

  private RecipeBugs() {}

  /** Intercepts some methods of some objects. */
  private interface Wrong {
    Object instead(Object target, String method, Object[] arguments);
  }

  /** A faulty proxy of {@code target}, which also wraps the objects that it returns. */
  private static <T> T proxy(Class<T> type, Object target, Wrong wrong) {
    return Proxies.of(
        type,
        type.cast(target),
        (method, arguments) -> {
          Object instead = wrong.instead(target, method.getName(), arguments);
          return instead == NOT_INTERCEPTED
              ? wrapped(Proxies.call(target, method, arguments), wrong)
              : instead;
        });
  }

  private static Object wrapped(Object response, Wrong wrong) {
    if (response instanceof Optional<?> optional) {
      return optional.map(each -> wrapped(each, wrong));
    }
    for (Class<?> type : TYPES) {
      if (type.isInstance(response)) {
        return proxy(type, response, wrong);
      }
    }
    return response;
  }

  private static UnaryOperator<Endpoint> bug(Wrong wrong) {
    return target ->
        new ForwardingEndpoint(target) {
          @Override
          public Optional<Coordination> coordination() {
            return target.coordination().map(each -> proxy(Coordination.class, each, wrong));
          }
        };
  }

  /** Every holder gets the first token that was issued. */
  static UnaryOperator<Endpoint> reusesAToken() {
    AtomicReference<FencingToken> first = new AtomicReference<>();
    AtomicReference<Compare> guard = new AtomicReference<>();
    return bug((target, method, arguments) -> {
      if (!(target instanceof HeldLock held)) {
        return NOT_INTERCEPTED;
      }
      first.compareAndSet(null, held.token());
      guard.compareAndSet(null, held.guard());
      return switch (method) {
        case "token" -> first.get();
        case "guard" -> guard.get();
        default -> NOT_INTERCEPTED;
      };
    });
  }

  /** The lock is released as soon as it is used, but still reported as held. */
  static UnaryOperator<Endpoint> isHeldByMany() {
    return bug((target, method, arguments) -> {
      if (!(target instanceof HeldLock held)) {
        return NOT_INTERCEPTED;
      }
      held.close();
      return method.equals("isHeld") ? true : NOT_INTERCEPTED;
    });
  }

  /** Transactional memory commits without checking for conflicts. */
  @SuppressWarnings("unchecked")
  static UnaryOperator<Endpoint> stmOverwrites() {
    return bug((target, method, arguments) ->
        target instanceof Stm stm && method.equals("run")
            ? stm.run(
                o -> o.isolation(Isolation.READ_COMMITTED),
                slowly((StmAction<RuntimeException>) arguments[0]))
            : NOT_INTERCEPTED);
  }

  /** In simulated time, two transactions would otherwise overlap only in a few schedules. */
  private static StmAction<RuntimeException> slowly(StmAction<RuntimeException> action) {
    return transaction -> {
      action.run(transaction);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    };
  }

  /** A compare-and-set of a key space sets without comparing. */
  static UnaryOperator<Endpoint> keySpaceOverwrites() {
    return bug((target, method, arguments) ->
        target instanceof KeySpace<?, ?> space && method.equals("compareAndSet")
            ? Optional.of(put(space, arguments[0], arguments[2]))
            : NOT_INTERCEPTED);
  }

  @SuppressWarnings("unchecked")
  private static <K, V> Object put(KeySpace<K, V> space, Object key, Object value) {
    return space.put((K) key, (V) value);
  }
}
