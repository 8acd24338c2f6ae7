package io.replistore.raft.internal.control.membership.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FailureDetectorTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final FailureDetector watch = new FailureDetector(SECOND.multipliedBy(2));

  private void round(Duration sinceLast, MemberId... responding) {
    watch.onRound(sinceLast, List.of(A, B), Set.of(responding), Set.of(A, B));
  }

  @Test
  void lasting_countsFromTheFirstResponseOrFailure() {
    round(SECOND, A, B);
    round(SECOND, A, B);
    round(SECOND, A);
    round(SECOND, A);

    assertThat(watch.responds(A)).isTrue();
    assertThat(watch.lasting(A)).isEqualTo(SECOND.multipliedBy(3));
    assertThat(watch.responds(B)).isFalse();
    assertThat(watch.lasting(B)).isEqualTo(SECOND);
  }

  /** All processes were paused for an hour, and this one resumed first. */
  @Test
  void onRound_afterALongPause_countsOnlyAFractionOfIt() {
    round(SECOND, A, B);
    round(SECOND, A);
    round(Duration.ofHours(1), A);

    assertThat(watch.lasting(B)).isEqualTo(SECOND.multipliedBy(2));
  }

  @Test
  void begin_newLeader_hasNoHistory() {
    round(SECOND, A);
    round(SECOND, A);
    watch.begin();

    assertThat(watch.leading()).isZero();
    assertThat(watch.lasting(B)).isZero();
  }
}
