package io.replistore.api.registry;

import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InstanceExistsException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Service discovery: processes register the services that they offer, and look up those of other
 * processes. Each instance is registered with its own session. So it is removed immediately when
 * its registration is closed, and when its lease expires if its process has died or been
 * partitioned.
 *
 * <p><b>No health checks.</b> The registry does not know whether an instance responds to requests.
 * An instance whose process has just died is still found until its lease expires, and one that
 * hangs is found as long as its process renews the lease. So a caller needs a timeout for its
 * request, and failover to another instance.
 *
 * <p><b>Keys.</b> An instance is the key {@code /coordination/registry/NAME/SERVICE/ID}, attached
 * to the lease of its session, with slashes and percent signs in the names escaped as {@code %2F}
 * and {@code %25}. Its value is the byte 1, the address, the number of metadata entries in two
 * bytes, and the name and value of each entry, sorted by name; a string is encoded as its length in
 * two bytes followed by its UTF-8 bytes. Numbers are big-endian. That is at most 130 KiB. Keys
 * whose values do not have this form are ignored, with a warning in the log.
 *
 * <p>Every call throws {@link StoreClosedException} once the store is closed. Thread-safe.
 *
 * <pre>{@code
 * ServiceRegistry registry = store.coordination().registry("main");
 * Registration self = registry.register(ServiceInstance.of("orders", "10.0.0.1:8080"));
 * try (ServiceView payments = registry.follow("payments")) {
 *   ServiceInstance one = payments.instances().get(0);
 * }
 * self.close();
 * }</pre>
 */
public interface ServiceRegistry {
  /** Registers with the default options; see {@link #register(ServiceInstance, UnaryOperator)}. */
  default Registration register(ServiceInstance instance) {
    return register(instance, o -> o);
  }

  /**
   * Registers an instance, and keeps it registered until the result is closed. Blocks until the
   * instance is discoverable. With {@link RegistrationOptions#retrying} it also returns if the
   * store does not respond, and keeps retrying in the background.
   *
   * @throws InstanceExistsException if the id is in use, and the options do not allow replacing
   * @throws NotPermittedException if the store is read-only
   * @throws NoSpaceException if the store is full; the instance is not registered
   * @throws UnavailableException if the store could not be reached or is overloaded, or the thread
   *     was interrupted; the instance is not registered, or is removed again
   * @throws IndeterminateException if it is not known whether the instance was registered; if it
   *     was, it is removed again, at the latest when its lease expires
   */
  Registration register(ServiceInstance instance, UnaryOperator<RegistrationOptions> options);

  /**
   * The instances that are registered now, in the order of their ids, from a linearizable read.
   *
   * @throws InvalidArgumentException if {@code service} is empty
   * @throws UnavailableException if there is no response in time
   */
  List<ServiceInstance> discover(String service);

  /**
   * The services that have at least one instance now, from a linearizable read, in the order of the
   * UTF-8 encodings of their names. This reads at most a few hundred keys of each service.
   *
   * @throws UnavailableException if there is no response in time
   */
  Set<String> services();

  /**
   * A view of the instances of a service that is updated automatically. Does not block. The caller
   * must close it.
   *
   * @throws InvalidArgumentException if {@code service} is empty
   */
  ServiceView follow(String service);
}
