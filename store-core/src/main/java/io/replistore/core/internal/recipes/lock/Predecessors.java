package io.replistore.core.internal.recipes.lock;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.error.PermitsMismatchException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.RangeOptions;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeName;
import java.util.List;

/**
 * Decides which earlier keys in a queue a place must wait for: it waits while their total share
 * exceeds {@link #space}. That total can only decrease, so once there is enough capacity there
 * always will be. No waiting place can be held before an earlier one.
 */
public interface Predecessors {
  /**
   * A range that contains all these keys. It may also contain later keys, and the place's own key.
   */
  KeyRange range();

  /** Adjusts {@code options} to read only what {@link #share} needs. */
  RangeOptions read(RangeOptions options);

  /** The capacity that an earlier key with {@code value} uses. */
  long share(Bytes value);

  /** The total capacity that earlier keys may use while the place is held. */
  long space();

  /** The parts of {@link #range} that must be empty for a place to be taken. */
  default List<KeyRange> conflicts() {
    return List.of();
  }

  /** The exception for a place that is rejected because {@code key} is in a conflicting range. */
  default StoreException conflict(Bytes key) {
    throw new IllegalStateException("no key conflicts");
  }

  /** Makes a place wait for all keys before it. */
  record All(KeyRange range) implements Predecessors {
    @Override
    public RangeOptions read(RangeOptions options) {
      return options.keysOnly();
    }

    @Override
    public long share(Bytes value) {
      return 1;
    }

    @Override
    public long space() {
      return 0;
    }
  }

  /**
   * Makes a place wait until the keys before it leave enough permits. A later key also has to count
   * the permits of this one, so the order is FIFO.
   *
   * <p>Each key is in a directory {@code of-TOTAL/}, so the number of permits is stored exactly as
   * long as the semaphore is in use. Keys of 0.2.0 and earlier are directly in the range.
   *
   * @param range the keys of all holders and waiters; each value is a number of permits
   * @param wanted the requested permits
   * @param total the semaphore's permits
   */
  record Permits(KeyRange range, int wanted, int total) implements Predecessors {
    private static final String OF = "of-";

    /** Where the keys with this number of permits are. */
    RecipeKeys directory() {
      return new RecipeKeys(range.start()).inner(OF + total);
    }

    /** The directories before and after its own. */
    @Override
    public List<KeyRange> conflicts() {
      RecipeKeys all = new RecipeKeys(range.start());
      return List.of(
          KeyRange.closedOpen(all.key(OF), directory().directory()),
          KeyRange.closedOpen(all.key(OF + total + "0"), all.key("of.")));
    }

    @Override
    public StoreException conflict(Bytes key) {
      String rest = key.slice(range.start().length() + OF.length(), key.length()).utf8();
      return new PermitsMismatchException(
          RecipeName.of(key), Integer.toString(total), rest.replaceFirst("/.*", ""));
    }

    @Override
    public RangeOptions read(RangeOptions options) {
      return options;
    }

    /** The permits of a key. An unparsable value counts as all permits. */
    @Override
    public long share(Bytes value) {
      try {
        return Integer.parseInt(value.utf8());
      } catch (NumberFormatException e) {
        return total;
      }
    }

    @Override
    public long space() {
      return (long) total - wanted;
    }
  }
}
