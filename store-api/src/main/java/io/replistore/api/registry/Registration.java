package io.replistore.api.registry;

import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.LimitExceededException;
import java.util.Map;

/**
 * The registration of an instance, which is kept up automatically until it is closed. If its lease
 * is lost or its key is deleted, the instance is registered again as soon as the store can be
 * reached. A failed attempt is retried within 5 seconds, with exponential backoff and jitter. A
 * store writes at most 256 registrations at a time, so that thousands that were lost together do
 * not overload the cluster; the others wait for their turn.
 *
 * <p>Safe for use by many threads. A registration is not garbage collected while it is open: end it
 * with {@link #close}, or by closing the store.
 */
public interface Registration extends AutoCloseable {
  /** The state of a registration. */
  enum State {
    /** The instance can be found by others. */
    REGISTERED,
    /**
     * The instance is being registered: again, because its lease was lost or its key was deleted,
     * or, with {@link RegistrationOptions#retrying}, for the first time.
     */
    REJOINING,
    /** Another registration has the id, and this one has ended. */
    REPLACED,
    /** The registration or the store was closed. */
    CLOSED
  }

  /** The instance, with the metadata that was given last. */
  ServiceInstance instance();

  /** The present state, as far as this process knows. */
  State state();

  /**
   * Replaces the metadata of the instance. Does not block: others see the change a moment later, or
   * when the instance has been registered again. If several changes follow each other quickly,
   * others may only see the last one. Does nothing if the registration has ended.
   *
   * @throws LimitExceededException if the metadata is too large; see {@link ServiceInstance}
   */
  void update(Map<String, String> metadata);

  /**
   * Calls {@code listener} with the present state, and then whenever the state changes.
   *
   * @return close it to end the calls
   */
  Subscription addListener(RegistrationListener listener);

  /**
   * Removes the instance from the registry immediately. Blocks for at most two seconds, and throws
   * nothing: if the store cannot be reached, the instance is removed when its lease ends. Closing
   * twice does nothing.
   */
  @Override
  void close();
}
