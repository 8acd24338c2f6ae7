package io.replistore.spring;

import java.util.Set;

/**
 * The application event that is published after the store's property source has changed. The {@code
 * Environment} already returns the new values. Listeners run on a thread of the store.
 *
 * @param names the properties that were added, changed or removed
 * @since 0.3.0
 */
public record StorePropertiesChanged(Set<String> names) {
  /** Copies the names. */
  public StorePropertiesChanged {
    names = Set.copyOf(names);
  }
}
