/**
 * The on-disk storage, and the only package of {@code store-core} that depends on RocksDB.
 *
 * <ul>
 *   <li>{@link RocksDbStorage} implements the storage, with one column family for each table.
 *   <li>{@code RocksDatabase} owns the native handles, and counts their users.
 *   <li>{@code RocksDbBatch} is one commit, and {@code RocksDbSnapshot} serves the reads.
 * </ul>
 *
 * <p><b>Invariant.</b> Every native handle has exactly one owner, and is never used after being
 * freed. The database has no write-ahead log: all tables are flushed atomically, and the Raft log
 * supplies what a crash has lost.
 */
@NullMarked
package io.replistore.core.internal.store.storage.rocksdb;

import org.jspecify.annotations.NullMarked;
