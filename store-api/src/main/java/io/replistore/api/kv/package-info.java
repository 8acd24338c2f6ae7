/**
 * Put, get, range, delete, compaction and transactions.
 *
 * <ul>
 *   <li>{@link KeyValueStore} has the blocking calls, and {@link AsyncKeyValueStore} returns
 *       futures.
 *   <li>{@link Txn} collects the conditions and operations of a transaction.
 *   <li>{@link Compare} is such a condition, and {@link Op} such an operation.
 * </ul>
 *
 * <p>A request that changes keys is atomic, and all its changes have one revision; a stepped delete
 * is a series of such requests. Reads are linearizable unless their options allow stale data.
 */
@NullMarked
package io.replistore.api.kv;

import org.jspecify.annotations.NullMarked;
