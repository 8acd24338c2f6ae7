package io.replistore.simulator.campaign.workload;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.coordination.PartitionOptions;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.api.lease.LeaseId;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.Dice;
import io.replistore.simulator.campaign.check.Holders;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Under faults, each partition has one owner at a time, and its listener calls alternate.
 * Afterwards the group is balanced, a join and a leave move the minimum, and a broken worker keeps
 * no partitions from the others.
 */
final class PartitionWorkload extends RecipeWorkload {
  private static final String NAME = "work";

  private final int count;
  private final List<Holders> partitions = new ArrayList<>();
  private final Map<ReplicatedStore, Worker> workers = new IdentityHashMap<>();

  private int assignments;
  private int completedHandOvers;

  /** A participant that has published a limit gets no remainder, so others may move one more. */
  private boolean hasSeenLimit;

  /** Not in every seed, because a new participation hides that the old one was stuck. */
  private final boolean withdraws = oneIn(2);

  /** Each member's name, one that all share by mistake, or none. */
  private final boolean hasIdentities = !oneIn(3);

  private final boolean sharesIdentity = hasIdentities && oneIn(3);

  PartitionWorkload(Simulation simulation) {
    super(simulation);
    count = new Dice(simulation).oneOf(1, 2, 7, 7, 12, 40);
    for (int i = 0; i < count; i++) {
      partitions.add(newHolders("partition " + i, 1));
    }
  }

  private final class Worker implements PartitionListener {
    final ReplicatedStore store;
    final Map<Integer, Holders.Holder> held = new TreeMap<>();
    boolean isBroken;
    int failures;
    @Nullable SessionRecipes session;
    @Nullable Participation participation;

    Worker(ReplicatedStore store) {
      this.store = store;
    }

    @Override
    public void onAssigned(HeldPartition partition) {
      defect.accept(store);
      if (isBroken || (!areFaultsOver && oneIn(40))) {
        failures++;
        throw new IllegalStateException("the work cannot start");
      }
      Holders.Holder holder = partitions.get(partition.number()).add(partition, 1);
      check(held.put(partition.number(), holder) == null, "onAssigned was called twice in a row");
      assignments++;
      holder.observe();
    }

    @Override
    public CompletionStage<?> onRevoked(HeldPartition partition) {
      Holders.Holder holder = end(partition);
      defect.accept(store);
      criticalStep(store);
      if (!areFaultsOver && oneIn(20)) {
        return new CompletableFuture<>();
      }
      if (areFaultsOver) {
        pause(100);
        completedHandOvers += holder.observe() ? 1 : 0;
      } else if (oneIn(4)) {
        pause(500);
        holder.observe();
        attempt(() -> holder.write(store));
      }
      holder.observe();
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onLost(HeldPartition partition, LossReason reason) {
      check(!end(partition).observe(), "onLost was called for a partition that is held");
    }

    private Holders.Holder end(HeldPartition partition) {
      check(held.containsKey(partition.number()), "a partition has ended that was not assigned");
      return held.remove(partition.number());
    }

    void act(SessionRecipes current) {
      if (participation == null
          || !current.equals(session)
          || (withdraws && !areFaultsOver && oneIn(15))) {
        Participation last = participation;
        participation = null;
        if (last != null) {
          last.close();
          eventually("the listener has returned", held::isEmpty);
        }
        participation = own(store, join(current));
        session = current;
      }
      if (!held.isEmpty()) {
        Holders.Holder holder = List.copyOf(held.values()).get(random.nextInt(held.size()));
        criticalStep(store);
        work();
        holder.observe();
        holder.write(store);
      }
    }

    Participation join(SessionRecipes recipes) {
      return recipes
          .partitions(NAME, count)
          .join(store.cluster().self().name(), this, o -> identify(o.handOverTimeout(TTL)));
    }

    /** The extra worker of the verification must not replace another one. */
    private PartitionOptions identify(PartitionOptions options) {
      return hasIdentities && workers.containsValue(this)
          ? options.identity(sharesIdentity ? "shared" : store.cluster().self().name())
          : options;
    }

    int share() {
      return participation == null ? -1 : held.size();
    }
  }

  @Override
  public boolean hasCriticalSteps() {
    return true;
  }

  @Override
  void start(ReplicatedStore store) {
    Worker worker = new Worker(store);
    workers.put(store, worker);
    Supplier<SessionRecipes> sessions = sessions(store);
    repeat(1_000, () -> worker.act(sessions.get()));
  }

  @Override
  public void verify(SimulatedCluster cluster) {
    List<Worker> all =
        new ArrayList<>(instances().stream().map(member -> ownOf(member, workers)).toList());
    List<LeaseId> sessions = awaitBalance(all);

    SimulatedProcess member = cluster.leader();
    Worker extra = new Worker(storeOf(member));
    int before = assignments;
    completedHandOvers = 0;
    extra.participation = member.call(() -> extra.join(extra.store.coordination()));
    all.add(extra);
    List<LeaseId> grown = awaitBalance(all);
    // A full store or an overload can still cost a session, which moves more.
    check(
        !grown.containsAll(sessions) || isMinimal(assignments - before, count / all.size()),
        "a join has moved "
            + (assignments - before)
            + " of "
            + count
            + " partitions among "
            + all.size());

    int share = extra.share();
    check(
        !grown.containsAll(sessions) || completedHandOvers >= share,
        "a partition has moved before its owner finished the hand-over");
    before = assignments;
    all.remove(extra);
    member.call(() -> {
      extra.participation.close();
      return null;
    });
    check(
        !grown.containsAll(awaitBalance(all)) || isMinimal(assignments - before, share),
        "the leave of an owner of "
            + share
            + " has moved "
            + (assignments - before)
            + " partitions");
    verifyBrokenWorker(member, all);
    stop();
  }

  private boolean isMinimal(int moved, int share) {
    return moved == share || (hasSeenLimit && moved == share + 1);
  }

  /** The others take its share, and it gets that back when it has recovered. */
  private void verifyBrokenWorker(SimulatedProcess member, List<Worker> all) {
    Worker broken = new Worker(storeOf(member));
    broken.isBroken = true;
    broken.participation = member.call(() -> broken.join(broken.store.coordination()));
    eventually("the broken worker has failed", () -> broken.failures > 0 || count <= all.size());
    eventually(
        "the others own all partitions", () -> all.stream().mapToInt(Worker::share).sum() == count);
    broken.isBroken = false;
    awaitBalance(Stream.concat(all.stream(), Stream.of(broken)).toList());
    member.call(() -> {
      broken.participation.close();
      return null;
    });
  }

  /** In a member's value, a header of four bytes precedes the limit, which is 0xffff for none. */
  private static boolean hasLimit(KeyValue member) {
    return ByteBuffer.wrap(member.value().toByteArray()).getShort(4) != -1;
  }

  /** Returns the sessions of the members. */
  private List<LeaseId> awaitBalance(List<Worker> all) {
    KeyRange members = KeyRange.prefix("/coordination/partitions/" + NAME + "/members/");
    List<LeaseId> sessions = new ArrayList<>();
    eventually(
        "the partitions are balanced",
        () -> {
          sessions.clear();
          attempt(() ->
              all.get(0)
                  .store
                  .kv()
                  .range(members)
                  .keyValues()
                  .forEach(key -> {
                    sessions.add(key.lease());
                    hasSeenLimit |= hasLimit(key);
                  }));
          IntSummaryStatistics shares = all.stream().mapToInt(Worker::share).summaryStatistics();
          return sessions.size() == all.size()
              && shares.getSum() == count
              && shares.getMin() >= Math.max(0, shares.getMax() - 1);
        });
    return sessions;
  }
}
