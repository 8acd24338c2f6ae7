/** Locks, read-write locks and semaphores, built as FIFO queues of keys. */
@NullMarked
package io.replistore.core.internal.recipes.lock;

import org.jspecify.annotations.NullMarked;
