package io.replistore.api.cluster;

/**
 * Readiness and health of one member, as it judges them without asking another one. The manual's
 * page on monitoring has the table of states.
 *
 * <pre>{@code
 * LocalHealth health = store.cluster().localHealth();
 * if (!health.healthy()) {
 *   System.err.println(health.state() + ": " + health.reason());
 * }
 * }</pre>
 *
 * @param state the name of the member's state, such as {@code SERVING} or {@code STALLED}. Others
 *     may be added
 * @param ready whether the member may receive requests; see {@link Cluster#isReady}
 * @param healthy whether the member is {@code SERVING} and has no {@linkplain Alarm#isCritical
 *     critical} alarm
 * @param reason a human-readable reason why the member is not healthy; empty for a healthy member,
 *     unless it has the alarm {@link Alarm#DATA_SET_ASIDE}, {@link Alarm#LOW_DISK_SPACE}, {@link
 *     Alarm#DUPLICATE_NAME}, {@link Alarm#SLOW_DISK}, {@link Alarm#SLOW_NETWORK}, {@link
 *     Alarm#TOO_MANY_LEASES}, {@link Alarm#DATA_UNVERIFIED}, {@link Alarm#DUTY_OVERDUE} or {@link
 *     Alarm#RECIPE_BLOCKED}
 */
public record LocalHealth(String state, boolean ready, boolean healthy, String reason) {}
