package io.replistore.raft.internal.founding;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.internal.founding.BootstrapPolicy.Action;
import io.replistore.raft.internal.founding.BootstrapPolicy.Rule;
import io.replistore.raft.internal.founding.BootstrapPolicy.Situation;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BootstrapPolicyTest {
  private static final Duration LISTENING = Duration.ofSeconds(3);

  private static Map<String, PeerState> peers(String prefix, String states) {
    Map<String, PeerState> peers = new HashMap<>();
    for (String state : states.equals("-") ? new String[0] : states.split(" +", -1)) {
      peers.put(prefix + peers.size(), PeerState.valueOf(state));
    }
    return peers;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # rule   | other initial members    | others        | s  | this member | decision
          ALL      | EMPTY EMPTY              | -             | 0  | -           | BOOTSTRAP
          ALL      | EMPTY UNREACHABLE        | -             | 99 | needsLeader | WAIT
          ALL      | EMPTY UNCOMMITTED        | -             | 99 | -           | WAIT
          ALL      | EMPTY OTHER_BACKUP       | -             | 99 | restored    | WAIT
          ALL      | EMPTY IN_CLUSTER         | -             | 0  | -           | JOIN
          ALL      | EMPTY EMPTY              | IN_CLUSTER    | 0  | -           | JOIN
          ALL      | OLDER_RELEASE IN_CLUSTER | -             | 0  | -           | JOIN
          ALL      | OLDER_RELEASE UNKNOWN    | -             | 0  | -           | START_AS_OLDER_RELEASE
          MAJORITY | EMPTY STARTING           | -             | 0  | -           | BOOTSTRAP
          MAJORITY | EMPTY UNREACHABLE        | -             | 29 | -           | WAIT
          MAJORITY | EMPTY UNREACHABLE        | -             | 30 | -           | BOOTSTRAP
          MAJORITY | EMPTY UNREACHABLE        | -             | 2  | needsLeader | WAIT
          MAJORITY | EMPTY UNREACHABLE        | -             | 3  | needsLeader | BOOTSTRAP
          MAJORITY | STARTING UNREACHABLE     | -             | 3  | -           | BOOTSTRAP
          MAJORITY | EMPTY UNREACHABLE        | -             | 3  | restored    | BOOTSTRAP
          MAJORITY | EMPTY NOT_RESTORED       | -             | 3  | restored    | BOOTSTRAP
          MAJORITY | EMPTY OTHER_BACKUP       | -             | 99 | -           | WAIT
          MAJORITY | EMPTY UNKNOWN            | -             | 99 | needsLeader | WAIT
          MAJORITY | EMPTY UNCOMMITTED        | -             | 99 | needsLeader | WAIT
          MAJORITY | UNREACHABLE UNREACHABLE  | EMPTY EMPTY   | 99 | needsLeader | WAIT
          MAJORITY | UNREACHABLE              | -             | 99 | needsLeader | WAIT
          ALONE    | -                        | -             | 2  | needsLeader | WAIT
          ALONE    | -                        | EMPTY         | 3  | -           | BOOTSTRAP
          ALONE    | -                        | IN_CLUSTER    | 3  | -           | JOIN
          NEVER    | EMPTY EMPTY              | -             | 99 | needsLeader | WAIT
          NEVER    | EMPTY IN_CLUSTER         | -             | 0  | -           | JOIN
          JOIN     | -                        | EMPTY EMPTY   | 99 | needsLeader | WAIT
          JOIN     | -                        | IN_CLUSTER    | 0  | -           | JOIN
          """)
  void decide(Rule rule, String founders, String others, int seconds, String self, Action action) {
    Situation situation =
        new Situation(
            rule,
            peers("founder", founders),
            peers("other", others),
            self.equals("restored"),
            Duration.ofSeconds(seconds),
            LISTENING,
            self.equals("needsLeader"));

    assertThat(BootstrapPolicy.decide(situation).action()).isEqualTo(action);
  }
}
