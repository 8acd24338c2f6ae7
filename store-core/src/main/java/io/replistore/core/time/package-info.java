/** The clock of a store, and a manual clock for tests. */
@NullMarked
package io.replistore.core.time;

import org.jspecify.annotations.NullMarked;
