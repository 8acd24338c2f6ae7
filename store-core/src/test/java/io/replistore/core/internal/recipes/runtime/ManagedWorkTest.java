package io.replistore.core.internal.recipes.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.Subscription;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ManagedWorkTest {
  private final List<ManagedWork> adopted = new ArrayList<>();
  private int starts;
  private int closes;

  private Subscription start(Subscription onClose) {
    ManagedWork.offerTo(adopted::add);
    Subscription work =
        ManagedWork.start(() -> {
          starts++;
          return onClose;
        });
    ManagedWork.offerTo(null);
    adopted.get(0).resume();
    return work;
  }

  @Test
  void resume_duringAPause_startsTheWorkAgain() {
    try (Subscription work = start(() -> adopted.get(0).resume())) {
      adopted.get(0).pause();
    }

    assertThat(starts).isEqualTo(2);
  }

  @Test
  void pause_afterACloseThatMayNotHaveWaited_waitsForTheWork() {
    start(() -> closes++).close();

    adopted.get(0).pause();

    assertThat(closes).isEqualTo(2);
  }
}
