package io.replistore.raft.shaded.lang;

import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Supplier;

/**
 * Replaces Java's class of this name for all libraries in this jar; see the relocations in the pom.
 * Values are strongly referenced from here and not from the thread. Otherwise an application thread
 * would retain the store's class loader for its whole life. A value must not refer to its thread,
 * or both leak.
 */
public class ThreadLocal<T> {
  /** Each value in an array of one, because it may be null. */
  private final Map<Thread, Object[]> values = Collections.synchronizedMap(new WeakHashMap<>());

  private final Known known = new Known();

  public static <S> ThreadLocal<S> withInitial(Supplier<? extends S> supplier) {
    return new ThreadLocal<>() {
      @Override
      protected S initialValue() {
        return supplier.get();
      }
    };
  }

  protected T initialValue() {
    return null;
  }

  @SuppressWarnings("unchecked")
  public T get() {
    WeakReference<Object[]> value = known.get();
    if (value == null) {
      set(initialValue());
      value = known.get();
    }
    return (T) value.get()[0];
  }

  public void set(T value) {
    Object[] kept = {value};
    values.put(Thread.currentThread(), kept);
    known.set(new WeakReference<>(kept));
  }

  public void remove() {
    values.remove(Thread.currentThread());
    known.remove();
  }

  /**
   * Looks up a thread's value without locking. It extends the inheritable variant, with inheritance
   * disabled, because the name of the plain class is relocated here too.
   */
  private static final class Known extends InheritableThreadLocal<WeakReference<Object[]>> {
    @Override
    protected WeakReference<Object[]> childValue(WeakReference<Object[]> parentValue) {
      return null;
    }
  }
}
