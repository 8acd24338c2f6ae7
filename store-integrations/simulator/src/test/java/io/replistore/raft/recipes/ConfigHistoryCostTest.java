package io.replistore.raft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.TimingListener;
import io.replistore.api.cluster.TimingListener.Operation;
import io.replistore.api.config.ConfigView;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One view records a change, however many observe it. */
@NeedsProcesses
@Simulated(seeds = 1)
class ConfigHistoryCostTest {
  private static final int CHANGES = 10;

  private int writes;

  @ParameterizedTest
  @CsvSource({"1, false", "100, false", "1, true", "100, true"})
  void change_costsTwoWrites(int views, boolean isDirect) {
    assertThat(writesOfChanges(views, isDirect, true)).isEqualTo(2 * CHANGES);
  }

  @Test
  void directPut_withoutAViewOnTheLeader_rarelyCostsMore() {
    assertThat(writesOfChanges(100, true, false)).isBetween(2 * CHANGES, 2 * CHANGES + 4);
  }

  private int writesOfChanges(int count, boolean isDirect, boolean hasLeaderViews) {
    Simulation simulation = Simulation.current();
    SimulatedCluster cluster = simulation.cluster(o -> o.size(3));
    cluster.awaitHealthy();
    List<SimulatedMember> hosts = new ArrayList<>(cluster.members());
    hosts.remove(cluster.leader());
    if (hasLeaderViews) {
      hosts.add(cluster.leader());
    }
    List<ConfigView<Integer>> views =
        IntStream.range(0, count)
            .mapToObj(i -> hosts.get(i % hosts.size()))
            .map(host ->
                host.call(() ->
                    host.store().coordination().config("/c/", values -> values.integer("n", 0))))
            .toList();
    simulation.sleep(Duration.ofSeconds(4));
    hosts.forEach(this::countWrites);

    SimulatedMember author = hosts.get(0);
    for (int i = 1; i <= CHANGES; i++) {
      String value = "" + i;
      author.call(() ->
          isDirect
              ? author.store().kv().put("/c/n", value)
              : views.get(0).change(edit -> edit.put("n", value)));
      simulation.sleep(Duration.ofSeconds(4));
    }
    int counted = writes;
    assertThat(author.call(() -> author.store().coordination().admin().history("/c/")))
        .hasSize(CHANGES + 1);
    return counted;
  }

  private void countWrites(SimulatedMember member) {
    var _ =
        member
            .store()
            .monitoring()
            .addTimingListener(
                new TimingListener() {
                  @Override
                  public void onRequest(Operation operation, Throwable failure, long nanos) {
                    writes += operation == Operation.TXN || operation == Operation.PUT ? 1 : 0;
                  }
                });
  }
}
