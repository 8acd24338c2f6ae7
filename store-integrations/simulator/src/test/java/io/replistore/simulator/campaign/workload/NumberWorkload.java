package io.replistore.simulator.campaign.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.CounterValue;
import io.replistore.api.coordination.Sequence;
import io.replistore.api.coordination.SequenceBlock;
import io.replistore.api.coordination.SharedCounter;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A sequence never repeats a number, and a counter applies each update at most once. */
final class NumberWorkload extends RecipeWorkload {
  private final Set<Long> ids = new HashSet<>();
  private final TreeSet<Long> counts = new TreeSet<>(Set.of(0L));
  private int acknowledged;
  private int unknown;

  NumberWorkload(Simulation simulation) {
    super(simulation);
  }

  @Override
  public boolean hasCriticalSteps() {
    return true;
  }

  @Override
  void start(ReplicatedStore store) {
    Sequence sequence = store.coordination().sequence("ids", o -> o.blockSize(3));
    repeat(1_500, () -> issue(sequence.next()));
    repeat(
        3_000,
        () -> {
          SequenceBlock block = sequence.reserve(2);
          LongStream.rangeClosed(block.first(), block.last()).forEach(this::issue);
          issue(sequence.next());
        });
    repeat(1_500, () -> increment(() -> counter(store).incrementAndGet()));
    repeat(3_000, () -> incrementTogether(store));
  }

  private static SharedCounter counter(ReplicatedStore store) {
    return store.coordination().counter("count");
  }

  /** Additions that are combined into one write. */
  private void incrementTogether(ReplicatedStore store) {
    criticalStep(store);
    long before = counts.last();
    int count = 2 + random.nextInt(4);
    unknown += count;
    Stream.generate(() -> counter(store).incrementAndGetAsync())
        .limit(count)
        .toList()
        .forEach(result -> record(before, () -> await(result)));
  }

  private void issue(long id) {
    check(ids.add(id), "the sequence issued " + id + " twice");
  }

  private void increment(Supplier<CounterValue> call) {
    unknown++;
    record(counts.last(), call);
  }

  private void record(long before, Supplier<CounterValue> result) {
    Outcome outcome =
        attempt(() -> {
          long count = result.get().value();
          check(count > before, "the counter returned " + count + " after " + before);
          check(counts.add(count), "the counter returned " + count + " twice");
        });
    unknown -= outcome == Outcome.UNKNOWN ? 0 : 1;
    acknowledged += outcome == Outcome.APPLIED ? 1 : 0;
  }

  @Override
  public void verify(SimulatedCluster cluster) {
    int issued = ids.size();
    int counted = acknowledged;
    eventually("both make progress", () -> ids.size() > issued && acknowledged > counted);
    stop();
    assertThat(admitted(storeOf(cluster.leader()).coordination().counter("count")::get).value())
        .isBetween((long) acknowledged, (long) acknowledged + unknown);
  }
}
