package io.replistore.core.internal.recipes.coordination;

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
import io.replistore.api.cluster.Role;
import io.replistore.api.internal.HealthReasons;
import io.replistore.api.internal.MemberStates;
import io.replistore.api.internal.MessageText;
import io.replistore.api.internal.SensitiveFields;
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
 * @param blocked the names of its blocked recipes
 * @param readsAllKeys whether the caller may read all keys
 * @param cluster the health of all members; empty on a client
 */
record HealthProblems(
    MemberId self,
    LocalHealth local,
    Set<Alarm> alarms,
    String blocked,
    boolean readsAllKeys,
    Optional<ClusterHealth> cluster) {
  private static final Set<String> STARTING =
      Set.of(
          MemberStates.JOINING,
          MemberStates.CATCHING_UP,
          MemberStates.AWAITING_VOTE,
          MemberStates.REPLACING_VOTER);

  /** The value for {@code forceNewCluster} is at the end of a long reason. */
  private static final int REASON_CHARS_MAX = 2_000;

  /** An entry for one of these has no use for the member's reason, which is about other alarms. */
  private static final Set<Alarm> UNEXPLAINED =
      Set.of(
          Alarm.NO_BACKUP, Alarm.CERTIFICATE_EXPIRING, Alarm.CONFIG_REJECTED, Alarm.RECIPE_BLOCKED);

  private static final List<Alarm> WORST_FIRST =
      Stream.of(Alarm.values())
          .sorted(
              Comparator.comparing((Alarm alarm) -> !alarm.isCritical())
                  .thenComparing(alarm -> alarm != Alarm.DATA_SET_ASIDE))
          .toList();

  List<Problem> list() {
    List<Problem> found = new ArrayList<>();
    cluster.flatMap(ClusterHealth::leaderAbsence).ifPresent(why -> addAbsence(found, why));
    if (found.isEmpty() && !local.ready()) {
      boolean isLed = hasLeader() || (anotherLeads() && !hasNoData());
      boolean isStarting = STARTING.contains(local.state()) && isLed;
      String code = local.state().equals(MemberStates.STOPPED) ? "MEMBER_STOPPED" : "NOT_READY";
      found.add(problem(code, !isStarting, name(self) + " is not ready" + reason()));
    }
    boolean isExplained = !found.isEmpty();
    others()
        .filter(one -> one.condition() == Condition.STOPPED)
        .map(this::member)
        .forEach(found::add);
    Optional<Alarm> explained =
        WORST_FIRST.stream()
            .filter(alarm -> !isExplained && alarms.contains(alarm) && !UNEXPLAINED.contains(alarm))
            .findFirst();
    addAlarms(found, true, explained);
    others()
        .filter(one -> one.condition() != Condition.STOPPED && one.condition() != Condition.HEALTHY)
        .map(this::member)
        .forEach(found::add);
    addAlarms(found, false, explained);
    return found;
  }

  private void addAbsence(List<Problem> found, LeaderAbsence why) {
    if (hasNoData() && !anotherLeads()) {
      // An empty member cannot know whether it has had data before.
      String text =
          name(self) + " has no data and finds no leader; unless it is new, its data is lost";
      found.add(problem("DATA_LOST", true, text + reason()));
    } else if (why instanceof LeaderAbsence.NoQuorum missing) {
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
      if (!missing.unreachable().isEmpty()) {
        text += "; missing: " + names(missing.unreachable());
      }
      found.add(problem("NO_QUORUM", true, text + reason()));
    } else if (why instanceof LeaderAbsence.Electing && !anotherLeads()) {
      boolean isFailover =
          List.of(MemberStates.FAILOVER, MemberStates.SERVING).contains(local.state());
      found.add(problem("NO_LEADER", !isFailover, "there is no leader, so writes fail" + reason()));
    }
  }

  private Problem member(MemberHealth health) {
    String name = "member " + name(health.member().id());
    String error = health.lastError().map(text -> "; " + line(text)).orElse("");
    String lag = "; log entries to apply: " + health.lag();
    return switch (health.condition()) {
      case STOPPED -> {
        // The console's state shows this failure to every user.
        Optional<String> failure = health.report().flatMap(MemberReport::failure);
        String cause = failure.map(text -> SensitiveFields.DETAILS + line(text)).orElse(error);
        yield problem("MEMBER_STOPPED", true, name + " has stopped" + cause);
      }
      case UNREACHABLE -> {
        if (hasCurrentReport(health)) {
          yield problem("MEMBER_DOWN", true, name + " is running, but cannot take part" + error);
        }
        String since =
            health
                .lastContact()
                .map(age -> "; its last response was " + MessageText.age(age) + " ago")
                .orElse("");
        yield problem(
            "MEMBER_DOWN", isLastingAbsence(health), name + " is unreachable" + since + error);
      }
      case STALLED -> problem("MEMBER_BEHIND", true, name + " is stalled" + lag);
      case LAGGING, HEALTHY -> problem("MEMBER_BEHIND", false, name + " has not caught up" + lag);
    };
  }

  /** A learner that has never responded has usually just been added. */
  private static boolean isLastingAbsence(MemberHealth health) {
    return health.lastError().filter(error -> error.endsWith(HealthReasons.CRASH_LOOP)).isPresent()
        || health
            .lastContact()
            .map(age -> age.compareTo(HealthReasons.RESTART_MAX) >= 0)
            .orElse(health.member().voter());
  }

  /** Adds one problem per alarm. That of {@code explained} gets this member's reason. */
  private void addAlarms(List<Problem> found, boolean isCritical, Optional<Alarm> explained) {
    for (Alarm alarm : WORST_FIRST) {
      List<MemberId> raisers = raisers(alarm);
      // Each configuration that this member rejects has an entry of its own.
      boolean isListed = alarm == Alarm.CONFIG_REJECTED && alarms.contains(alarm);
      if (alarm.isCritical() == isCritical && !raisers.isEmpty() && !isListed) {
        String text = meaning(alarm) + "; raised by " + names(raisers);
        if (alarm == Alarm.RECIPE_BLOCKED && readsAllKeys && !blocked.isEmpty()) {
          text += "; blocked on " + name(self) + ": " + blocked;
        }
        // A deployment may start an instance shortly before it stops the one with the same name.
        boolean isWarning = alarm != Alarm.DUPLICATE_NAME;
        // Only the reason shows which data is meant, and each kind has another remedy.
        boolean needsReason = alarm == Alarm.DATA_SET_ASIDE && alarms.contains(alarm);
        if (needsReason || explained.equals(Optional.of(alarm))) {
          text += reason();
        }
        found.add(problem(alarm.name(), isWarning, text));
      }
    }
  }

  /** The last report of an unreachable member may be arbitrarily old. */
  private static boolean hasCurrentReport(MemberHealth health) {
    return health.condition() != Condition.UNREACHABLE
        || health.lastError().filter(HealthReasons::isOwnReport).isPresent();
  }

  /** A disconnected member may know of the leader only through a follower. */
  private boolean anotherLeads() {
    return local.state().equals(MemberStates.DISCONNECTED)
        || others()
            .filter(HealthProblems::hasCurrentReport)
            .flatMap(one -> one.report().stream())
            .anyMatch(report -> report.role() == Role.LEADER);
  }

  private List<MemberId> raisers(Alarm alarm) {
    return Stream.concat(
            Stream.of(self).filter(own -> alarms.contains(alarm)),
            others()
                .filter(HealthProblems::hasCurrentReport)
                .filter(one ->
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
      case TOO_MANY_LEASES -> "leases are filling the heap";
      case RECIPE_BLOCKED -> "a recipe of the application cannot work";
      case LOW_DISK_SPACE -> "the data volume is running out of space";
      case DUPLICATE_NAME -> "two instances have the same member name";
      case SLOW_DISK -> "the disk is slow";
      case SLOW_NETWORK -> "other members respond late, as with packet loss";
      case DUTY_OVERDUE -> "background work, such as a compaction, is overdue";
    };
  }

  private boolean hasNoData() {
    return local.reason().contains(HealthReasons.NO_OWN_DATA);
  }

  private boolean hasLeader() {
    return cluster.flatMap(ClusterHealth::leader).isPresent();
  }

  private Stream<MemberHealth> others() {
    return cluster.stream()
        .flatMap(health -> health.members().stream())
        .filter(one -> !one.member().id().equals(self));
  }

  /** A reason has paths and messages. While a member is not ready, its probes show it to anyone. */
  private String reason() {
    if (local.reason().isEmpty()) {
      return "";
    }
    return "; "
        + name(self)
        + " is "
        + local.state()
        + SensitiveFields.DETAILS
        + (readsAllKeys || !local.ready() ? line(local.reason()) : MessageText.MASK);
  }

  private static String line(String reason) {
    return MessageText.line(reason, REASON_CHARS_MAX);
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
