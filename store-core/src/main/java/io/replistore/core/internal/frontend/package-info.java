/**
 * What the engine and the client both do around a request: validation, limits, waiting, callbacks,
 * paging and timing.
 */
@NullMarked
package io.replistore.core.internal.frontend;

import org.jspecify.annotations.NullMarked;
