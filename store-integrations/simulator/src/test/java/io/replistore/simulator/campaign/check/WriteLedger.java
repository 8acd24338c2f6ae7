package io.replistore.simulator.campaign.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.StoreException;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.Dice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * A light load on each member for the whole seed, and a record of its acknowledged writes and of
 * each term's leader. The record is outside the processes, so it survives them.
 *
 * <p>No response may have an older revision than a write that was acknowledged before its request,
 * even across a recovery. That finds stale reads, and two clusters that serve side by side.
 */
public final class WriteLedger {
  public static final String PREFIX = "/ledger/";
  private static final int BURST = 12;

  /** More than the writes of a seed, and less than a recovery adds to the revision. */
  private static final long RECOVERY_JUMP_MIN = 50_000;

  private final Simulation simulation;
  private final Dice dice;

  /** Under a sparse load, a request that is sent again often has nothing new in it. */
  private final int pauseMillisMax;

  private final SortedMap<Integer, Revision> acknowledged = new TreeMap<>();
  private final Map<Long, MemberId> leaders = new HashMap<>();
  private final List<Loss> losses = new ArrayList<>();
  private Revision newest = Revision.ZERO;
  private int attempts;
  private int histories;
  private boolean isIdle;

  public WriteLedger(Simulation simulation) {
    this.simulation = simulation;
    dice = new Dice(simulation);
    pauseMillisMax = dice.oneOf(2_000, 6_000, 6_000);
  }

  /** As {@link #load}, and records the leaders that this member sees. */
  public void run(ReplicatedStore store) {
    var _ =
        store
            .cluster()
            .addListener((leader, term) -> leader.ifPresent(id -> onLeader(id, term.value())));
    load(store);
  }

  /** Runs in the process of a member or a client until {@link #stop}. */
  public void load(ReplicatedStore store) {
    while (!isIdle) {
      try {
        switch (dice.below(16)) {
          case 0 -> burst(store);
          case 1, 2, 3, 4, 5 -> read(store);
          default -> write(store);
        }
      } catch (StoreException e) {
        // Not acknowledged, so it may or may not take effect.
      }
      dice.sleepUpTo(pauseMillisMax);
    }
  }

  public void stop() {
    simulation.note("the load ends");
    isIdle = true;
  }

  boolean isStopped() {
    return isIdle;
  }

  /** The newest revision of an acknowledged write. */
  Revision newest() {
    return newest;
  }

  /**
   * The number and revision of the first acknowledged write that no recovery may lose. Its key is
   * never deleted.
   */
  Optional<Map.Entry<Integer, Revision>> first() {
    return acknowledged.entrySet().stream()
        .filter(write -> losses.stream().noneMatch(loss -> loss.includes(write.getValue())))
        .findFirst()
        .map(Map.Entry::copyOf);
  }

  /** Changes with {@link #beginNewHistory}. */
  int history() {
    return histories;
  }

  /**
   * Returns the revisions of the writes that begin from now on, as far as they are acknowledged at
   * the time of the call.
   */
  Supplier<List<Revision>> laterWrites() {
    int first = attempts;
    return () -> List.copyOf(acknowledged.tailMap(first).values());
  }

  /** Terms and revisions begin again after a rollback or a new bootstrap. All members are down. */
  public void beginNewHistory() {
    histories++;
    leaders.clear();
    losses.clear();
    acknowledged.clear();
    newest = Revision.ZERO;
  }

  private void onLeader(MemberId leader, long term) {
    MemberId first = leaders.computeIfAbsent(term, absent -> leader);
    if (!first.equals(leader)) {
      simulation.fail("term " + term + " has two leaders: " + first + " and " + leader);
    }
  }

  /** Fills pipelines, and leaves a partitioned leader with a long tail that is never committed. */
  private static void burst(ReplicatedStore store) {
    for (int i = 0; i < BURST; i++) {
      var _ = store.async().kv().delete("/never-written");
    }
  }

  public Revision write(ReplicatedStore store) {
    int number = attempts++;
    int history = histories;
    Revision before = newest;
    Revision revision = store.kv().put(PREFIX + number, valueOf(number)).revision();
    if (history != histories) {
      return revision; // A client has outlived the cluster.
    }
    requireAtLeast(store, revision, before.next());
    acknowledged.put(number, revision);
    newest = Collections.max(List.of(newest, revision));
    return revision;
  }

  public void read(ReplicatedStore store) {
    Revision before = newest;
    int history = histories;
    Revision revision = store.kv().get("?").revision();
    requireAtLeast(store, revision, history == histories ? before : Revision.ZERO);
  }

  public void writeAndRead(ReplicatedStore store) {
    write(store);
    read(store);
  }

  private void requireAtLeast(ReplicatedStore store, Revision revision, Revision min) {
    if (revision.isBefore(min)) {
      simulation.fail(
          store.cluster().self()
              + " responds with revision "
              + revision
              + " instead of at least "
              + min
              + ": a stale read, a lost write or a second cluster");
    }
  }

  /** Some values are too large to be stored in the index. */
  private static String valueOf(int number) {
    return (number + " ").repeat(number % 16 == 0 ? 400 : 1);
  }

  /** The revision of each write in the store, by number. Asserts that each was applied once. */
  private static Map<Integer, Revision> stored(ReplicatedStore store) {
    Map<Integer, Revision> stored = new TreeMap<>();
    for (KeyValue entry : store.kv().range(KeyRange.prefix(PREFIX)).keyValues()) {
      int number = Integer.parseInt(entry.keyUtf8().substring(PREFIX.length()));
      assertThat(entry.valueUtf8()).isEqualTo(valueOf(number));
      assertThat(entry.version()).as("the version of write %d", number).isEqualTo(1);
      stored.put(number, entry.modRevision());
    }
    return stored;
  }

  /** Writes once more, and asserts that every acknowledged write is stored at its revision. */
  public void verify(ReplicatedStore store) {
    write(store);
    Map<Integer, Revision> lost = new TreeMap<>(acknowledged);
    lost.entrySet().removeAll(stored(store).entrySet());
    assertThat(lost).as("acknowledged writes that %s lacks", store.cluster().self()).isEmpty();
  }

  /** A disaster has destroyed data, but a copy up to {@code safe} is left. */
  public Loss beginLoss(Revision safe) {
    losses.add(new Loss(safe, Revision.of(newest.value() + RECOVERY_JUMP_MIN)));
    return losses.getLast();
  }

  /** The writes that a recovery may lose. */
  public final class Loss {
    private final Revision safe;
    private final Revision endOfOldCluster;

    private Loss(Revision safe, Revision endOfOldCluster) {
      this.safe = safe;
      this.endOfOldCluster = endOfOldCluster;
    }

    /** Asserts that the recovered cluster has all writes up to the safe one, and all of its own. */
    public void verify(ReplicatedStore store) {
      acknowledged.values().removeIf(this::includes);
      WriteLedger.this.verify(store);
    }

    private boolean includes(Revision revision) {
      return revision.isAfter(safe) && revision.isBefore(endOfOldCluster);
    }
  }
}
