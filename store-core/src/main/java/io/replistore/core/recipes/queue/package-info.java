/** Queues whose items consumers claim in FIFO, priority or due-time order. */
@NullMarked
package io.replistore.core.recipes.queue;

import org.jspecify.annotations.NullMarked;
