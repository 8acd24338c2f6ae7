package io.replistore.raft.internal.common.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

@Simulated(seeds = 1)
@NeedsProcesses
class CloseDeadlineTest {
  private static final Duration STEP = Duration.ofMinutes(1);

  private static List<String> closeWith(CloseDeadline deadline) {
    Simulation simulation = Simulation.current();
    List<String> done = new CopyOnWriteArrayList<>();
    deadline.begin();
    deadline.runLimited(() -> {
      simulation.sleep(STEP);
      done.add("flush");
    });
    deadline.runInOrder(() -> done.add("free"));
    return done;
  }

  @Test
  void slowStepMakesProgress_isWaitedFor() {
    Simulation simulation = Simulation.current();
    CloseDeadline deadline = new CloseDeadline("", () -> simulation.elapsed().toSeconds() / 5);

    assertThat(closeWith(deadline)).containsExactly("flush", "free");
    assertThat(deadline.end()).isTrue();
  }

  @Test
  void stepHangs_laterStepsFollowItInTheBackground() {
    CloseDeadline deadline = new CloseDeadline("", () -> 1);

    List<String> done = closeWith(deadline);
    assertThat(deadline.end()).isFalse();
    assertThat(done).isEmpty();
    Simulation.current().sleep(STEP);
    assertThat(done).containsExactly("flush", "free");
  }
}
