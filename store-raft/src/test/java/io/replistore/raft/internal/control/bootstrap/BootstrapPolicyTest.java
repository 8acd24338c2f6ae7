package io.replistore.raft.internal.control.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.internal.control.bootstrap.BootstrapPolicy.Action;
import io.replistore.raft.internal.control.bootstrap.BootstrapPolicy.Observation;
import io.replistore.raft.internal.control.bootstrap.BootstrapPolicy.Peers;
import io.replistore.raft.internal.control.bootstrap.BootstrapPolicy.Rule;
import io.replistore.raft.internal.control.bootstrap.BootstrapPolicy.Seed;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

class BootstrapPolicyTest {
  private static final Duration LISTENING = Duration.ofSeconds(10);

  private static Map<String, BootstrapReport> peers(String prefix, String states) {
    Map<String, BootstrapReport> peers = new HashMap<>();
    for (String state : states.equals("-") ? new String[0] : states.split(" +", -1)) {
      peers.put(prefix + peers.size(), BootstrapReport.valueOf(state));
    }
    return peers;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # rule  |seed    |other initial members |discovered   |caller    |s |flag   |decision
          ALL     |EMPTY   |READY READY           |-            |-         |10|-      |BOOTSTRAP
          ALL     |EMPTY   |READY READY           |-            |-         |9 |-      |WAIT
          ALL     |EMPTY   |READY READY           |-            |-         |2 |request|BOOTSTRAP
          ALL     |EMPTY   |READY PREPARING       |-            |-         |99|request|WAIT
          ALL     |EMPTY   |READY UNREACHABLE     |-            |-         |99|request|WAIT
          ALL     |EMPTY   |READY UNCOMMITTED     |-            |-         |99|-      |WAIT
          ALL     |EMPTY   |READY OTHER_BACKUP    |-            |-         |99|-      |WAIT
          ALL     |EMPTY   |READY IN_CLUSTER      |-            |-         |0 |-      |JOIN
          ALL     |EMPTY   |READY READY           |WAITING      |WAITING   |10|-      |BOOTSTRAP
          ALL     |EMPTY   |READY WAITING         |-            |-         |99|request|WAIT
          ALL     |EMPTY   |READY READY           |-            |IN_CLUSTER|0 |-      |JOIN
          ALL     |EMPTY   |READY READY           |IN_CLUSTER   |-         |99|-      |JOIN
          ALL     |EMPTY   |READY READY           |UNKNOWN      |-         |99|request|WAIT
          ALL     |EMPTY   |READY READY           |UNCOMMITTED  |-         |99|request|WAIT
          ALL     |EMPTY   |READY READY           |OLDER_RELEASE|-         |99|request|WAIT
          ALL     |EMPTY   |READY READY           |OTHER_BACKUP |-         |99|request|WAIT
          ALL     |EMPTY   |READY READY           |UNREACHABLE  |-         |10|-      |BOOTSTRAP
          ALL     |EMPTY   |READY READY           |pending      |-         |29|-      |WAIT
          ALL     |EMPTY   |READY READY           |pending      |-         |30|-      |BOOTSTRAP
          ALL     |EMPTY   |READY READY           |pending      |-         |2 |request|BOOTSTRAP
          ALL     |EMPTY   |OLDER_RELEASE         |IN_CLUSTER   |-         |0 |-      |JOIN
          ALL     |EMPTY   |OLDER_RELEASE         |-            |-         |0 |-      |WAIT
          ALL     |PENDING |PREPARING READY       |-            |-         |9 |-      |WAIT
          ALL     |PENDING |PREPARING UNKNOWN     |-            |-         |99|-      |WAIT
          ALL     |PENDING |PREPARING OTHER_BACKUP|-            |-         |10|-      |READ_BACKUP
          ALL     |STAGED  |READY PREPARING       |-            |-         |99|-      |WAIT
          ALL     |STAGED  |READY OTHER_BACKUP    |-            |-         |99|-      |WAIT
          ALL     |STAGED  |READY READY           |-            |-         |10|-      |BOOTSTRAP
          ALL     |STAGED  |READY READY           |-            |IN_CLUSTER|10|-      |JOIN
          ALL     |RESTORED|READY READY           |UNKNOWN      |-         |10|-      |BOOTSTRAP
          ALL     |EMPTY   |READY UNKNOWN         |-            |-         |99|request|WAIT
          ALL     |EMPTY   |UNREACHABLE           |-            |READY     |99|request|WAIT
          ALL     |PENDING |PREPARING UNREACHABLE |-            |-         |99|request|WAIT
          ALL     |STAGED  |READY UNREACHABLE     |-            |-         |99|request|WAIT
          ALL     |STAGED  |READY NOT_RESTORED    |-            |-         |99|request|WAIT
          ALL     |RESTORED|READY UNREACHABLE     |-            |-         |2 |request|WAIT
          ALL     |RESTORED|READY UNREACHABLE     |-            |-         |10|-      |BOOTSTRAP
          ALL     |RESTORED|READY NOT_RESTORED    |-            |-         |10|-      |BOOTSTRAP
          ALL     |RESTORED|READY OTHER_BACKUP    |-            |-         |99|-      |WAIT
          ALL     |RESTORED|READY UNKNOWN         |-            |-         |99|-      |WAIT
          ALL     |RESTORED|UNREACHABLE           |-            |READY     |99|request|WAIT
          ALONE   |EMPTY   |-                     |-            |-         |9 |request|WAIT
          ALONE   |EMPTY   |-                     |-            |READY     |10|-      |BOOTSTRAP
          ALONE   |EMPTY   |-                     |-            |IN_CLUSTER|10|-      |JOIN
          ALONE   |PENDING |-                     |-            |-         |10|-      |READ_BACKUP
          NEVER   |EMPTY   |READY READY           |-            |-         |99|request|WAIT
          NEVER   |EMPTY   |READY IN_CLUSTER      |-            |-         |0 |-      |JOIN
          JOIN    |PENDING |-                     |-            |READY     |99|request|WAIT
          JOIN    |EMPTY   |-                     |-            |IN_CLUSTER|0 |-      |JOIN
          """)
  void decide(ArgumentsAccessor row) {
    boolean isPending = row.getString(3).equals("pending");
    Observation observation =
        new Observation(
            row.get(0, Rule.class),
            row.get(1, Seed.class),
            new Peers(
                peers("founder", row.getString(2)),
                peers("caller", row.getString(4)),
                peers("address", isPending ? "-" : row.getString(3)),
                isPending),
            Duration.ofSeconds(row.getInteger(5)),
            LISTENING,
            row.getString(6).equals("request"),
            Optional.empty());

    assertThat(BootstrapPolicy.decide(observation).action()).isEqualTo(row.get(7, Action.class));
  }

  @ParameterizedTest
  @CsvSource({
    "UNREACHABLE UNREACHABLE, 10",
    "READY PREPARING, 10",
    "READY WAITING, 10",
    "READY READY, 1"
  })
  void restoredMember_whileItWaits_doesNotReportLostData(String others, int seconds) {
    Peers peers = new Peers(peers("founder", others), Map.of(), Map.of(), false);
    Observation observation =
        new Observation(
            Rule.ALL,
            Seed.RESTORED,
            peers,
            Duration.ofSeconds(seconds),
            LISTENING,
            false,
            Optional.empty());

    assertThat(BootstrapPolicy.decide(observation).reason())
        .startsWith("this member was restored from a backup")
        .doesNotContain("empty director");
  }

  @ParameterizedTest
  @CsvSource({"OTHER_BACKUP OTHER_BACKUP, false", "READY READY, true"})
  void emptyMember_discoversRestoredInstances_holdsBackOnlyAnEmptyCluster(
      String founders, boolean isPreparing) {
    Peers peers =
        new Peers(
            peers("founder", founders),
            Map.of(),
            peers("address", "OTHER_BACKUP OTHER_BACKUP"),
            false);
    Observation observation =
        new Observation(Rule.ALL, Seed.EMPTY, peers, LISTENING, LISTENING, false, Optional.empty());

    assertThat(BootstrapPolicy.isPreparing(observation)).isEqualTo(isPreparing);
    assertThat(BootstrapPolicy.decide(observation).action()).isEqualTo(Action.WAIT);
  }

  @ParameterizedTest
  @CsvSource({
    "ALL, EMPTY, UNREACHABLE, true",
    "ALL, PENDING, UNKNOWN, true",
    "ALL, EMPTY, UNCOMMITTED, false",
    "ALL, STAGED, UNREACHABLE, false",
    "NEVER, EMPTY, UNREACHABLE, false"
  })
  void missingMember_isNamed_andMayBeLeftOutOnlyWithoutSignsOfACluster(
      Rule rule, Seed seed, BootstrapReport missing, boolean mayBeLeftOut) {
    Peers peers = new Peers(peers("founder", "READY " + missing), Map.of(), Map.of(), false);

    String reason =
        BootstrapPolicy.decide(
                new Observation(rule, seed, peers, LISTENING, LISTENING, true, Optional.empty()))
            .reason();

    assertThat(reason).contains("waiting for [founder1]", "start them");
    assertThat(reason.contains("remove them from the initial members")).isEqualTo(mayBeLeftOut);
  }
}
