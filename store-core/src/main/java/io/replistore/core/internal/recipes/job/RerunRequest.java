package io.replistore.core.internal.recipes.job;

import io.replistore.api.Bytes;
import java.time.Instant;

/**
 * An operator's request to repeat the runs of one due time. Each partition starts requests in the
 * order of their revisions, and records the latest, so one key serves all owners.
 */
public record RerunRequest(Bytes key, Instant due, long revision) {}
