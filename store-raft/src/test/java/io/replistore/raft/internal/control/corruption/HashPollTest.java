package io.replistore.raft.internal.control.corruption;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.wire.CheckCodec.Progress;
import io.replistore.raft.internal.common.wire.CheckCodec.Stage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class HashPollTest {
  private static final MemberId A = MemberId.of("a");

  private final ManualTicker clock = new ManualTicker();
  private CompletableFuture<Progress> response = completedFuture(new Progress(Stage.RUNNING, 0));
  private boolean isLeading = true;

  private CompletableFuture<Map<MemberId, Long>> collect() {
    return new HashPoll(clock, Runnable::run, id -> response, () -> isLeading).collect(List.of(A));
  }

  @Test
  void collect_slowMemberWithFailedCalls_isAwaited() {
    CompletableFuture<Map<MemberId, Long>> hashes = collect();
    for (int i = 1; i < 100; i++) {
      response =
          i % 2 == 0
              ? failedFuture(new IOException())
              : completedFuture(new Progress(Stage.RUNNING, i));
      clock.advance(Duration.ofSeconds(3));
    }
    response = completedFuture(new Progress(Stage.DONE, 42));
    clock.advance(Duration.ofSeconds(1));
    assertThat(hashes).isCompletedWithValue(Map.of(A, 42L));
  }

  @Test
  void collect_memberStalls_isLeftOut() {
    CompletableFuture<Map<MemberId, Long>> hashes = collect();
    clock.advance(HashScan.STALL_TIMEOUT.minusSeconds(1));
    assertThat(hashes).isNotDone();
    clock.advance(Duration.ofSeconds(2));
    assertThat(hashes).isCompletedWithValue(Map.of());
  }

  @Test
  void collect_memberIsDownOrUnable_isLeftOutAtOnce() {
    response = failedFuture(new IOException());
    assertThat(collect()).isCompletedWithValue(Map.of());
    response = completedFuture(Progress.UNABLE);
    assertThat(collect()).isCompletedWithValue(Map.of());
  }

  @Test
  void collect_leadershipLost_ends() {
    CompletableFuture<Map<MemberId, Long>> hashes = collect();
    isLeading = false;
    clock.advance(Duration.ofSeconds(1));
    assertThat(hashes).isDone();
  }
}
