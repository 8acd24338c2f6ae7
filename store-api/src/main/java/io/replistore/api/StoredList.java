package io.replistore.api;

import java.util.AbstractList;
import java.util.RandomAccess;
import java.util.function.Function;

/**
 * An unmodifiable list that is too large for memory, such as the events of a very large range
 * delete. It loads its elements lazily from the store, and holds only a few at a time. Thread-safe.
 *
 * <p>It can be read as long as its revision is in the history. After that revision is compacted it
 * throws {@link io.replistore.api.error.CompactedException}, and after the store is closed {@link
 * io.replistore.api.error.StoreClosedException}. To keep the elements for longer, copy the list,
 * provided that it fits in memory.
 *
 * <pre>{@code
 * for (Event event : signal.events()) { // loaded lazily
 *   archive(event.previousKeyValue());
 * }
 * }</pre>
 */
public abstract class StoredList<E> extends AbstractList<E> implements RandomAccess {
  /** For subclasses provided by the store. */
  protected StoredList() {}

  /** Returns a view of this list that applies {@code conversion} whenever an element is read. */
  public final <R> StoredList<R> mapped(Function<? super E, ? extends R> conversion) {
    StoredList<E> original = this;
    return new StoredList<>() {
      @Override
      public R get(int index) {
        return conversion.apply(original.get(index));
      }

      @Override
      public int size() {
        return original.size();
      }
    };
  }

  /** Shows only the size, so that no element is loaded. */
  @Override
  public final String toString() {
    return "[" + size() + " in the store]";
  }
}
