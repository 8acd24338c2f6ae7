package io.replistore.raft.internal.control.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.io.jraft.fitness.LeaderFitness;
import io.replistore.raft.internal.io.jraft.fitness.Successor;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResignationRuleTest {
  private static final long UNFIT = LeaderFitness.UNFIT_NANOS;

  private static LeaderFitness.Finding leader(String slowness) {
    return switch (slowness) {
      case "apply" ->
          new LeaderFitness.Finding(UNFIT, LeaderFitness.Cause.APPLY, true, false, false);
      case "writes" ->
          new LeaderFitness.Finding(UNFIT, LeaderFitness.Cause.LOG_WRITE, true, true, true);
      case "full" ->
          new LeaderFitness.Finding(UNFIT, LeaderFitness.Cause.LOG_WRITE, true, true, false);
      case "hung" ->
          new LeaderFitness.Finding(3 * UNFIT, LeaderFitness.Cause.APPLY, true, false, false);
      default -> throw new IllegalArgumentException(slowness);
    };
  }

  /** Voters b, c and so on, in the given states. */
  private static List<ResignationRule.Voter> voters(String states) {
    List<ResignationRule.Voter> voters = new ArrayList<>();
    for (String state : states.split(" ", -1)) {
      MemberId id = MemberId.of(Character.toString('b' + voters.size()));
      Successor successor =
          new Successor(id, state.equals("slow") ? UNFIT : 0, state.equals("behind") ? 5 : 0);
      boolean responds = !state.equals("down") && !state.equals("stranded");
      boolean needsSnapshot = state.equals("snapshot");
      voters.add(
          new ResignationRule.Voter(
              successor,
              responds,
              !needsSnapshot,
              !state.equals("unknown"),
              needsSnapshot,
              state.equals("stranded")));
    }
    return voters;
  }

  @ParameterizedTest
  @CsvSource({"0, true, true", "-1, true, false", "0, false, false"})
  void isUnfit_onlyWhileALongDelayLasts(long excess, boolean isOngoing, boolean expected) {
    LeaderFitness.Finding own =
        new LeaderFitness.Finding(
            UNFIT + excess, LeaderFitness.Cause.APPLY, isOngoing, false, false);

    assertThat(ResignationRule.isUnfit(own)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # leader | other voters      | successors
          apply    | ok ok             | b c
          apply    | behind ok         | c b
          apply    | ok down           | b
          apply    | ok slow           | b
          apply    | slow slow         | ''
          apply    | unknown unknown   | ''
          apply    | stranded down     | ''
          apply    | ok ok down down   | b c
          apply    | ok slow down down | ''
          writes   | ok ok             | ''
          writes   | ok down           | ''
          writes   | ok stranded       | b
          writes   | ok snapshot       | b
          full     | ok ok             | b c
          full     | ok slow           | ''
          hung     | slow slow         | b c
          """)
  void successors_followTheTable(String slowness, String states, String expected) {
    List<ResignationRule.Voter> others = voters(states);

    List<Successor> successors =
        ResignationRule.successors(leader(slowness), others, (others.size() + 1) / 2 + 1);

    assertThat(successors.stream().map(one -> one.id().name()).collect(Collectors.joining(" ")))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # successors  | retry | step, with a quorum of 2
          ok            | false | TRANSFER_OR_ELECT
          ok            | true  | ELECT
          behind        | false | TRANSFER
          behind        | true  | TRANSFER
          behind behind | false | TRANSFER_OR_ELECT
          behind behind | true  | ELECT
          """)
  void step_followsTheTable(String states, boolean isRetry, ResignationRule.Step expected) {
    List<Successor> successors =
        voters(states).stream().map(ResignationRule.Voter::successor).toList();

    assertThat(ResignationRule.step(successors, 2, isRetry)).isEqualTo(expected);
  }
}
