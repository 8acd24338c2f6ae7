/**
 * The store behind {@code InMemoryStore}: one member without replication. {@link LocalStore}
 * assembles the parts, {@code LocalLog} applies each proposal on the caller's thread, and {@code
 * CallerRunsDispatcher} calls the listeners if the store has no threads.
 *
 * <p>Invariant: no listener runs while its thread holds the log, so a listener may write.
 */
@NullMarked
package io.replistore.core.internal.engine.standalone;

import org.jspecify.annotations.NullMarked;
