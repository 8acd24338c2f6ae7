package io.replistore.core.internal.recipes.job;

import io.replistore.api.Bytes;

/**
 * An operator's decision not to repeat the failed runs between two due times, in epoch
 * milliseconds. Only the owner may write a job's records, so views apply this key to them instead.
 */
public record Dismissal(Bytes key, long from, long to, long revision) {}
