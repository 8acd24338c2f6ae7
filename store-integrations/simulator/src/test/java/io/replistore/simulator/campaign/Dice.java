package io.replistore.simulator.campaign;

import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/** The random choices of a seed. */
public record Dice(Simulation simulation) {
  public int below(int bound) {
    return simulation.random().nextInt(bound);
  }

  public boolean oneIn(int chances) {
    return below(chances) == 0;
  }

  public <T> T pick(List<T> choices) {
    return choices.get(below(choices.size()));
  }

  /** A choice that is listed several times is more likely. */
  public int oneOf(int... choices) {
    return choices[below(choices.length)];
  }

  /** {@code extreme} in one of three cases. */
  public <T> T either(T usual, T extreme) {
    return oneIn(3) ? extreme : usual;
  }

  public <T> List<T> some(Collection<T> choices, int count) {
    List<T> shuffled = new ArrayList<>(choices);
    Collections.shuffle(shuffled, simulation.random());
    return shuffled.subList(0, Math.min(count, shuffled.size()));
  }

  public void sleepUpTo(int millis) {
    simulation.sleep(Duration.ofNanos(simulation.random().nextLong(millis * 1_000_000L)));
  }
}
