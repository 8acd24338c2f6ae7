package io.replistore.simulator.campaign.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.coordination.LeaderHandler;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.Participation;
import io.replistore.core.internal.common.threads.ElasticPool;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.campaign.ClusterOperator;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The {@link RecipeIncident}s of leader workers and participants. */
final class HolderIncidents {
  private final ClusterOperator operator;
  private final SimulatedMember member;
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  HolderIncidents(ClusterOperator operator) {
    this.operator = operator;
    member = operator.dice.pick(operator.cluster.members());
  }

  /** A deposed worker that ignores its interrupt shows in health, and campaigns once it returns. */
  void hangLeader() {
    operator.redeploy(config -> {});
    KeyRange candidates = RecipeKind.ELECTION.keys("hung").all();
    List<Leadership> terms = new ArrayList<>();
    LeaderHandler handler =
        leadership -> {
          terms.add(leadership);
          released.join();
        };
    LeaderWorker worker =
        member.call(() -> member.store().coordination().election("hung").worker(handler));
    operator.until(member, store -> !terms.isEmpty());
    operator.on(member, store -> store.kv().delete(candidates));
    operator.releaseOnceBlocked(
        member,
        "its handler ignores its interrupt",
        () -> {
          operator.on(
              member, store -> assertThat(store.kv().range(candidates).keyValues()).isEmpty());
          assertThat(terms).hasSize(1);
          released.complete(null);
        });
    operator.until(member, store -> terms.size() > 1);
    operator.on(member, store -> worker.close());
  }

  /** A listener blocks all its threads. Health shows that, and no assignment is lost. */
  void stallListener() {
    operator.redeploy(config -> {});
    int count = ElasticPool.BLOCKED_MAX + 1;
    List<Integer> assigned = new ArrayList<>();
    Participation participation =
        join(
            "stalled",
            count,
            partition -> {
              released.join();
              assigned.add(partition.number());
            });
    operator.releaseOnceBlocked(member, "calls do not return", () -> released.complete(null));
    operator.until(member, store -> assigned.size() >= count);
    assertThat(assigned).doesNotHaveDuplicates();
    operator.on(member, store -> participation.close());
  }

  /** A participant whose view exceeds the memory budget frees its partitions, and later rejoins. */
  void overflowView() {
    operator.redeploy(config -> config.memoryBytes(128L << 20));
    RecipeKeys group = RecipeKind.PARTITIONS.keys("oversized");
    RecipeKeys foreign = group.inner("foreign");
    Participation participation = join("oversized", 2, partition -> {});
    operator.until(member, store -> participation.partitions().size() == 2);
    Bytes value = Bytes.of(new byte[1 << 20]);
    for (int i = 0; !member.call(participation::partitions).isEmpty(); i++) {
      assertThat(i).as("the MiB in a view").isLessThan(128);
      Bytes key = foreign.key("" + i);
      operator.on(member, store -> store.kv().put(key, value));
      operator.dice.sleepUpTo(100);
    }
    operator.until(
        member, store -> store.kv().range(group.inner("owners").all()).keyValues().isEmpty());
    operator.on(member, store -> store.kv().delete(foreign.all()));
    operator.until(member, store -> participation.partitions().size() == 2);
    operator.on(member, store -> participation.close());
  }

  private Participation join(String group, int count, Extremes.AssignmentListener listener) {
    return member.call(
        () -> member.store().coordination().partitions(group, count).join("", listener));
  }
}
