package io.replistore.api.admin;

import java.time.Duration;

/**
 * The size and the age of a queue.
 *
 * @param kind its kind
 * @param name its name
 * @param depth the items that are not completed, including claimed and delayed ones
 * @param oldestAge the age of the oldest of them, or zero. In a delay queue it counts from the due
 *     time
 * @param claims the items that consumers are working on
 * @param waitingConsumers the consumers that wait for an item, and the workers that accept items
 * @param deadLetters the items in its dead-letter queue
 * @since 0.5.0
 */
public record QueueStatus(
    QueueKind kind,
    String name,
    long depth,
    Duration oldestAge,
    long claims,
    long waitingConsumers,
    long deadLetters) {}
