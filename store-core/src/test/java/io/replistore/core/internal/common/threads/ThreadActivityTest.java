package io.replistore.core.internal.common.threads;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ThreadActivityTest {
  @Test
  void threadBeforeItsFirstCall_isNotReported() {
    ThreadActivity activity = new ThreadActivity();
    assertThat(activity.takeReport(activity.check(7, 5))).isFalse();
  }
}
