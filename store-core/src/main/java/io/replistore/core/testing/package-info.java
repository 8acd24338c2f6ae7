/** An in-memory store that fails on request, as a cluster would: {@link TestStore}. */
@NullMarked
package io.replistore.core.testing;

import org.jspecify.annotations.NullMarked;
