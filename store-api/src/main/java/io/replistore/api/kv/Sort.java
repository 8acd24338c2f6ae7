package io.replistore.api.kv;

/**
 * The order in which a range is returned. Entries with the same target value are in key order.
 *
 * <pre>{@code
 * store.kv().range(range, o -> o.sort(Sort.descending(Sort.Target.MOD_REVISION)).limit(10));
 * }</pre>
 *
 * @param target the field to sort by
 * @param descending whether the largest comes first
 */
public record Sort(Target target, boolean descending) {
  /** The field to sort by. */
  public enum Target {
    /** The key. */
    KEY,
    /** The version. */
    VERSION,
    /** The revision at which the key was created. */
    CREATE_REVISION,
    /** The revision at which the key was last modified. */
    MOD_REVISION,
    /** The value, as unsigned bytes. */
    VALUE
  }

  /** By key, ascending: the order in which keys are stored. */
  public static final Sort BY_KEY = new Sort(Target.KEY, false);

  /** Sorts by {@code target}, smallest first. */
  public static Sort ascending(Target target) {
    return new Sort(target, false);
  }

  /** Sorts by {@code target}, largest first. */
  public static Sort descending(Target target) {
    return new Sort(target, true);
  }
}
