package io.replistore.core.internal.recipes.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class InterruptibleCallTest {
  private final ManualTicker clock = new ManualTicker();
  private final List<String> abandoned = new CopyOnWriteArrayList<>();

  private InterruptibleCall evicted(Duration grace) {
    InterruptibleCall call = new InterruptibleCall(clock::schedule, grace, abandoned::add);
    call.begin();
    call.evict("lost");
    Thread.interrupted();
    return call;
  }

  @Test
  void evictedCall_manualClockPassesTheGraceAtOnce_stillHasTimeToReturn() throws Exception {
    InterruptibleCall call = evicted(Duration.ofSeconds(10));
    Thread test = Thread.ofPlatform().start(() -> clock.advance(Duration.ofMinutes(1)));
    await()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> test.getState() != Thread.State.RUNNABLE);

    assertThat(call.end().wasAbandoned()).isFalse();

    test.join();
    assertThat(abandoned).isEmpty();
  }

  @Test
  void evictedCall_neverReturns_isAbandonedInsideAdvance() {
    evicted(Duration.ofMillis(10));
    clock.advance(Duration.ofMillis(10));
    assertThat(abandoned).containsExactly("lost");
  }
}
