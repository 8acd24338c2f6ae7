package io.replistore.api.coordination;

import io.replistore.api.Revision;

/**
 * The value of a {@link SharedCounter}, and the revision at which it was set.
 *
 * @param value the number
 * @param revision the revision of the write that set it, which is higher for later writes and
 *     shared by additions that were combined into one write; {@link Revision#ZERO} if the counter
 *     was never written
 */
public record CounterValue(long value, Revision revision) {}
