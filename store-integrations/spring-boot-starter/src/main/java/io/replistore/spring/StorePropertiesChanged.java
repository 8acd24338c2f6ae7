package io.replistore.spring;

import java.util.Set;

/**
 * The application event that is published after the store's property source has changed. The {@code
 * Environment} already returns the new values. Listeners run on a thread of the store.
 *
 * <p><b>Stale beans.</b> While a bean has an older value, health lists the property under {@code
 * staleProperties}, and {@code inEffect} stays at the last revision that reached all beans. This
 * covers {@code @ConfigurationProperties}, and placeholders in annotations such as {@code @Value}
 * and {@code @Scheduled}, but not values that the application has copied.
 *
 * <p><b>Spring Cloud Context.</b> A change refreshes all beans, unless it only sets log levels.
 * {@code @RefreshScope} beans with {@code @Scheduled} methods are created again at once, so their
 * jobs continue. If that fails, the instance reports {@code DEGRADED}. Spring Cloud 4.3 keeps the
 * value of a deleted key in a properties class, so put the default value instead.
 *
 * <p><b>Jasypt.</b> Encrypted values are read as described in {@link LiveConfigurations}.
 *
 * <p><b>Unread keys.</b> The property source reports a key as unread only if its value is a whole
 * file, another spelling overrides it, or its name is one typing error away from a known property.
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
