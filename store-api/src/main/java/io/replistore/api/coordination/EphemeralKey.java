package io.replistore.api.coordination;

import io.replistore.api.Bytes;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.registry.Registration;
import io.replistore.api.registry.RegistrationListener;

/**
 * A key that exists as long as this process runs and reaches the store. The key has a session of
 * its own. If that session is lost, or another client deletes the key or changes its value while
 * keeping its lease, the key is put again with the latest value. Failed attempts are retried as for
 * a {@link Registration}, also while the store is full.
 *
 * <p>If another client puts the key with another lease or with none, this object ends as {@link
 * Registration.State#REPLACED} and leaves the key alone. An ephemeral key is not a lock: for a
 * while, two processes can both report {@code REGISTERED}.
 *
 * <p>Thread-safe. An ephemeral key is not garbage collected while it is open: close it, or the
 * store.
 */
public interface EphemeralKey extends AutoCloseable {
  /** The key, without the prefix of its namespace. */
  Bytes key();

  /** The latest value that was given, which the store may not have yet. */
  Bytes value();

  /** Whether the key exists, as far as this process knows, is being put, or has ended. */
  Registration.State state();

  /**
   * Replaces the value in the background. Updates in rapid succession may be coalesced. A full
   * store keeps the old value until it has space, and a warning is logged. Writes nothing if the
   * key has ended.
   *
   * @throws LimitExceededException if the value is too large; the previous one stays
   */
  void update(Bytes value);

  /** As {@link #update(Bytes)}, for the UTF-8 encoding of {@code value}. */
  default void update(String value) {
    update(Bytes.utf8(value));
  }

  /** Calls {@code listener} with the current state, and then whenever the state changes. */
  Subscription addListener(RegistrationListener listener);

  /**
   * Deletes the key, unless another client has taken it over. Blocks for at most two seconds, and
   * never throws: if the store cannot be reached, the key is deleted when its lease expires.
   */
  @Override
  void close();
}
