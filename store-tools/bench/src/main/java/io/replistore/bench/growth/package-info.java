/** Finds calls whose cost grows faster than their result. */
@NullMarked
package io.replistore.bench.growth;

import org.jspecify.annotations.NullMarked;
