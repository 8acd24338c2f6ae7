package io.replistore.api.registry;

import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.LimitExceededException;
import java.util.Map;

/**
 * The registration of a service instance, which is kept alive automatically until it is closed. If
 * its lease is lost or its key is deleted, the instance is registered again as soon as the store
 * can be reached. A failed attempt is retried within 5 seconds, with exponential backoff and
 * jitter. A store writes at most 256 registrations at a time, so that thousands that were lost
 * together do not overload the cluster; the rest are queued.
 *
 * <p>Thread-safe. A registration is not garbage collected while it is open: end it with {@link
 * #close}, or by closing the store.
 */
public interface Registration extends AutoCloseable {
  /** The state of a registration. */
  enum State {
    /** The instance is discoverable. */
    REGISTERED,
    /**
     * The instance is being registered: again, because its lease was lost or its key was deleted,
     * or, with {@link RegistrationOptions#retrying}, for the first time.
     */
    REJOINING,
    /** Another registration has the ID, and this one has ended. */
    REPLACED,
    /** The registration or the store was closed. */
    CLOSED
  }

  /** The instance, with its latest metadata. */
  ServiceInstance instance();

  /** The current state, as far as this process knows. */
  State state();

  /**
   * Replaces the metadata of the instance. Does not block: clients see the update shortly
   * afterwards, or when the instance has been registered again. Updates in rapid succession may be
   * coalesced, so that clients only see the last one. Does nothing if the registration has ended.
   *
   * @throws LimitExceededException if the metadata is too large; see {@link ServiceInstance}
   */
  void update(Map<String, String> metadata);

  /**
   * Calls {@code listener} with the current state, and then whenever the state changes.
   *
   * @return a subscription to close to remove the listener
   */
  Subscription addListener(RegistrationListener listener);

  /**
   * Deregisters the instance immediately. Blocks for at most two seconds, and never throws: if the
   * store cannot be reached, the instance is removed when its lease expires. Closing twice does
   * nothing.
   */
  @Override
  void close();
}
