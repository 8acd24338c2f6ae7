package io.replistore.raft.internal.io.jraft.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.time.ManualTicker;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class HeldPromiseTest {
  private static final Duration PATIENCE = HeldPromise.PATIENCE;
  private static final LogId NONE = new LogId();

  private final ManualTicker clock = new ManualTicker();
  private final HeldPromise held = new HeldPromise(clock::nanos);

  private static LogId entry(long index) {
    return new LogId(index, 3);
  }

  @Test
  void use_needsThePromiseAndTheAcknowledgement_inEitherOrder() {
    held.onPromise(entry(7));
    assertThat(held.use()).isEqualTo(NONE);
    held.onAcknowledged(entry(7), clock.nanos());
    assertThat(held.use()).isEqualTo(entry(7));

    held.onAcknowledged(entry(8), clock.nanos());
    assertThat(held.use()).isEqualTo(entry(7));
    held.onPromise(entry(8));
    assertThat(held.use()).isEqualTo(entry(8));

    clock.advance(PATIENCE);
    assertThat(held.declineIfStuck()).isNull();
  }

  @Test
  void declineIfStuck_namesOnlyUnusedPromises_whichStayUnused() {
    held.onAcknowledged(entry(6), clock.nanos());
    held.onPromise(entry(6));
    held.use();
    held.onPromise(entry(7));
    held.onPromise(entry(8));
    assertThat(held.declineIfStuck()).isNull();
    clock.advance(PATIENCE);

    assertThat(held.declineIfStuck()).isEqualTo(new HeldPromise.Declined(3, 7, 8));

    held.onAcknowledged(entry(8), clock.nanos());
    held.onPromise(entry(8));
    held.onPromise(entry(7));
    assertThat(held.use()).isEqualTo(entry(6));
    assertThat(held.declineIfStuck()).as("takes promises again").isNull();
  }

  @Test
  void isSlow_afterASlowSync_untilAFastOneOrAPause() {
    assertThat(held.isSlow()).isFalse();
    held.onAcknowledged(entry(7), clock.nanos() - PATIENCE.toNanos());
    assertThat(held.isSlow()).isTrue();
    held.onAcknowledged(entry(8), clock.nanos());
    assertThat(held.isSlow()).isFalse();

    held.onAcknowledged(entry(9), clock.nanos() - PATIENCE.toNanos());
    clock.advance(HeldPromise.MEMORY);
    assertThat(held.isSlow()).isFalse();
  }

  @Test
  void declined_laterPromise_isUsed() {
    held.onPromise(entry(7));
    clock.advance(PATIENCE);
    held.declineIfStuck();
    held.onPromise(entry(8));

    held.onAcknowledged(entry(8), clock.nanos());

    assertThat(held.use()).isEqualTo(entry(8));
    assertThat(held.declineIfStuck()).isNull();
  }

  @Test
  void promiseOfAFormerLeader_doesNotStopThoseOfTheNext() {
    held.onPromise(entry(7));
    clock.advance(PATIENCE);
    held.declineIfStuck();

    held.onAcknowledged(new LogId(7, 4), clock.nanos());

    assertThat(held.use()).isEqualTo(NONE);
    assertThat(held.declineIfStuck()).isNull();
  }
}
