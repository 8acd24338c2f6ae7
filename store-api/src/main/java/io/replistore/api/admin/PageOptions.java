package io.replistore.api.admin;

import io.replistore.api.error.InvalidArgumentException;
import java.util.Objects;

/**
 * Selects a {@link Page}.
 *
 * @param prefix the prefix of the names or IDs to list; empty for all items
 * @param after the {@link Page#next} of the previous page; empty for the first
 * @param limit the maximum number of items
 */
public record PageOptions(String prefix, String after, int limit) {
  /** The maximum number of items on a page. */
  public static final int LIMIT_MAX = 1_000;

  /** The default options select the first 100 items. */
  public static final PageOptions DEFAULT = new PageOptions("", "", 100);

  /**
   * Checks the components.
   *
   * @throws InvalidArgumentException if {@code limit} is not from 1 to {@link #LIMIT_MAX}
   */
  public PageOptions {
    Objects.requireNonNull(prefix, "prefix");
    Objects.requireNonNull(after, "after");
    if (limit < 1 || limit > LIMIT_MAX) {
      throw new InvalidArgumentException(
          "limit", Integer.toString(limit), "must be from 1 to " + LIMIT_MAX);
    }
  }

  /** Selects only the items whose name or ID begins with {@code start}. */
  public PageOptions prefix(String start) {
    return new PageOptions(start, after, limit);
  }

  /** Continues at the {@link Page#next} of a page. */
  public PageOptions after(String next) {
    return new PageOptions(prefix, next, limit);
  }

  /** Sets the maximum number of items on the page. */
  public PageOptions limit(int items) {
    return new PageOptions(prefix, after, items);
  }
}
