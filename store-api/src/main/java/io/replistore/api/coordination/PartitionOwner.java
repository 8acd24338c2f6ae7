package io.replistore.api.coordination;

import io.replistore.api.Bytes;

/**
 * The owner of a partition.
 *
 * @param value the value with which the owner has joined
 * @param token the owner's fencing token for this partition
 */
public record PartitionOwner(Bytes value, FencingToken token) {}
