package io.replistore.spring;

import io.replistore.api.coordination.Leadership;

/**
 * Published when this instance has become the leader of an election. Do the leader's work on
 * another thread: until the listeners have returned, this instance is not notified of a lost
 * leadership. If a listener throws, this instance stays the leader, and the store's health shows a
 * warning.
 *
 * <pre>{@code
 * @EventListener
 * void onLeading(LeadershipGranted event) { ... }
 * }</pre>
 *
 * @param election the name of the election
 * @param leadership provides the guard and the fencing token
 */
public record LeadershipGranted(String election, Leadership leadership) {}
