package io.replistore.raft.internal.io.jraft.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ElectionRulesTest {
  private record Self(
      boolean leads,
      boolean knowsLeader,
      boolean hasJustVoted,
      LogId lastEntry,
      long delayNanos,
      long heartbeatsOverdue)
      implements ElectionRules.Voter {}

  /** Reads {@code index@term}. */
  private static LogId entry(String text) {
    String[] parts = text.split("@", -1);
    return new LogId(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, true"})
  void considersPreVote_onlyUnlessLeading(boolean leads, boolean expected) {
    Self self = new Self(leads, true, false, entry("5@2"), 0, 0);

    assertThat(ElectionRules.considersPreVote(self)).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                         | own | candidate | jraft rejects | leader | just voted | answer
          jraft grants                   | 5@2 | 6@2       | false         | false  | false      | AS_RAFT
          jraft grants, just voted       | 5@2 | 6@2       | false         | false  | true       | REJECT
          longer log                     | 5@2 | 6@2       | true          | false  | false      | GRANT
          shorter log of a later term    | 5@2 | 4@3       | true          | false  | false      | GRANT
          longer log, just voted         | 5@2 | 6@2       | true          | false  | true       | REJECT
          longer log, a leader is known  | 5@2 | 6@2       | true          | true   | false      | AS_RAFT
          equal log                      | 5@2 | 5@2       | true          | false  | false      | AS_RAFT
          longer log of an earlier term  | 5@2 | 9@1       | true          | false  | false      | AS_RAFT
          own log is empty               | 0@0 | 6@2       | true          | false  | false      | AS_RAFT
          """)
  void onPreVote_followsTheTable(
      String name,
      String own,
      String candidate,
      boolean isRejected,
      boolean knowsLeader,
      boolean hasJustVoted,
      ElectionRules.Answer expected) {
    Self self = new Self(false, knowsLeader, hasJustVoted, entry(own), 0, 0);

    assertThat(ElectionRules.onPreVote(self, entry(candidate), isRejected)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"5@2, true", "6@2, true", "4@3, true", "4@2, false", "9@1, false"})
  void winsVote_onlyWithALogThatIsAtLeastAsNew(String candidate, boolean expected) {
    Self self = new Self(false, false, false, entry("5@2"), 0, 0);

    assertThat(ElectionRules.winsVote(self, entry(candidate))).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                           | leader | delay in ms | heartbeats overdue | campaigns
          fit                              | false  | 999         | 0                  | true
          fit, before its timeout          | false  | 0           | -2                 | true
          the leader has returned          | true   | 0           | 20                 | false
          unfit                            | false  | 1000        | 8                  | false
          unfit, no other has won          | false  | 1000        | 9                  | true
          """)
  void mayCampaign_followsTheTable(
      String name, boolean knowsLeader, long delayMillis, long overdue, boolean expected) {
    Self self =
        new Self(
            false,
            knowsLeader,
            false,
            entry("5@2"),
            TimeUnit.MILLISECONDS.toNanos(delayMillis),
            overdue);

    assertThat(ElectionRules.mayCampaign(self)).isEqualTo(expected);
  }
}
