package io.replistore.api.lease;

import io.replistore.api.KeyRange;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.LeaseExistsException;
import io.replistore.api.error.LeaseKeysOutsideException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import java.time.Duration;

/**
 * Grants, renews and revokes leases. A key that is attached to a lease is deleted when the lease
 * expires or is revoked.
 *
 * <p>A lease never expires early: after each acknowledged grant or keep-alive it lives at least for
 * its TTL (time to live). It expires a little later than that, because the cluster first has to
 * commit the expiry. Only the leader counts the time. When the leader changes, a lease may live
 * longer than otherwise, but never shorter. The semantics are those of etcd v3, but with
 * milliseconds instead of seconds.
 *
 * <p><b>How late a lease can expire.</b> The leader proposes an expiration within 100 ms of the
 * deadline. Time without a leader that can commit does not count, and a leader change adds up to
 * 1.5 s. A lease that is being renewed instead starts again with its TTL plus two election
 * timeouts, counted from the election. A cluster that cannot commit expirations as fast as they
 * become due adds its backlog to these bounds.
 *
 * <p>The store does not renew leases by itself: call {@link #keepAlive} about three times per TTL,
 * or use a {@link io.replistore.api.coordination.Session}, which does this.
 *
 * <p>Every call except {@link #list()} blocks for one round trip through the cluster, at most for
 * the store's request timeout. {@code grant} and {@code revoke} throw {@link UnavailableException}
 * if they definitely had no effect, and {@link IndeterminateException} if that is not known. The
 * other calls throw {@link UnavailableException} if there is no response in time. Every call throws
 * {@link StoreClosedException} after the store has been closed.
 *
 * <pre>{@code
 * Lease lease = store.leases().grant(Duration.ofSeconds(10));
 * store.kv().put("/live/a", "up", o -> o.lease(lease.id()));
 * store.leases().keepAlive(lease.id());
 * }</pre>
 */
public interface Leases {
  /**
   * Grants a lease under an id that the store chooses.
   *
   * @param ttl how long the lease lives without a keep-alive, with a precision of milliseconds; a
   *     shorter time than {@link io.replistore.api.StoreLimits#leaseTtlMin()} is raised to that
   * @throws InvalidDurationException if {@code ttl} is not positive or too long; nothing is granted
   * @throws NoSpaceException if the store is full; nothing is granted
   */
  Lease grant(Duration ttl);

  /**
   * Grants a lease under the given id.
   *
   * @throws InvalidArgumentException if {@code id} is {@link LeaseId#NONE}
   * @throws InvalidDurationException if {@code ttl} is not positive or too long; nothing is granted
   * @throws NoSpaceException if the store is full; nothing is granted
   * @throws LeaseExistsException if a lease with this id exists; nothing is granted
   */
  Lease grant(LeaseId id, Duration ttl);

  /**
   * Revokes a lease immediately, and deletes all its keys in one revision.
   *
   * @throws LeaseNotFoundException if there is no such lease
   */
  LeaseRevoked revoke(LeaseId id);

  /**
   * Revokes a lease like {@link #revoke(LeaseId)}, but only if all its keys lie in {@code within};
   * a lease without keys is always revoked. The check and the revocation are atomic, so no other
   * key can be attached in between.
   *
   * @throws LeaseNotFoundException if there is no such lease
   * @throws LeaseKeysOutsideException if one of its keys lies outside; the lease then continues
   * @throws LimitExceededException if the start or the end of {@code within} is longer than {@link
   *     io.replistore.api.StoreLimits#keyBytesMax()}
   */
  LeaseRevoked revoke(LeaseId id, KeyRange within);

  /**
   * Renews a lease, so that it has its full TTL again from now on. After an {@link
   * UnavailableException}, the lease may or may not have been renewed; it is safe to retry.
   *
   * <p>The first renewal of a lease from {@link #grant} can be a write, and so can one that comes
   * late, or is for the lease of a key with a TTL. Any other renewal does not wait until the store
   * has caught up with a burst of writes. So a lease that is revoked at such a moment may be
   * renewed once more; the next call reports that it is gone.
   *
   * @throws LeaseNotFoundException if there is no such lease, or if it has expired and is about to
   *     be revoked
   */
  Lease keepAlive(LeaseId id);

  /**
   * Returns how much time a lease has left, and which keys are attached to it.
   *
   * @throws LeaseNotFoundException if there is no such lease
   * @throws ResponseTooLargeException if its keys together are larger than {@link
   *     io.replistore.api.StoreLimits#responseBytesMax()}
   */
  LeaseStatus timeToLive(LeaseId id);

  /**
   * Like {@link #timeToLive}, but {@link LeaseStatus#keys()} is empty, so the cost does not depend
   * on the number of attached keys.
   *
   * @throws LeaseNotFoundException if there is no such lease
   */
  LeaseStatus timeToLiveWithoutKeys(LeaseId id);

  /**
   * Returns the leases that this member knows. Does not block, and needs no quorum; recent changes
   * may be missing.
   *
   * @throws ResponseTooLargeException if the list would take more than an eighth of the heap
   */
  LeaseList list();
}
