package io.replistore.server.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginFailureTest {
  @ParameterizedTest
  @CsvSource({
    "STALLED: no progress, Pass another member, a-member-is-down-or-not-ready",
    "JOINING: not admitted, Pass another member, a-member-is-down-or-not-ready",
    "ELECTING: no leader yet, Enough voters respond, there-is-no-quorum",
    "AWAITING_VOTERS: [b] unreachable, A login needs a quorum, there-is-no-quorum",
    "RAFT NO LEADER, A login needs a quorum, there-is-no-quorum",
    "REPAIRING: A repair needs a healthy majority, DATA_LOST, data-is-lost-or-damaged"
  })
  void nextStep_fitsTheReason(String reason, String start, String section) {
    assertThat(LoginFailure.nextStep(reason)).startsWith(start).endsWith("#" + section);
  }
}
