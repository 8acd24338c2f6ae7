/** Benchmarks of replicated writes. */
@NullMarked
package io.replistore.bench.write;

import org.jspecify.annotations.NullMarked;
