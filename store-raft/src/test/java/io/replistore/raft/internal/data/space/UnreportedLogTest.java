package io.replistore.raft.internal.data.space;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UnreportedLogTest {
  private final UnreportedLog log = new UnreportedLog();
  private final CompletableFuture<Boolean> response = new CompletableFuture<>();

  private boolean admits(long bytes) {
    return log.admits(1, bytes, 800, () -> Optional.of(response));
  }

  @Test
  void whileTheReportIsAwaited_acceptsAnEighthOfTheFreeSpace() {
    assertThat(admits(60)).isTrue();
    assertThat(IntStream.range(0, 10)).noneMatch(i -> admits(60));
    log.onReported();
    assertThat(admits(60)).isTrue();
  }

  @Test
  void leaderThatNeverReports_isFollowedAfterThreeRequests() {
    assertThat(IntStream.range(0, 10)).noneMatch(i -> log.admits(1, 500, 800, Optional::empty));
    response.complete(true);

    assertThat(List.of(admits(500), admits(500), admits(500), admits(500)))
        .containsExactly(false, false, false, true);
    assertThat(log.admits(2, 500, 800, Optional::empty)).as("the next leader's entries").isFalse();
  }
}
