package io.replistore.simulator.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.simulator.device.Tally;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ShrinkerTest {
  private static final Throwable BUG = new AssertionError("the bug");
  private static final Throwable OTHER = new AssertionError("another failure");

  private int runs;

  private Optional<String> shrink(int faults, Function<Set<Integer>, @Nullable Throwable> test) {
    Function<FaultSelection, Outcome> runner =
        selection -> {
          runs++;
          SortedMap<Integer, String> injected = new TreeMap<>();
          IntStream.rangeClosed(1, faults)
              .filter(selection.predicate())
              .forEach(number -> injected.put(number, "KILL"));
          Throwable failure = test.apply(injected.keySet());
          return new Outcome(1, 0, 0, 0, 0, failure, List.of(), injected, new Tally(), "", false);
        };
    Outcome failed = runner.apply(FaultSelection.ALL);
    runs = 0;
    return Shrinker.shrink(failed, runner).map(shrunk -> shrunk.selection().text());
  }

  @Test
  void shrink_twoFaultsAreNeeded_keepsThose() {
    assertThat(shrink(16, faults -> faults.containsAll(Set.of(3, 14)) ? BUG : null))
        .contains("3,14");
  }

  @Test
  void shrink_noFaultIsNeeded_takesOneRun() {
    assertThat(shrink(16, faults -> BUG)).contains("none");
    assertThat(runs).isEqualTo(1);
  }

  @Test
  void shrink_fewerFaultsFailElsewhere_keepsTheOriginalFailure() {
    assertThat(shrink(8, faults -> faults.contains(5) ? BUG : OTHER)).contains("5");
  }

  @Test
  void shrink_allFaultsAreNeeded_givesUpWithinItsBudget() {
    assertThat(shrink(100, faults -> faults.size() == 100 ? BUG : null)).isEmpty();
    assertThat(runs).isEqualTo(Shrinker.RUNS_MAX);
  }
}
