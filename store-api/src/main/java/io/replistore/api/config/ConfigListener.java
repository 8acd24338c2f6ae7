package io.replistore.api.config;

import io.replistore.api.error.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * Is notified when a configuration changes.
 *
 * <ul>
 *   <li>Updates: each valid configuration that differs from the previous one, and each write that
 *       makes the configuration invalid. If changes arrive faster than the listener handles them,
 *       intermediate ones are skipped.
 *   <li>Thread: one of the store's listener threads, not always the same one; one call at a time.
 *       (In an in-memory store with a manual clock: the thread that made the write, before its call
 *       returns.)
 *   <li>Order: by revision. {@link ConfigView#current} already returns what is reported.
 *   <li>Blocking: allowed; it delays the next call of this listener only.
 *   <li>Exceptions: logged and otherwise ignored.
 *   <li>Last call: {@link #onClosed}, exactly once, unless the subscription was closed before.
 * </ul>
 *
 * @param <T> the type of the configuration
 */
@FunctionalInterface
public interface ConfigListener<T> {
  /** Called with a new configuration, which differs from the previous one by {@code equals}. */
  void onChanged(ConfigVersion<T> now);

  /**
   * Called when the stored values have become invalid; the last valid configuration stays in
   * effect.
   */
  default void onRejected(ConfigRejection rejection) {}

  /**
   * Called when the view has ended; the last valid configuration stays in effect.
   *
   * @param failure the cause; null if the view was closed by {@link ConfigView#close}
   */
  default void onClosed(@Nullable StoreException failure) {}
}
