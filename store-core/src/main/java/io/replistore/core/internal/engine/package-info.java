/**
 * Assembles a member's store. {@link StoreEngine} is the application's handle, {@code
 * EngineBackend} turns each call into a local read or a proposal, and {@link WritePath} lists the
 * steps between a proposal and the log.
 *
 * <p>Invariant: the engine never changes the data itself. Every write is a command in the log, and
 * every read uses one immutable state.
 */
@NullMarked
package io.replistore.core.internal.engine;

import org.jspecify.annotations.NullMarked;
