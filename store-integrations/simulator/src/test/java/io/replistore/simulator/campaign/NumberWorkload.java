package io.replistore.simulator.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Sequence;
import io.replistore.api.coordination.SequenceBlock;
import io.replistore.api.coordination.SharedCounter;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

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
    SharedCounter counter = store.coordination().counter("count");
    repeat(1_500, () -> increment(counter));
  }

  private void issue(long id) {
    check(ids.add(id), "the sequence issued " + id + " twice");
  }

  private void increment(SharedCounter counter) {
    long before = counts.last();
    unknown++;
    Outcome outcome =
        attempt(
            () -> {
              long count = counter.incrementAndGet().value();
              check(count > before, "the counter returned " + count + " after " + before);
              check(counts.add(count), "the counter returned " + count + " twice");
            });
    unknown -= outcome == Outcome.UNKNOWN ? 0 : 1;
    acknowledged += outcome == Outcome.APPLIED ? 1 : 0;
  }

  @Override
  void verify(SimulatedCluster cluster) {
    int issued = ids.size();
    int counted = acknowledged;
    eventually("both make progress", () -> ids.size() > issued && acknowledged > counted);
    stop();
    assertThat(cluster.leader().store().coordination().counter("count").get().value())
        .isBetween((long) acknowledged, (long) acknowledged + unknown);
  }
}
