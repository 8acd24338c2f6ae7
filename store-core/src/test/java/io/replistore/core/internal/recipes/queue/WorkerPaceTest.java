package io.replistore.core.internal.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Revision;
import io.replistore.api.coordination.WorkerOptions;
import io.replistore.core.internal.recipes.queue.WorkerPace.Failure;
import io.replistore.core.time.ManualTicker;
import java.net.ConnectException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a worker whose calls fail slowly stops probing. */
class WorkerPaceTest {
  private static final Duration CALL = Duration.ofSeconds(5);

  private final ManualTicker clock = new ManualTicker();
  private final WorkerPace pace = new WorkerPace(clock, WorkerOptions.DEFAULT, 2);
  private int items;

  @BeforeEach
  void failUntilTheWorkerProbes() {
    while (!pace.isProbing()) {
      failNewItem();
    }
  }

  @Test
  void probe_otherThreadsTookTheNewItems_workerKeepsProbing() {
    long began = clock.nanos();
    failNewItem();

    pace.onProbeFoundNothing(began);

    assertThat(pace.isProbing()).isTrue();
  }

  @Test
  void probe_queueWasEmpty_workerTakesItsShareAgain() {
    clock.advance(CALL);
    long began = clock.nanos();
    clock.advance(Duration.ofMinutes(1));

    pace.onProbeFoundNothing(began);

    assertThat(pace.isProbing()).isFalse();
  }

  private void failNewItem() {
    Revision added = Revision.of(++items);
    Item item = new Item("item-" + items, added, added, Deliveries.NONE, ItemOrder.ALWAYS_DUE, 0);
    pace.onAssigned(item);
    clock.advance(CALL);
    pace.onFailure(item, Failure.UNKNOWN, new ConnectException("refused"), CALL.toNanos(), false);
  }
}
