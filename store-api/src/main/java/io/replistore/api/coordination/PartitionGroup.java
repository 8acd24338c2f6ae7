package io.replistore.api.coordination;

import io.replistore.api.Bytes;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.PartitionCountMismatchException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;

/**
 * Spreads numbered partitions of work over the participants that have joined it. At each revision a
 * partition has at most one owner; see {@link Fenced} for the guarantees and their limits.
 *
 * <ul>
 *   <li>Balance: once the participants are stable, all partitions are owned, and any two
 *       participants differ by at most one, unless {@link PartitionListener#onAssigned} keeps
 *       failing.
 *   <li>Movement: a join moves only the partitions that the new participant gets, and a leave only
 *       those of the leaver. Changes that overlap can move a partition twice. A participant whose
 *       {@code onAssigned} has kept failing gets the smaller of two uneven shares, which can move
 *       one more partition.
 *   <li>Failover: the partitions of a crashed participant move after the TTL of its session.
 * </ul>
 *
 * <p><b>Full store.</b> A store that has reached its quota rejects joins, also that of a
 * participant that has lost its session: {@link PartitionListener#onJoinRejected} is called, and
 * the participant retries until there is space. Rebalancing among the existing participants
 * continues, so that they can free space with deletes. Their own puts are rejected like any others.
 *
 * <p><b>Keys.</b> {@code /coordination/partitions/NAME/members/LEASE-NUMBER} and {@code
 * owners/00042}, both attached to the lease of a participant's session. An empty group has no keys.
 *
 * <pre>{@code
 * Participation me = store.coordination().partitions("outbox", 64).join("node-a", listener);
 * }</pre>
 */
public interface PartitionGroup {
  /** The largest number of partitions. */
  int COUNT_MAX = 4_096;

  /** A group with this many participants rejects further ones. Concurrent joins can exceed it. */
  int PARTICIPANTS_MAX = 256;

  /** The largest value of a participant, which is stored with each of its partitions. */
  int VALUE_BYTES_MAX = 1_024;

  /** The name of the group. */
  String name();

  /** The number of partitions, which are numbered from 0. */
  int count();

  /**
   * Adds a participant, which takes its share of the partitions until it is closed. Does not block,
   * and needs no thread. The participant keeps retrying while the store cannot be reached, and
   * while it is {@linkplain PartitionListener#onJoinRejected rejected}. With the default session it
   * rejoins when the session is lost; with your own session it ends with that session.
   *
   * @param value what {@link #owners} reports about the participant, such as its address
   * @throws InvalidArgumentException if {@code value} exceeds {@link #VALUE_BYTES_MAX}
   * @throws NotPermittedException if the store is read-only
   * @throws HoldLostException if the session has already ended
   * @throws StoreClosedException if the store is closed
   */
  Participation join(
      Bytes value, PartitionListener listener, UnaryOperator<PartitionOptions> options);

  /**
   * As {@link #join(Bytes, PartitionListener, UnaryOperator)}, for the UTF-8 encoding of {@code
   * value}.
   */
  default Participation join(
      String value, PartitionListener listener, UnaryOperator<PartitionOptions> options) {
    return join(Bytes.utf8(value), listener, options);
  }

  /** As {@link #join(String, PartitionListener, UnaryOperator)}, with the default options. */
  default Participation join(String value, PartitionListener listener) {
    return join(value, listener, o -> o);
  }

  /**
   * The partition of {@code key}: its unsigned CRC-32C modulo {@link #count}. No release changes
   * this.
   */
  default int partitionOf(Bytes key) {
    CRC32C crc = new CRC32C();
    crc.update(key.toByteArray());
    return (int) (crc.getValue() % count());
  }

  /** As {@link #partitionOf(Bytes)}, for the UTF-8 encoding of {@code key}. */
  default int partitionOf(String key) {
    return partitionOf(Bytes.utf8(key));
  }

  /**
   * The owners by partition, from a linearizable read. A partition without an owner is absent.
   *
   * @throws PartitionCountMismatchException if the group is in use with another count
   * @throws UnavailableException if the store cannot be reached
   * @throws StoreClosedException if the store is closed
   */
  Map<Integer, PartitionOwner> owners();

  /**
   * Calls {@code listener} with the owners, and again whenever they change. Does not block. No
   * owners are reported while the group is in use with another count.
   *
   * @throws StoreClosedException if the store is closed
   */
  Subscription observe(PartitionOwnersListener listener);
}
