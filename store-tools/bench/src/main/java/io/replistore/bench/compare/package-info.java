/**
 * Replistore compared with its alternatives: the same closed loops, written once, on each of the
 * {@link io.replistore.bench.compare.Target targets}. {@link io.replistore.bench.compare.Compare}
 * is the entry point.
 */
@NullMarked
package io.replistore.bench.compare;

import org.jspecify.annotations.NullMarked;
