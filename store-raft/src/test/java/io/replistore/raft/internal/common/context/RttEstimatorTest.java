package io.replistore.raft.internal.common.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RttEstimatorTest {
  private static final MemberId B = MemberId.of("b");
  private static final MemberId C = MemberId.of("c");

  private final ManualTicker ticker = new ManualTicker();
  private final RttEstimator rtt = new RttEstimator(ticker, MemberClock.FAR);

  private void respond(MemberId from, Duration after) {
    long sentAt = ticker.nanos();
    ticker.advance(after);
    rtt.onResponse(from, sentAt);
  }

  /** Ends the window, so that its samples take effect. */
  private void endWindow() {
    ticker.advance(RttEstimator.WINDOW);
    rtt.onResponse(B, ticker.nanos());
  }

  @Test
  void isFar_intermittentlyBusyMember_isFalse() {
    respond(B, Duration.ofMillis(20));
    respond(B, Duration.ofNanos(200_000));
    respond(B, Duration.ofMillis(20));
    endWindow();

    assertThat(rtt.isFar()).isFalse();
  }

  @Test
  void isFar_oneRemoteMember_isTrueUntilItRespondsFasterOrNotAtAll() {
    respond(B, Duration.ofNanos(200_000));
    respond(C, Duration.ofMillis(1));
    assertThat(rtt.isFar()).isFalse();
    endWindow();
    assertThat(rtt.isFar()).isTrue();

    endWindow();
    assertThat(rtt.isFar()).isFalse();
  }
}
