/** Backpressure, cancellation and the memory that clients make the gateway hold. */
@NullMarked
package io.replistore.gateway.service.flow;

import org.jspecify.annotations.NullMarked;
