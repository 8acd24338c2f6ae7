/**
 * The clock of a store, either the system clock or a manual one for tests, and the timers built on
 * it.
 */
@NullMarked
package io.replistore.core.time;

import org.jspecify.annotations.NullMarked;
