package io.replistore.core.recipes.coordination;

import io.replistore.api.admin.Problem;
import io.replistore.api.admin.Problem.Severity;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.LeaderAbsence;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberHealth.Condition;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.internal.MemberStates;
import io.replistore.api.internal.MessageText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which problems the health of a store amounts to, worst first. They all have the kind
 * {@code UNCHECKED}, because a new kind would fail an application's exhaustive switch.
 *
 * @param self this member or client
 * @param local its health, with a reason that quotes no stored value
 * @param alarms its alarms
 * @param blocked the names of its blocked recipes; empty if the caller may not see them
 * @param cluster the health of all members; empty on a client
 */
record HealthProblems(
    MemberId self,
    LocalHealth local,
    Set<Alarm> alarms,
    String blocked,
    Optional<ClusterHealth> cluster) {
  /** A shorter absence is normal during a deployment. The alert for readiness waits as long. */
  private static final Duration RESTART_MAX = Duration.ofMinutes(5);

  private static final Set<String> STARTING =
      Set.of(
          MemberStates.JOINING,
          MemberStates.CATCHING_UP,
          MemberStates.AWAITING_VOTE,
          MemberStates.REPLACING_VOTER);

  /** The value for {@code forceNewCluster} is at the end of a long reason. */
  private static final int REASON_CHARS_MAX = 2_000;

  List<Problem> list() {
    List<Problem> found = new ArrayList<>();
    cluster.flatMap(ClusterHealth::leaderAbsence).ifPresent(why -> addAbsence(found, why));
    if (found.isEmpty() && !local.ready()) {
      boolean isStarting = STARTING.contains(local.state()) && hasLeader();
      String code = local.state().equals(MemberStates.STOPPED) ? "MEMBER_STOPPED" : "NOT_READY";
      found.add(problem(code, !isStarting, name(self) + " is not ready" + reason()));
    }
    boolean isExplained = !found.isEmpty();
    others()
        .filter(one -> one.condition() == Condition.STOPPED)
        .map(this::member)
        .forEach(found::add);
    Optional<Alarm> explained =
        alarms.stream()
            .filter(alarm -> !isExplained && alarm != Alarm.RECIPE_BLOCKED)
            .min(
                Comparator.comparing((Alarm alarm) -> !alarm.isCritical())
                    .thenComparing(Comparator.naturalOrder()));
    addAlarms(found, true, explained);
    others()
        .filter(one -> one.condition() != Condition.STOPPED && one.condition() != Condition.HEALTHY)
        .map(this::member)
        .forEach(found::add);
    addAlarms(found, false, explained);
    return found;
  }

  private void addAbsence(List<Problem> found, LeaderAbsence why) {
    if (why instanceof LeaderAbsence.NoQuorum missing) {
      // The quorum lacks these voters although they respond.
      List<MemberId> empty =
          others()
              .filter(one -> one.condition() == Condition.LAGGING)
              .map(one -> one.member().id())
              .filter(missing.unreachable()::contains)
              .toList();
      if (!empty.isEmpty()) {
        found.add(problem("DATA_LOST", true, "data is lost or damaged on " + names(empty)));
      }
      String text = "quorum lost: " + missing.quorum() + " voters must be able to reach each other";
      found.add(problem("NO_QUORUM", true, text + reason()));
    } else if (why instanceof LeaderAbsence.Electing) {
      boolean isFailover =
          List.of(MemberStates.FAILOVER, MemberStates.SERVING).contains(local.state());
      found.add(problem("NO_LEADER", !isFailover, "there is no leader, so writes fail" + reason()));
    }
  }

  private Problem member(MemberHealth health) {
    String name = "member " + name(health.member().id());
    String error =
        health
            .report()
            .filter(report -> health.condition() == Condition.STOPPED)
            .flatMap(MemberReport::failure)
            .or(health::lastError)
            .map(text -> "; " + MessageText.line(text, REASON_CHARS_MAX))
            .orElse("");
    String lag = "; log entries to apply: " + health.lag();
    return switch (health.condition()) {
      case STOPPED -> problem("MEMBER_STOPPED", true, name + " has stopped" + error);
      case UNREACHABLE -> {
        String since =
            health
                .lastContact()
                .map(age -> "; its last response was " + MessageText.age(age) + " ago")
                .orElse("");
        // A learner that has never responded has usually just been added.
        boolean isLasting =
            health
                .lastContact()
                .map(age -> age.compareTo(RESTART_MAX) >= 0)
                .orElse(health.member().voter());
        yield problem("MEMBER_DOWN", isLasting, name + " is unreachable" + since + error);
      }
      case STALLED -> problem("MEMBER_BEHIND", true, name + " is stalled" + lag);
      case LAGGING, HEALTHY -> problem("MEMBER_BEHIND", false, name + " has not caught up" + lag);
    };
  }

  /** Adds one problem per alarm. That of {@code explained} gets this member's reason. */
  private void addAlarms(List<Problem> found, boolean isCritical, Optional<Alarm> explained) {
    for (Alarm alarm : Alarm.values()) {
      List<MemberId> raisers = raisers(alarm);
      if (alarm.isCritical() == isCritical && !raisers.isEmpty()) {
        String text = meaning(alarm) + "; raised by " + names(raisers);
        if (alarm == Alarm.RECIPE_BLOCKED && !blocked.isEmpty()) {
          text += "; blocked on " + name(self) + ": " + blocked;
        }
        // A deployment may start an instance shortly before it stops the one with the same name.
        boolean isWarning = alarm != Alarm.DUPLICATE_NAME;
        found.add(
            problem(
                alarm.name(),
                isWarning,
                text + (explained.equals(Optional.of(alarm)) ? reason() : "")));
      }
    }
  }

  /** The last report of an unreachable member may be arbitrarily old. */
  private List<MemberId> raisers(Alarm alarm) {
    return Stream.concat(
            Stream.of(self).filter(own -> alarms.contains(alarm)),
            others()
                .filter(one -> one.condition() != Condition.UNREACHABLE)
                .filter(
                    one ->
                        one.report().filter(report -> report.alarms().contains(alarm)).isPresent())
                .map(one -> one.member().id()))
        .toList();
  }

  private static String meaning(Alarm alarm) {
    return switch (alarm) {
      case NO_SPACE -> "the quota is exceeded or a disk is full";
      case NO_BACKUP -> "the last backup failed or is overdue";
      case CERTIFICATE_EXPIRING -> "a TLS certificate expires soon";
      case CERTIFICATE_EXPIRED -> "a TLS certificate has expired, so new connections fail";
      case PEERS_MISSING -> "configured peers are not members of this cluster";
      case CONFIG_REJECTED -> "the application rejects a stored configuration";
      case CORRUPT -> "data is damaged, or members hold different data";
      case CLUSTER_ID_MISMATCH -> "another cluster with this name is running";
      case DATA_UNVERIFIED -> "the corruption check is overdue";
      case DATA_SET_ASIDE ->
          "the cluster may lack data that was set aside or is in an earlier cluster's backups";
      case TOO_MANY_LEASES -> "leases and keys with a TTL are filling the heap";
      case RECIPE_BLOCKED -> "a recipe of the application cannot work";
      case LOW_DISK_SPACE -> "the data volume is running out of space";
      case DUPLICATE_NAME -> "two instances have the same member name";
      case SLOW_DISK -> "the disk is slow";
      case SLOW_NETWORK -> "other members respond late, as with packet loss";
      case DUTY_OVERDUE -> "background work, such as a compaction, is overdue";
    };
  }

  private boolean hasLeader() {
    return cluster.flatMap(ClusterHealth::leader).isPresent();
  }

  private Stream<MemberHealth> others() {
    return cluster.stream()
        .flatMap(health -> health.members().stream())
        .filter(one -> !one.member().id().equals(self));
  }

  private String reason() {
    return local.reason().isEmpty()
        ? ""
        : "; "
            + name(self)
            + " is "
            + local.state()
            + ": "
            + MessageText.line(local.reason(), REASON_CHARS_MAX);
  }

  private static String names(Collection<MemberId> members) {
    return members.stream().sorted().map(HealthProblems::name).collect(Collectors.joining(", "));
  }

  private static String name(MemberId member) {
    return "'" + MessageText.line(member.name()) + "'";
  }

  private static Problem problem(String code, boolean isWarning, String text) {
    return new Problem(
        Problem.Kind.UNCHECKED, isWarning ? Severity.WARNING : Severity.INFO, "", code, "", text);
  }
}
