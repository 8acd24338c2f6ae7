package io.replistore.spring;

import io.replistore.api.coordination.LossReason;

/**
 * Published when this instance no longer leads an election, once for each {@link
 * LeadershipGranted}. Stop the leader's work in the listener: at a shutdown or a resignation, the
 * next leader starts only when the listeners have returned, or after 30 s.
 *
 * @param election the name of the election
 * @param reason why the leadership ended
 */
public record LeadershipRevoked(String election, LossReason reason) {}
