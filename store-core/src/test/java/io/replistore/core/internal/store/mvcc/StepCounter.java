package io.replistore.core.internal.store.mvcc;

import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Set;

/**
 * Measures the cost of range reads: the steps of all iterators of a storage, and the value bytes
 * that they return.
 */
public final class StepCounter {
  private static final Set<Class<?>> FOLLOWED =
      Set.of(StorageSnapshot.class, StorageIterator.class);

  private long steps;
  private long seeks;
  private long scans;
  private long bytes;
  private Runnable onStep = () -> {};

  /** The number of steps. */
  public long steps() {
    return steps;
  }

  /** The number of opened iterators, each of which may step over tombstones. */
  public long scans() {
    return scans;
  }

  /** The number of seeks. */
  public long seeks() {
    return seeks;
  }

  long bytes() {
    return bytes;
  }

  /** Runs {@code task} once, during the next step. */
  public void onNextStep(Runnable task) {
    onStep =
        () -> {
          onStep = () -> {};
          task.run();
        };
  }

  /** Wraps the storage so that its steps are counted. */
  public OrderedStorage counting(OrderedStorage storage) {
    return counting(OrderedStorage.class, storage);
  }

  private <T> T counting(Class<T> type, Object target) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              if (method.getName().equals("next")) {
                steps++;
                onStep.run();
              }
              scans += method.getReturnType() == StorageIterator.class ? 1 : 0;
              seeks += method.getName().equals("seek") ? 1 : 0;
              try {
                Object result = method.invoke(target, arguments);
                bytes += method.getName().equals("value") ? ((byte[]) result).length : 0;
                Class<?> returned = method.getReturnType();
                return FOLLOWED.contains(returned) ? counting(returned, result) : result;
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }
}
