package io.replistore.raft.internal.common.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LatePollsTest {
  private LatePolls polls = LatePolls.NONE;
  private long now;

  private void respondAfter(int... millis) {
    for (int took : millis) {
      now += Duration.ofSeconds(3).toNanos();
      polls = polls.with(Duration.ofMillis(took).toNanos(), false, now);
    }
  }

  @Test
  void somePollsArePrompt_theConnectionIsStillSlow() {
    respondAfter(1, 250, 1, 1, 1);

    assertThat(polls.slowSentNanos()).isPresent();
  }

  @Test
  void networkHasHealed_theConnectionIsNoLongerSlow_butItsLatePollsStillCount() {
    respondAfter(1, 250, 1, 250, 1, 1, 1, 1);

    assertThat(polls.slowSentNanos()).isEmpty();
    assertThat(polls.recent(now)).hasSize(2);
  }
}
