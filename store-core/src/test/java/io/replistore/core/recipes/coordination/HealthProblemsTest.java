package io.replistore.core.recipes.coordination;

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
import io.replistore.api.internal.MemberStates;
import io.replistore.api.internal.MeterTable;
import io.replistore.api.internal.Runbook;
import io.replistore.core.health.MemberState;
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
    Optional<String> failure =
        Optional.of("disk full").filter(any -> condition == Condition.STOPPED);
    MemberReport report =
        new MemberReport(
            Role.FOLLOWER,
            new Term(1),
            1,
            1,
            Revision.of(1),
            0,
            OptionalLong.empty(),
            Set.of(alarms),
            failure);
    return new MemberHealth(
        new Member(B, "", true),
        condition,
        0,
        Optional.of(silence),
        Optional.empty(),
        Optional.of(report));
  }

  /** Also checks that the runbook has each section, and that no gauge repeats an alert. */
  private static List<Problem> list(
      MemberState state, Set<Alarm> alarms, Optional<LeaderAbsence> absence, MemberHealth other)
      throws IOException {
    LocalHealth local = state.health(alarms, Optional.empty());
    ClusterHealth cluster =
        new ClusterHealth(
            A,
            Optional.of(A).filter(any -> absence.isEmpty()),
            new Term(1),
            absence,
            List.of(other));
    List<Problem> problems = new HealthProblems(A, local, alarms, "", Optional.of(cluster)).list();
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
  @EnumSource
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
