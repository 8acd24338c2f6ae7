/**
 * The exceptions of the store. Their classes indicate whether a request may have been applied.
 *
 * <p>An undeclared checked exception from the application's callback is treated like an unchecked
 * one. If the store wraps an {@link java.lang.InterruptedException} on the caller's thread, it
 * restores the interrupt flag. An {@link java.lang.Error} of a codec is passed on, so that no entry
 * is skipped for a lack of memory.
 */
@NullMarked
package io.replistore.api.error;

import org.jspecify.annotations.NullMarked;
