package io.replistore.api.admin;

import java.util.List;
import java.util.Optional;

/**
 * One page of a list that {@link Admin} returns.
 *
 * @param items the items of this page, at most {@link PageOptions#limit}
 * @param next the cursor to pass to {@link PageOptions#after(String)} for the next page; empty on
 *     the last page
 * @param <T> the type of the items
 */
public record Page<T>(List<T> items, Optional<String> next) {
  /** Copies the list. */
  public Page {
    items = List.copyOf(items);
  }
}
