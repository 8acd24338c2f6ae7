package io.replistore.api.config;

/**
 * Creates the application's configuration object from the values in the store. The reader defines
 * the names, their defaults, and which values are valid. The result must depend only on the
 * argument. The method must read all values that it needs before it returns, must be fast, and must
 * not call the store.
 *
 * <pre>{@code
 * record Limits(int rate, String mode) {
 *   Limits {
 *     if (rate < 1) {
 *       throw new IllegalArgumentException("rate must be positive");
 *     }
 *   }
 * }
 *
 * ConfigReader<Limits> reader =
 *     values -> new Limits(values.integer("rate", 100), values.text("mode", "fast"));
 * }</pre>
 *
 * @param <T> the type of the configuration, which should be immutable
 */
@FunctionalInterface
public interface ConfigReader<T> {
  /**
   * Creates the configuration from {@code values}.
   *
   * @throws RuntimeException if the values are not valid; an undeclared checked exception or an
   *     {@link Error}, such as a failed assertion, is treated the same way
   */
  T read(ConfigValues values);
}
