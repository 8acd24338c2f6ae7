/**
 * The commands that are replicated through the log.
 *
 * <ul>
 *   <li>{@link Command} is a write as a value, with one record for each kind.
 *   <li>{@link Command.Put} and {@link Command.Txn} are the usual writes of a caller.
 *   <li>{@link RequestId} identifies a command across retries.
 * </ul>
 *
 * <p><b>Invariant.</b> A command carries every input that is not a function of the state, such as
 * IDs and limits, so all members compute the same result.
 */
@NullMarked
package io.replistore.core.internal.store.command;

import org.jspecify.annotations.NullMarked;
