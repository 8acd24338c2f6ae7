package io.replistore.api.admin;

import io.replistore.api.lease.LeaseId;
import java.time.Duration;

/**
 * An item that a consumer is working on.
 *
 * @param id the ID of the item, unique in its queue
 * @param instance the consumer's member or client; empty if unknown
 * @param lease the lease of the consumer's session
 * @param age the time since the item was claimed
 * @param deliveries how often the item was claimed, including this time
 */
public record ClaimedItem(
    String id, String instance, LeaseId lease, Duration age, long deliveries) {}
