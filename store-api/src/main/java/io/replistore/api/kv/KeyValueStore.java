package io.replistore.api.kv;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Puts, reads and deletes keys, with the semantics of etcd v3.
 *
 * <p>Calls block until there is a response, at most for the timeout in their options, or for the
 * request timeout of the store if they have none. Methods with {@link String} parameters use their
 * UTF-8 encoding.
 *
 * <p><b>Errors.</b> In addition to its own exceptions, every call can throw
 *
 * <ul>
 *   <li>{@link UnavailableException} if a read timed out, or if a write was definitely not applied;
 *   <li>{@link IndeterminateException} if it is not known whether a write was applied;
 *   <li>{@link LimitExceededException} if a key, or an end of a range, is longer than {@link
 *       io.replistore.api.StoreLimits#keyBytesMax()}; this applies to reads too, but a range may
 *       start {@linkplain KeyRange#after after} any valid key;
 *   <li>{@link StoreClosedException} if the store is closed.
 * </ul>
 *
 * <pre>{@code
 * Revision written = store.kv().put("/config/rate", "100").revision();
 * String rate = store.kv().get("/config/rate").utf8();
 * RangeResult all = store.kv().range(KeyRange.prefix("/config/"));
 * }</pre>
 */
public interface KeyValueStore {
  /** Puts text with the default options; see {@link #put(Bytes, Bytes, UnaryOperator)}. */
  default PutResult put(String key, String value) {
    return put(key, value, o -> o);
  }

  /** Puts text; see {@link #put(Bytes, Bytes, UnaryOperator)}. */
  default PutResult put(String key, String value, UnaryOperator<PutOptions> options) {
    return put(Bytes.utf8(key), Bytes.utf8(value), options);
  }

  /**
   * Puts bytes under a text key, with the default options; see {@link #put(Bytes, Bytes,
   * UnaryOperator)}.
   */
  default PutResult put(String key, Bytes value) {
    return put(key, value, o -> o);
  }

  /** Puts bytes under a text key; see {@link #put(Bytes, Bytes, UnaryOperator)}. */
  default PutResult put(String key, Bytes value, UnaryOperator<PutOptions> options) {
    return put(Bytes.utf8(key), value, options);
  }

  /** Puts with the default options; see {@link #put(Bytes, Bytes, UnaryOperator)}. */
  default PutResult put(Bytes key, Bytes value) {
    return put(key, value, o -> o);
  }

  /**
   * Sets the value of a key. Every put creates a new revision, even if the value stays the same.
   * Unless the options say otherwise, the key is not attached to a lease afterwards, even if it was
   * before.
   *
   * @param key 1 to {@link io.replistore.api.StoreLimits#keyBytesMax()} bytes
   * @param value at most {@link io.replistore.api.StoreLimits#valueBytesMax()} bytes; may be empty
   * @throws EmptyKeyException if {@code key} is empty
   * @throws LimitExceededException if {@code key}, {@code value} or the whole request is too long
   * @throws LeaseNotFoundException if the options name a lease that does not exist
   * @throws KeyNotFoundException if the options say to keep the lease, but the key does not exist
   * @throws NoSpaceException if the store is full
   */
  PutResult put(Bytes key, Bytes value, UnaryOperator<PutOptions> options);

  /** Touches a key that is given as text; see {@link #touch(Bytes, UnaryOperator)}. */
  default PutResult touch(String key, UnaryOperator<PutOptions> options) {
    return touch(Bytes.utf8(key), options);
  }

  /**
   * Puts a key again with its current value. This creates a new revision and version of the key. By
   * default, the key's own {@linkplain PutOptions#ttl(java.time.Duration) TTL} starts again, and
   * any other lease stays attached and is not renewed. {@code o -> o.keepLease()} keeps the
   * deadline, and {@code o -> o.lease(LeaseId.NONE)} makes the key permanent.
   *
   * @throws EmptyKeyException if {@code key} is empty
   * @throws KeyNotFoundException if {@code key} does not exist
   * @throws LeaseNotFoundException if the options name a lease that does not exist
   * @throws NoSpaceException if the store is full
   */
  PutResult touch(Bytes key, UnaryOperator<PutOptions> options);

  /** Reads one key linearizably; see {@link #get(Bytes, UnaryOperator)}. */
  default GetResult get(String key) {
    return get(Bytes.utf8(key), o -> o);
  }

  /** Reads one key; see {@link #get(Bytes, UnaryOperator)}. */
  default GetResult get(String key, UnaryOperator<GetOptions> options) {
    return get(Bytes.utf8(key), options);
  }

  /** Reads one key linearizably; see {@link #get(Bytes, UnaryOperator)}. */
  default GetResult get(Bytes key) {
    return get(key, o -> o);
  }

  /**
   * Reads one key.
   *
   * @throws EmptyKeyException if {@code key} is empty
   * @throws CompactedException if the options name a revision below the compact revision
   * @throws FutureRevisionException if the options name a revision above the current one
   */
  GetResult get(Bytes key, UnaryOperator<GetOptions> options);

  /** Reads a whole range linearizably; see {@link #range(KeyRange, UnaryOperator)}. */
  default RangeResult range(KeyRange range) {
    return range(range, o -> o);
  }

  /**
   * Reads all keys in a range at one revision. The whole response is held in memory, so its size is
   * limited. To read a large range, use {@link #stream}, or paginate with a limit and {@link
   * KeyRange#after}, and read all pages at the revision of the first one.
   *
   * @throws ResponseTooLargeException if the response is larger than {@link
   *     io.replistore.api.StoreLimits#responseBytesMax()}. If the range has to be sorted, that
   *     applies throughout the scan to the best entries so far
   * @throws CompactedException if the options name a revision below the compact revision
   * @throws FutureRevisionException if the options name a revision above the current one
   */
  RangeResult range(KeyRange range, UnaryOperator<RangeOptions> options);

  /** Streams a whole range linearizably; see {@link #stream(KeyRange, UnaryOperator)}. */
  default Stream<KeyValue> stream(KeyRange range) {
    return stream(range, o -> o);
  }

  /**
   * Streams all keys in a range, in ascending or descending key order and all at one revision.
   * Entries are fetched page by page while the stream is consumed, so a range of any size needs
   * little memory. This method blocks until the revision is determined, which may need a quorum.
   * The pages are then read from this member alone, by the thread that consumes the stream. The
   * stream need not be closed.
   *
   * <p>If the revision is compacted before the stream has been consumed, the stream operation that
   * fetches the next page throws {@link CompactedException}. If the store is closed before the
   * stream has been consumed, that operation throws {@link StoreClosedException}.
   *
   * <p>The limit in the options applies to the whole stream, not to a page.
   *
   * @throws CompactedException if the options name a revision below the compact revision
   * @throws FutureRevisionException if the options name a revision above the current one
   * @throws InvalidArgumentException if the options sort by something other than the key, or ask
   *     only for the count
   */
  Stream<KeyValue> stream(KeyRange range, UnaryOperator<RangeOptions> options);

  /** Deletes one key; see {@link #delete(KeyRange, UnaryOperator)}. */
  default DeleteResult delete(String key) {
    return delete(KeyRange.single(key), o -> o);
  }

  /** Deletes one key; see {@link #delete(KeyRange, UnaryOperator)}. */
  default DeleteResult delete(String key, UnaryOperator<DeleteOptions> options) {
    return delete(KeyRange.single(key), options);
  }

  /** Deletes one key; see {@link #delete(KeyRange, UnaryOperator)}. */
  default DeleteResult delete(Bytes key) {
    return delete(KeyRange.single(key), o -> o);
  }

  /** Deletes one key; see {@link #delete(KeyRange, UnaryOperator)}. */
  default DeleteResult delete(Bytes key, UnaryOperator<DeleteOptions> options) {
    return delete(KeyRange.single(key), options);
  }

  /** Deletes a range; see {@link #delete(KeyRange, UnaryOperator)}. */
  default DeleteResult delete(KeyRange range) {
    return delete(range, o -> o);
  }

  /**
   * Deletes all keys in a range in one revision. If there is no key in the range, no revision is
   * created. All other writes and linearizable reads wait meanwhile, so consider {@link
   * #deleteInSteps} for a large range.
   *
   * @throws ResponseTooLargeException if the options ask for the deleted entries, and these are
   *     larger than {@link io.replistore.api.StoreLimits#responseBytesMax()}; nothing is deleted
   *     then
   */
  DeleteResult delete(KeyRange range, UnaryOperator<DeleteOptions> options);

  /**
   * Deletes a range in key order with many small deletes, so that other requests continue. Each
   * step has its own revision and request timeout, and covers at most 1,000 keys, as of the read
   * that precedes it. Keys that are created during the call may or may not be deleted. To stop the
   * call, interrupt its thread.
   *
   * @return the total number of deleted keys, and the revision of the last step
   * @throws IndeterminateException if the call fails or is interrupted after it has deleted keys.
   *     The message has their number and the remaining range, and the cause is the failure. Repeat
   *     the call to delete the rest
   */
  default DeleteResult deleteInSteps(KeyRange range) {
    return SteppedDelete.run(this, range);
  }

  /** Compacts with the default options; see {@link #compact(Revision, UnaryOperator)}. */
  default CompactResult compact(Revision revision) {
    return compact(revision, o -> o);
  }

  /**
   * Discards the history before {@code revision}. Afterwards, revisions below it can no longer be
   * read or watched. The store at {@code revision} itself, and everything after it, can still be
   * read. The history grows with every change until it is compacted, either by this call or by
   * {@link io.replistore.api.maintenance.AutoCompaction}, by default near the quota.
   *
   * @throws CompactedException if {@code revision} is not above the compact revision
   * @throws FutureRevisionException if {@code revision} is above the current one
   */
  CompactResult compact(Revision revision, UnaryOperator<CompactOptions> options);
}
