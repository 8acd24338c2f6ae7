/** An order service with a lock, a queue, an outbox, a cron job and live flags. */
@NullMarked
package io.replistore.examples.orders;

import org.jspecify.annotations.NullMarked;
