package io.replistore.core.internal.recipes.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.admin.Problem;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.LeaderAbsence;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberHealth.Condition;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.cluster.Role;
import io.replistore.api.internal.HealthReasons;
import io.replistore.api.internal.MemberStates;
import io.replistore.api.internal.MeterTable;
import io.replistore.api.internal.Runbook;
import io.replistore.api.internal.SensitiveFields;
import io.replistore.core.internal.common.health.MemberState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class HealthProblemsTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");

  private static MemberHealth b(Condition condition, Duration silence, Alarm... alarms) {
    return b(Role.FOLLOWER, condition, silence, Optional.empty(), alarms);
  }

  private static MemberHealth b(
      Role role, Condition condition, Duration silence, Optional<String> error, Alarm... alarms) {
    Optional<String> failure =
        Optional.of("disk full").filter(any -> condition == Condition.STOPPED);
    MemberReport report =
        new MemberReport(
            role,
            new Term(1),
            1,
            1,
            Revision.of(1),
            0,
            OptionalLong.empty(),
            Set.of(alarms),
            failure);
    return new MemberHealth(
        new Member(B, "", true), condition, 0, Optional.of(silence), error, Optional.of(report));
  }

  /** Also checks that the runbook has each section, and that no gauge repeats an alert. */
  private static List<Problem> list(
      MemberState state, Set<Alarm> alarms, Optional<LeaderAbsence> absence, MemberHealth other)
      throws IOException {
    return list(state.health(alarms, Optional.empty()), alarms, true, absence, other);
  }

  private static List<Problem> list(
      LocalHealth local,
      Set<Alarm> alarms,
      boolean readsAllKeys,
      Optional<LeaderAbsence> absence,
      MemberHealth other)
      throws IOException {
    ClusterHealth cluster =
        new ClusterHealth(
            A,
            Optional.of(A).filter(any -> absence.isEmpty()),
            new Term(1),
            absence,
            List.of(other));
    List<Problem> problems =
        new HealthProblems(A, local, alarms, "", readsAllKeys, Optional.of(cluster)).list();
    for (Problem problem : problems) {
      assertExists(problem.runbook());
    }
    assertThat(MeterTable.ofProblems()).allMatch(row -> row.value().applyAsDouble(problems) == 0);
    return problems;
  }

  private static void assertExists(String section) throws IOException {
    String[] parts = section.split("#", 2);
    assertThat(Files.readAllLines(Path.of("..", parts[0])))
        .map(line -> line.toLowerCase(Locale.ROOT).replace(",", "").replace(' ', '-'))
        .contains(parts.length == 1 ? "#-on-call" : "##-" + parts[1]);
  }

  private static String summary(List<Problem> problems) {
    return String.join(
        " ", problems.stream().map(one -> one.code() + ":" + one.severity()).toList());
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CONFIG_REJECTED")
  void alarm_ofTwoMembers_isOneEntry(Alarm alarm) throws IOException {
    List<Problem> problems =
        list(
            MemberState.SERVING,
            Set.of(alarm),
            Optional.empty(),
            b(Condition.HEALTHY, Duration.ZERO, alarm));

    assertThat(summary(problems))
        .isEqualTo(alarm + (alarm == Alarm.DUPLICATE_NAME ? ":INFO" : ":WARNING"));
    assertThat(problems.get(0).description()).contains("'a', 'b'");
  }

  @ParameterizedTest
  @CsvSource({
    "SERVING, HEALTHY, PT0S, ''",
    "SERVING, UNREACHABLE, PT4M, MEMBER_DOWN:INFO",
    "SERVING, UNREACHABLE, PT5M, MEMBER_DOWN:WARNING",
    "SERVING, LAGGING, PT0S, MEMBER_BEHIND:INFO",
    "SERVING, STALLED, PT0S, MEMBER_BEHIND:WARNING",
    "SERVING, STOPPED, PT0S, MEMBER_STOPPED:WARNING",
    "CATCHING_UP, HEALTHY, PT0S, NOT_READY:INFO",
    "STALLED, HEALTHY, PT0S, NOT_READY:WARNING",
    "STOPPED, HEALTHY, PT0S, MEMBER_STOPPED:WARNING"
  })
  void members_warnUnlessADeploymentExplainsThem(
      MemberState own, Condition other, Duration silence, String expected) throws IOException {
    assertThat(summary(list(own, Set.of(), Optional.empty(), b(other, silence))))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "FAILOVER, false, HEALTHY, NO_LEADER:INFO",
    "ELECTING, false, HEALTHY, NO_LEADER:WARNING",
    "AWAITING_VOTERS, true, UNREACHABLE, NO_QUORUM:WARNING MEMBER_DOWN:INFO",
    "NO_QUORUM, true, LAGGING, DATA_LOST:WARNING NO_QUORUM:WARNING MEMBER_BEHIND:INFO"
  })
  void missingLeader_comesFirst(
      MemberState own, boolean lacksQuorum, Condition other, String expected) throws IOException {
    LeaderAbsence why =
        lacksQuorum ? new LeaderAbsence.NoQuorum(Set.of(B), 2) : new LeaderAbsence.Electing();

    assertThat(summary(list(own, Set.of(), Optional.of(why), b(other, Duration.ZERO))))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"JOINING, NOT_READY:INFO", "DISCONNECTED, NOT_READY:WARNING"})
  void leaderThatThisMemberDoesNotFollow_isNotMissing(MemberState own, String expected)
      throws IOException {
    MemberHealth leader = b(Role.LEADER, Condition.HEALTHY, Duration.ZERO, Optional.empty());

    assertThat(summary(list(own, Set.of(), Optional.of(new LeaderAbsence.Electing()), leader)))
        .isEqualTo(expected);
  }

  @Test
  void rejectedConfiguration_isAnEntryOnlyIfThisMemberListsNone() throws IOException {
    MemberHealth other = b(Condition.HEALTHY, Duration.ZERO, Alarm.CONFIG_REJECTED);

    assertThat(list(MemberState.SERVING, Set.of(Alarm.CONFIG_REJECTED), Optional.empty(), other))
        .isEmpty();
    assertThat(summary(list(MemberState.SERVING, Set.of(), Optional.empty(), other)))
        .isEqualTo("CONFIG_REJECTED:WARNING");
  }

  @ParameterizedTest
  @EnumSource(names = {"REJECTED", "DISCONNECTED"})
  void unreachableMember_thatResponds_isAWarning_withItsAlarms(MemberState state)
      throws IOException {
    MemberHealth other =
        b(
            Role.FOLLOWER,
            state.condition(),
            Duration.ZERO,
            Optional.of(state.description()),
            Alarm.SLOW_DISK);

    assertThat(summary(list(MemberState.SERVING, Set.of(), Optional.empty(), other)))
        .isEqualTo("MEMBER_DOWN:WARNING SLOW_DISK:WARNING");
  }

  @ParameterizedTest
  @CsvSource({"FOLLOWER, DATA_LOST:WARNING", "LEADER, NOT_READY:WARNING"})
  void emptyMember_reportsLostData_unlessALeaderCanAdmitIt(Role role, String expected)
      throws IOException {
    LocalHealth empty =
        MemberState.JOINING.health(Set.of(), Optional.of(HealthReasons.NO_OWN_DATA));
    MemberHealth other = b(role, Condition.HEALTHY, Duration.ZERO, Optional.empty());

    assertThat(
            summary(list(empty, Set.of(), true, Optional.of(new LeaderAbsence.NotAdded()), other)))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"true, true, true", "true, false, false", "false, false, true"})
  void dataSetAside_precedesMinorAlarms_andHasTheReason_ifTheCallerMaySeeIt(
      boolean isReady, boolean readsAllKeys, boolean isShown) throws IOException {
    LocalHealth local = new LocalHealth("ANY", isReady, isReady, "/data/kept");
    Set<Alarm> alarms =
        Set.of(Alarm.NO_SPACE, Alarm.NO_BACKUP, Alarm.CERTIFICATE_EXPIRING, Alarm.DATA_SET_ASIDE);

    List<Problem> problems =
        list(local, alarms, readsAllKeys, Optional.empty(), b(Condition.HEALTHY, Duration.ZERO));

    assertThat(problems)
        .map(Problem::code)
        .endsWith("NO_SPACE", "DATA_SET_ASIDE", "NO_BACKUP", "CERTIFICATE_EXPIRING");
    assertThat(problems.get(problems.size() - 3).description())
        .endsWith(isShown ? "/data/kept" : "******");
    assertThat(problems.toString().contains("/data/kept")).isEqualTo(isShown);
    assertThat(problems)
        .map(one -> SensitiveFields.maskDetails(one.description()))
        .noneMatch(text -> text.contains("/data/kept"));
  }

  @Test
  void criticalAlarms_precedeOthers_andStaleOnesAreOmitted() throws IOException {
    MemberHealth down = b(Condition.UNREACHABLE, Duration.ofHours(1), Alarm.SLOW_DISK);

    assertThat(
            summary(
                list(
                    MemberState.SERVING,
                    Set.of(Alarm.NO_BACKUP, Alarm.CORRUPT),
                    Optional.empty(),
                    down)))
        .isEqualTo("CORRUPT:WARNING MEMBER_DOWN:WARNING NO_BACKUP:WARNING");
  }

  @ParameterizedTest
  @EnumSource
  void kind_hasASectionOfTheRunbook(Problem.Kind kind) throws IOException {
    assertThat(Runbook.sectionFor(kind.name())).contains("on-call");
    assertExists(Runbook.sectionFor(kind.name()));
  }

  @Test
  void sharedNames_areThoseOfStates() {
    assertThat(Stream.of(MemberState.values()).map(Enum::name))
        .containsAll(
            Stream.of(MemberStates.class.getFields()).map(field -> field.getName()).toList());
  }
}
