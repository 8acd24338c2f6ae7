/** Queues whose items consumers claim in FIFO, priority or due-time order. */
@NullMarked
package io.replistore.core.internal.recipes.queue;

import org.jspecify.annotations.NullMarked;
