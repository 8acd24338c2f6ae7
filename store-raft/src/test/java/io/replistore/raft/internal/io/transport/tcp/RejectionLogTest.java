package io.replistore.raft.internal.io.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.internal.io.transport.HandshakeRejection.Kind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RejectionLogTest {
  private final List<String> lines = new ArrayList<>();
  private long nanos;
  private final RejectionLog log = new RejectionLog(() -> nanos, lines::add);

  @Test
  void rejected_sameReasonOften_isThrottledAndReportsItsCount() {
    for (int i = 0; i < 1_000; i++) {
      log.rejected("10.0.0.9", "TLS", "no certificate");
    }
    assertThat(lines)
        .containsExactly("connection rejected from=10.0.0.9 times=1 reason=no certificate");
    nanos += RejectionLog.PAUSE.toNanos();
    log.rejected("10.0.0.8", "TLS", "no certificate");

    assertThat(lines.get(1))
        .isEqualTo("connection rejected from=10.0.0.8 times=1000 reason=no certificate");
  }

  @Test
  void rejected_detailDiffers_isTheSameReason() {
    log.rejected("10.0.0.9", Kind.OTHER_CLUSTER, "another cluster: x1, not test");
    log.rejected("10.0.0.9", Kind.OTHER_CLUSTER, "another cluster: x2, not test");
    log.rejected("10.0.0.9", Kind.OTHER, "no TLS, but TLS is needed");

    assertThat(lines).hasSize(2);
  }

  @Test
  void rejected_manyReasons_areBoundedInTotal() {
    for (int i = 0; i < 1_000; i++) {
      log.rejected("10.0.0.9", i, "reason " + i);
    }
    assertThat(lines).hasSize(RejectionLog.LINES_MAX);
    nanos += RejectionLog.PAUSE.toNanos();
    log.rejected("10.0.0.9", Kind.OTHER, "another reason");

    assertThat(lines).last().asString().endsWith("reason=another reason");
  }
}
