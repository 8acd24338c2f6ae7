# Prometheus alert rules for the meters of store-micrometer, the Spring Boot starter and the gateway's /metrics.
#
# Series belong to one store if they agree in the labels "cluster", "exported_cluster" and "namespace".
# Any of them may be absent. A scraper that sets "cluster" renames the meters' tag to "exported_cluster".
# The gateway sets none of them, so give its scrape targets a "cluster" label.
# The scrape interval must be at most 1 minute.
#
# increase() misses what a counter has counted before its first scrape. Rules on counters therefore
# also match a series that is new, or whose process has just started (Micrometer's UptimeMetrics).
groups:
  - name: replistore-store
    rules:
      # Ends a day after the last scrape. Silence it when you retire a cluster.
      - alert: ReplistoreAbsent
        expr: |
          group by (cluster, exported_cluster, namespace) (last_over_time(replistore_ready[1d]))
          unless group by (cluster, exported_cluster, namespace) (replistore_ready)
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: No instance reports metrics, so no other alert can fire
          runbook: docs/operations/on-call.md

      - alert: ReplistoreNoLeader
        expr: max by (cluster, exported_cluster, namespace) (replistore_raft_leader_known) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: No instance knows a leader, so writes fail
          runbook: docs/operations/on-call.md

      # Only the leader reports these gauges; the range bridges an election.
      - alert: ReplistoreRedundancyLost
        expr: |
          max by (cluster, exported_cluster, namespace) (max_over_time(replistore_voters_spare[2m])) <= 0
          and max by (cluster, exported_cluster, namespace) (max_over_time(replistore_voters[2m])) >= 3
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The next failure of a voter loses the quorum
          runbook: docs/operations/on-call.md

      - alert: ReplistoreMemberFailed
        expr: count by (cluster, exported_cluster, namespace) (replistore_failed == 1)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: A member has stopped itself, or its disk is full
          runbook: docs/operations/on-call.md

      # The time counts per instance: during a deployment, some instance is always starting.
      - alert: ReplistoreNotReady
        expr: |
          count by (cluster, exported_cluster, namespace) (
            replistore_ready != 1 and last_over_time(replistore_ready[5m] offset 5m) != 1
            unless max_over_time(replistore_ready[5m]) == 1
            unless replistore_failed == 1)
          unless max by (cluster, exported_cluster, namespace) (replistore_raft_leader_known) == 0
        labels:
          severity: warning
        annotations:
          summary: An instance has not been ready for 5 minutes
          runbook: docs/operations/on-call.md

      - alert: ReplistoreCriticalAlarm
        expr: max by (cluster, exported_cluster, namespace, alarm) (replistore_alarm{alarm=~"no_space|corrupt|cluster_id_mismatch|certificate_expired"}) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The critical alarm {{ $labels.alarm }} is raised
          runbook: docs/operations/on-call.md

      # The alarm is expected for a short time while a cluster grows.
      - alert: ReplistorePeersMissing
        expr: max by (cluster, exported_cluster, namespace) (replistore_alarm{alarm="peers_missing"}) == 1
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: Configured peers have not joined the cluster
          runbook: docs/operations/on-call.md

      # All alarms that have no other rule, including those of later versions. The range bridges restarts.
      - alert: ReplistoreAlarm
        expr: |
          max by (cluster, exported_cluster, namespace, alarm) (replistore_alarm{
            alarm!~"no_space|corrupt|cluster_id_mismatch|certificate_expired|peers_missing",
            alarm!~"low_disk_space|no_backup|certificate_expiring|config_rejected"}) == 1
          or max by (cluster, exported_cluster, namespace, alarm) (max_over_time(replistore_alarm{alarm=~"duty_overdue|data_unverified"}[2m])) == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The alarm {{ $labels.alarm }} is raised
          runbook: docs/operations/on-call.md

      # With the default compaction, the history of a busy store always approaches the quota.
      - alert: ReplistoreQuotaFilling
        expr: |
          max by (cluster, exported_cluster, namespace) (
            (replistore_data_size_bytes - replistore_data_reclaimable_bytes) / (replistore_data_quota_bytes > 0)) > 0.8
          unless max by (cluster, exported_cluster, namespace) (replistore_alarm{alarm="no_space"}) == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The data uses more than 80 % of the quota
          runbook: docs/operations/on-call.md

      - alert: ReplistoreDiskLow
        expr: max by (cluster, exported_cluster, namespace) (replistore_alarm{alarm="low_disk_space"}) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The volume of a member is low on space
          runbook: docs/operations/on-call.md

      # The range bridges the minute that a new leader needs to raise the alarm again.
      - alert: ReplistoreBackupFailing
        expr: max by (cluster, exported_cluster, namespace) (max_over_time(replistore_alarm{alarm="no_backup"}[2m])) == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: A scheduled backup has failed or is overdue
          runbook: docs/operations/on-call.md

      - alert: ReplistoreCertificateExpiring
        expr: max by (cluster, exported_cluster, namespace) (replistore_alarm{alarm="certificate_expiring"}) == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: A TLS certificate expires soon
          runbook: docs/operations/on-call.md

  - name: replistore-application
    rules:
      # Ends with a successful rerun or a dismissal, after a day, or when no instance schedules the job.
      - alert: ReplistoreJobMissed
        expr: |
          max by (cluster, exported_cluster, namespace, name) (replistore_job_unrepaired{outcome="missed"}) == 1
          and on (cluster, exported_cluster, namespace, name) (replistore_job_success_age_seconds or replistore_job_overdue_seconds{name="other"})
        labels:
          severity: warning
        annotations:
          summary: The job {{ $labels.name }} has missed a run
          runbook: docs/operations/on-call.md

      # Also ends with a later success. The delay covers a catch-up after a deployment.
      - alert: ReplistoreJobFailed
        expr: |
          max by (cluster, exported_cluster, namespace, name) (replistore_job_unrepaired{outcome="failed"}) == 1
          and on (cluster, exported_cluster, namespace, name) (replistore_job_success_age_seconds or replistore_job_overdue_seconds{name="other"})
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The job {{ $labels.name }} has failed, and has not succeeded since
          runbook: docs/operations/on-call.md

      # The record of a removed job stays for 30 days, so an instance must still schedule the job.
      - alert: ReplistoreJobOverdue
        expr: |
          min by (cluster, exported_cluster, namespace, name) (replistore_job_overdue_seconds) > 600
          and on (cluster, exported_cluster, namespace, name) (replistore_job_success_age_seconds or replistore_job_overdue_seconds{name="other"})
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The next run of the job {{ $labels.name }} is 15 minutes late
          runbook: docs/operations/on-call.md

      - alert: ReplistorePartitionsUnowned
        expr: min by (cluster, exported_cluster, namespace, group) (replistore_partitions_unowned) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Partitions of the group {{ $labels.group }} have no owner
          runbook: docs/operations/on-call.md

      - alert: ReplistorePartitionsRejected
        expr: |
          max by (cluster, exported_cluster, namespace, group) (replistore_partitions_rejected) == 1
          unless min by (cluster, exported_cluster, namespace, group) (replistore_partitions_unowned) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: An instance cannot take its share of the group {{ $labels.group }}
          runbook: docs/operations/on-call.md

      - alert: ReplistoreDeadLetters
        expr: max by (cluster, exported_cluster, namespace, kind, name) (replistore_queue_dead_letters) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The queue {{ $labels.name }} has dead letters
          runbook: docs/operations/on-call.md

      - alert: ReplistoreQueueStalled
        expr: max by (cluster, exported_cluster, namespace, kind, name) (replistore_queue_oldest_age_seconds) > 600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The oldest item of the queue {{ $labels.name }} has waited for 15 minutes
          runbook: docs/operations/on-call.md

      # What the rules above cannot see: locks, namespaces, and the recipes behind a gateway's /metrics.
      - alert: ReplistoreProblem
        expr: |
          max by (cluster, exported_cluster, namespace, kind) (
            replistore_problems{kind=~"lock_stuck|unchecked"}
            or replistore_problems{kind!~"quota_filling|config_rejected|config_unread", scope="namespaces"}
            or (replistore_problems{kind!~"quota_filling|config_rejected|config_unread"}
              unless on (cluster, exported_cluster, namespace) replistore_queue_depth)) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The list of problems has had a warning of the kind {{ $labels.kind }} for 15 minutes
          runbook: docs/operations/on-call.md

      # Unknown values are NaN, which is not >= 0.
      - alert: ReplistoreRecipesUnknown
        expr: |
          (group by (cluster, exported_cluster, namespace) (replistore_queue_depth) unless group by (cluster, exported_cluster, namespace) (replistore_queue_depth >= 0)
            or group by (cluster, exported_cluster, namespace) (replistore_job_overdue_seconds) unless group by (cluster, exported_cluster, namespace) (replistore_job_overdue_seconds >= 0))
          unless max by (cluster, exported_cluster, namespace) (replistore_raft_leader_known) == 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: No instance can read the queues or the jobs, so their alerts cannot fire
          runbook: docs/operations/on-call.md

      - alert: ReplistoreLockTimeouts
        expr: |
          sum by (cluster, exported_cluster, namespace, recipe) (
            increase(replistore_acquisitions_seconds_count{outcome="timeout"}[15m]) > 0
            or (max_over_time(replistore_acquisitions_seconds_count{outcome="timeout"}[15m]) > 0
              unless last_over_time(replistore_acquisitions_seconds_count{outcome="timeout"}[1h] offset 15m))
            or (replistore_acquisitions_seconds_count{outcome="timeout"} > 0
              and on (job, instance) process_uptime_seconds < 900))
        labels:
          severity: warning
        annotations:
          summary: Acquiring a {{ $labels.recipe }} has timed out within the last 15 minutes
          runbook: docs/operations/on-call.md

      - alert: ReplistoreSessionLost
        expr: |
          sum by (cluster, exported_cluster, namespace) (
            increase(replistore_recipe_events_total{event="session_lost"}[15m]) > 0
            or (max_over_time(replistore_recipe_events_total{event="session_lost"}[15m]) > 0
              unless last_over_time(replistore_recipe_events_total{event="session_lost"}[1h] offset 15m))
            or (replistore_recipe_events_total{event="session_lost"} > 0
              and on (job, instance) process_uptime_seconds < 900))
        labels:
          severity: warning
        annotations:
          summary: An instance has lost a session and all that it held within the last 15 minutes
          runbook: docs/operations/on-call.md

      - alert: ReplistoreConfigRejected
        expr: max by (cluster, exported_cluster, namespace) (replistore_alarm{alarm="config_rejected"}) == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: An instance rejects a stored configuration
          runbook: docs/operations/on-call.md
