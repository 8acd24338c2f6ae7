/**
 * The on-disk storage, and the only package that depends on RocksDB. Every native handle has
 * exactly one owner and is never used after it is freed.
 */
@NullMarked
package io.replistore.core.internal.store.storage.rocksdb;

import org.jspecify.annotations.NullMarked;
