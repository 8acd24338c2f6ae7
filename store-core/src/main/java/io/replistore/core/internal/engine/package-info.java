/** Implements the public interfaces on top of the state and the request path. */
@NullMarked
package io.replistore.core.internal.engine;

import org.jspecify.annotations.NullMarked;
