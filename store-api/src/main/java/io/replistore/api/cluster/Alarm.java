package io.replistore.api.cluster;

/** A condition of the store or of one member that needs attention. Others may be added. */
public enum Alarm {
  /**
   * The store has reached its quota, see {@link io.replistore.api.StoreLimits.Builder#quotaBytes}.
   * Puts and new leases are rejected with {@link io.replistore.api.error.NoSpaceException} until
   * there is space again. The alarm clears automatically: with the compaction that frees enough
   * space, or with the first such request that a member with a larger quota accepts. It is part of
   * the replicated state, so all members that have applied the same entries report it. A member
   * also raises it while its disk is full except for a reserve, and while the store has filled a
   * voter's disk.
   */
  NO_SPACE(true),
  /**
   * A scheduled backup has failed or is late, see {@link
   * io.replistore.api.maintenance.Maintenance#scheduleBackups}. Only the leader reports this,
   * because it makes the backups. The alarm clears with the next successful backup.
   */
  NO_BACKUP(false),
  /**
   * One of this member's {@link Monitoring#certificates} expires within 30 days, and less than a
   * fifth of its lifetime is left. The alarm ends when the certificate is replaced.
   *
   * <p>The member checks its own certificate chain and its CA every 10 s, and those of a gateway
   * that serves it. For an {@code SSLContext} of the application, the CA is checked only if it is
   * part of the chain.
   */
  CERTIFICATE_EXPIRING(false),
  /**
   * One of this member's {@link Monitoring#certificates} has expired. Open connections keep
   * working, but new ones fail. The alarm ends when the certificate is replaced.
   */
  CERTIFICATE_EXPIRED(true),
  /**
   * This member is configured with peers that are not members of its stored cluster, which has
   * fewer than three voters. The alarm ends when they have joined, or are no longer configured.
   */
  PEERS_MISSING(true),
  /**
   * A configuration view on this member rejects the stored values, see {@link
   * Monitoring#rejectedConfigurations}. The alarm ends when they are corrected.
   */
  CONFIG_REJECTED(false),
  /**
   * The corruption check has found that members hold different data, and no majority of voters
   * agrees, not counting unverified copies of other members. All members continue to serve, but
   * scheduled backups fail. The alarm ends when a later check finds a majority. Also raised by a
   * member whose data is damaged, until it is repaired.
   */
  CORRUPT(true),
  /**
   * An instance at a configured or discovered address has this cluster's name but a different
   * cluster ID, so two clusters may accept writes. The alarm ends when that instance is stopped.
   */
  CLUSTER_ID_MISMATCH(true),
  /**
   * A corruption check of this member's data has been due for two check intervals, and for at least
   * 5 minutes. A check is due after a start, and one interval after the last one. The time adds up
   * over restarts; time without a leader does not count. The alarm ends with the next check that
   * compares this member with a majority of voters.
   */
  DATA_UNVERIFIED(false),
  /**
   * This member has replaced data that may hold writes that the cluster lacks, and keeps it in the
   * subdirectory {@code kept} of its data directory. {@link LocalHealth#reason} has the paths and
   * revisions. The alarm ends when an operator has removed them. The leader also raises it if the
   * cluster was bootstrapped empty, and its backup target has the backups of an earlier cluster
   * with the same name.
   */
  DATA_SET_ASIDE(false),

  /**
   * The leases that a leader holds on its heap would take a fifth of this member's heap. These are
   * the leases of sessions and those that are being renewed, and for a moment after a migration
   * from 0.4.0 or earlier, all leases.
   */
  TOO_MANY_LEASES(false),

  /**
   * A long-lived recipe of this member or client cannot work, and keeps retrying: a candidate, a
   * participant, an ephemeral key or registration, a live view or configuration, a topic
   * subscription, a worker, or a scheduled job. The usual causes are a missing permission, a full
   * store, and application code that keeps throwing; an outage does not raise it. {@link
   * LocalHealth#reason} names the recipe and the cause. The alarm ends when the recipe works again
   * or is closed.
   *
   * <p>It is also raised by a watch or subscription whose end the application has neither handled
   * nor closed; see {@link io.replistore.api.watch.WatchListener}.
   *
   * <p>An overload raises the alarm after six attempts. It is also raised if the key of a held lock
   * or leadership cannot be watched, because {@code isHeld} would then miss a deletion of the key.
   */
  RECIPE_BLOCKED(false),

  /**
   * This member's data volume has less free space than its data takes, or less than 64 MiB, or too
   * little for the leader's snapshot. {@link LocalHealth#reason} has the sizes. The alarm ends when
   * there is enough space.
   */
  LOW_DISK_SPACE(false),

  /**
   * An empty instance was started with the name of a running member. That instance keeps the alarm
   * while it waits to replace the member, and stops with it after 10 minutes. The member raises the
   * alarm for 10 minutes from the start and from that stop. {@link LocalHealth#reason} has both
   * addresses.
   *
   * <p>The instance's 10 minutes add up over its restarts, unless it gets a new directory each
   * time; its downtime does not count. An instance that has waited for the member never bootstraps
   * a cluster, so give it a new data directory to start over. A restart of the member ends the
   * member's alarm.
   */
  DUPLICATE_NAME(false),

  /**
   * At least 4 of the last 8 fsyncs of this member's Raft log took 500 ms or more. The alarm ends
   * with faster ones, or 5 minutes after the last slow one. It is also raised while applying
   * entries, using the Raft log or saving a vote has kept requests waiting for 5 s.
   */
  SLOW_DISK(false),

  /**
   * The members that this one needs for its requests have repeatedly responded late or not at all
   * in the last minute, as with packet loss. {@link LocalHealth#reason} names them. The threshold
   * is 6 responses that were lost or 150 ms late, at least 3 s apart; constant latency does not
   * count. A follower counts the leader's responses. The leader raises the alarm if it has no
   * quorum without the slow members.
   */
  SLOW_NETWORK(false),

  /**
   * Background work of this member or client, such as a compaction, keeps failing or does not
   * finish. {@link LocalHealth#reason} names the work, its last success and the cause. The alarm
   * ends when the work succeeds or is no longer needed.
   *
   * <p>The limit is 5 minutes for compaction near the quota and for measuring the free disk space,
   * 10 minutes for writing the disk reserve and the progress of the rollback window, 3 hours for
   * removing the histories of deleted configurations, and otherwise 30 minutes. A member's time
   * adds up over restarts; downtime and changes of the wall clock do not count. A client counts
   * from its start. The alarm also ends if the work is not attempted for the length of its limit,
   * as with a topic that is no longer used.
   */
  DUTY_OVERDUE(false);

  private final boolean isCritical;

  Alarm(boolean isCritical) {
    this.isCritical = isCritical;
  }

  /**
   * Returns whether the member is not healthy while this alarm is raised, because requests,
   * connections or replication fail. Other alarms are warnings.
   */
  public boolean isCritical() {
    return isCritical;
  }
}
