/**
 * The engine without replication against a bare RocksDB that does the same reads and writes, on one
 * thread. What replication costs is measured elsewhere.
 */
@NullMarked
package io.replistore.bench.engine;

import org.jspecify.annotations.NullMarked;
