package io.replistore.api.cluster;

/**
 * A listener that is notified when the health of the cluster changes, as far as one member knows.
 * The leader knows the health of all members. Every other member knows its own, and whether there
 * is a leader.
 *
 * <p>Threads, order and exceptions are as documented for {@link LeadershipListener}. A call is made
 * when the {@link MemberHealth.Condition} or the alarms of a member, the leader, the reason why
 * there is no leader, or {@link Cluster#isReady} changes, but not when only numbers do.
 *
 * <pre>{@code
 * store.cluster().addHealthListener(health -> {
 *   if (!health.isHealthy()) {
 *     System.err.println(health);
 *   }
 * });
 * }</pre>
 */
@FunctionalInterface
public interface HealthListener {
  /** Called with the new {@code health}. */
  void onHealthChanged(ClusterHealth health);
}
