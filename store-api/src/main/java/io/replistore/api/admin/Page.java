package io.replistore.api.admin;

import java.util.List;
import java.util.Optional;

/**
 * A part of a list.
 *
 * @param items at most {@link PageOptions#limit}
 * @param next for {@link PageOptions#after}; empty on the last page
 * @param <T> the type of the items
 * @since 0.5.0
 */
public record Page<T>(List<T> items, Optional<String> next) {
  /** Copies the list. */
  public Page {
    items = List.copyOf(items);
  }
}
