package io.replistore.spring;

import io.replistore.api.coordination.LossReason;

/**
 * Published when this instance no longer leads an election, once for each {@link
 * LeadershipGranted}.
 *
 * @param election the name of the election
 * @param reason why the leadership ended
 * @since 0.2.0
 */
public record LeadershipRevoked(String election, LossReason reason) {}
