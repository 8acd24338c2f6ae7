package io.replistore.api.registry;

import io.replistore.api.error.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * Is notified when instances of a service appear, change or disappear. The contract of {@link
 * io.replistore.api.view.ViewListener} applies: it receives the net difference since its previous
 * calls, one call at a time, and exceptions are logged. Instances that exist when the listener is
 * added are reported by {@link #onUp}.
 */
public interface ServiceListener {
  /** Called when an instance was registered. */
  void onUp(ServiceInstance instance);

  /** Called when an instance is no longer registered: it was closed, or its lease has ended. */
  void onDown(ServiceInstance instance);

  /**
   * Called when the address or the metadata of an instance has changed while it stayed registered.
   * An instance that was deregistered in between is reported by {@link #onDown} and then {@link
   * #onUp}.
   */
  default void onChanged(ServiceInstance before, ServiceInstance now) {}

  /**
   * Called when the view has ended; its last content can still be read.
   *
   * @param failure the cause; null if the view was closed by {@link ServiceView#close}
   */
  default void onClosed(@Nullable StoreException failure) {}
}
