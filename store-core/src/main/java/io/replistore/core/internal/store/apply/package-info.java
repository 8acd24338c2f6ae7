/**
 * The deterministic state machine: a function of state, index and command. No clock, no randomness,
 * no thread.
 */
@NullMarked
package io.replistore.core.internal.store.apply;

import org.jspecify.annotations.NullMarked;
