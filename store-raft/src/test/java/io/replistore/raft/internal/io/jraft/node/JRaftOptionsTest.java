package io.replistore.raft.internal.io.jraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.io.jraft.RaftStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.Iterator;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.StateMachineAdapter;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.NodeOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The options that differ from jraft's defaults. */
class JRaftOptionsTest {
  private static final int LARGEST_REQUEST = 8 << 20;

  /** jraft deposes a leader when no majority has responded within its leader lease timeout. */
  @Test
  void leaderLeaseTimeout_electionTimeoutHasGrown_isTwoOfThem() {
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("orders")
            .self("a", "127.0.0.1:7400")
            .peers("a=127.0.0.1:7400")
            .dataDirectory(Path.of("unused"))
            .build();
    NodeOptions options =
        JRaftOptions.of(
            config,
            Members.of(config),
            new RaftStorage.RaftPaths("log", "meta", "snapshots"),
            new StateMachineAdapter() {
              @Override
              public void onApply(Iterator entries) {}
            },
            List.of(ForkJoinPool.commonPool()));

    options.setElectionTimeoutMs(1_600);

    assertThat(options.getLeaderLeaseTimeoutMs()).isEqualTo(3_200);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void inFlightMessages_ofLargeRequests_takeNoMoreThanTheLogItself(int others) {
    int messages = JRaftOptions.inFlightMessages(64L << 20, LARGEST_REQUEST, others);

    assertThat(messages).isGreaterThan(1);
    assertThat((long) messages * others * LARGEST_REQUEST).isLessThanOrEqualTo(64L << 20);
  }
}
