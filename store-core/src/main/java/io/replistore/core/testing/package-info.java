/**
 * An in-memory store that fails on request, as a cluster would: {@link TestStore}.
 *
 * @since 0.8.0
 */
@NullMarked
package io.replistore.core.testing;

import org.jspecify.annotations.NullMarked;
