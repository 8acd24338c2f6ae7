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
 * jobs continue. If that fails, the instance reports {@code DEGRADED}.
 *
 * <p><b>Jasypt.</b> Encrypted values are read as described in {@link LiveConfigurations}.
 *
 * <p><b>Unread keys.</b> The property source reports a key as unread only if its value is a whole
 * file, another spelling overrides it, or its name is one typing error away from a known property.
 *
 * <p>The list of settings shows:
 *
 * <ul>
 *   <li>For the name: the key that supplies the property; without one, the property's name.
 *   <li>For the default: the value in {@code application.yml} or another source below the store;
 *       otherwise that of the placeholder, of {@code @DefaultValue}, or of the bean's field.
 *       Listing creates no instance, so a field's default is unknown while a source sets the
 *       property, or if the bean is not an existing singleton.
 *   <li>For a value from another source, or from a field: a number, flag, enum, duration or data
 *       size. Any other is always masked, because access to a prefix must not reveal the
 *       application's other secrets.
 *   <li>For a placeholder or {@code ENC(...)} in a value: the text as it is written.
 *   <li>For one text for a nested class, such as {@code shop.payouts} beside {@code
 *       shop.payouts.enabled}: if Spring can convert the text, it ignores the nested keys;
 *       otherwise it ignores the text. An ignored key is {@code UNKNOWN}, or {@code UNREAD} for a
 *       configuration bean.
 *   <li>For a property that is read before the store opens: {@code READ_EARLY} if the stored text
 *       differs from the one that was read. {@code STALE} takes precedence if a later bean receives
 *       the property too.
 *   <li>For a stored value of a class with {@code ignoreInvalidFields}: the state {@code UNKNOWN},
 *       because the binding may have skipped it.
 * </ul>
 *
 * @param names the properties that were added, changed or removed
 */
public record StorePropertiesChanged(Set<String> names) {
  /** Copies the names. */
  public StorePropertiesChanged {
    names = Set.copyOf(names);
  }
}
