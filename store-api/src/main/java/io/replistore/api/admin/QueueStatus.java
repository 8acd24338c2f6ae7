package io.replistore.api.admin;

import java.time.Duration;

/**
 * The size and the age of a queue.
 *
 * @param kind the kind of queue
 * @param name the name of the queue
 * @param depth the number of items that are not completed, including claimed and delayed ones
 * @param oldestAge the age of the oldest such item, or zero. In a delay queue, the age counts from
 *     the due time
 * @param claims the number of items that consumers are working on
 * @param waitingConsumers the number of consumers that wait for an item, and of workers that accept
 *     items
 * @param deadLetters the number of items in the dead-letter queue
 */
public record QueueStatus(
    QueueKind kind,
    String name,
    long depth,
    Duration oldestAge,
    long claims,
    long waitingConsumers,
    long deadLetters) {}
