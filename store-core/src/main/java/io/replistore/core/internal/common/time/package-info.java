/** The system clock, and the deadlines, backoffs and timers that are built on any clock. */
@NullMarked
package io.replistore.core.internal.common.time;

import org.jspecify.annotations.NullMarked;
