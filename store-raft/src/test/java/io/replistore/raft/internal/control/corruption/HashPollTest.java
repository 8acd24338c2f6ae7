package io.replistore.raft.internal.control.corruption;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.FakeProcedures;
import io.replistore.raft.internal.common.wire.CheckCodec.Progress;
import io.replistore.raft.internal.common.wire.CheckCodec.Stage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class HashPollTest {
  private static final MemberId A = MemberId.of("a");

  private final ManualTicker clock = new ManualTicker();
  @RegisterExtension final FakeProcedures procedures = new FakeProcedures(clock);
  private CompletableFuture<Progress> response = completedFuture(new Progress(Stage.RUNNING, 0));
  private boolean isLeading = true;

  private CompletableFuture<Map<MemberId, Long>> collect() {
    return collect(List.of(A), _ -> response);
  }

  private CompletableFuture<Map<MemberId, Long>> collect(
      List<MemberId> members, Function<MemberId, CompletableFuture<Progress>> query) {
    HashPoll poll = new HashPoll(clock, procedures.get(), query);
    CompletableFuture<Map<MemberId, Long>> hashes =
        procedures.get().serve(Duration.ofDays(1), _ -> poll.collect(members, () -> isLeading));
    procedures.run();
    return hashes;
  }

  @Test
  void collect_anotherMemberIsSilent_endsWithItsCall() {
    MemberId silent = MemberId.of("b");
    CompletableFuture<Progress> call = new CompletableFuture<>();
    CompletableFuture<Map<MemberId, Long>> hashes =
        collect(List.of(silent, A), id -> id.equals(silent) ? call : response);
    response = completedFuture(new Progress(Stage.DONE, 42));

    procedures.advance(HashScan.STALL_TIMEOUT);
    assertThat(hashes).isNotDone();
    call.completeExceptionally(new IOException());
    procedures.run();

    assertThat(hashes).isCompletedWithValue(Map.of(A, 42L));
  }

  @Test
  void collect_oneCallFailsWhileAnotherMemberIsSilent_isAwaited() {
    MemberId silent = MemberId.of("b");
    CompletableFuture<Progress> call = new CompletableFuture<>();
    CompletableFuture<Map<MemberId, Long>> hashes =
        collect(List.of(silent, A), id -> id.equals(silent) ? call : response);
    procedures.advance(HashScan.STALL_TIMEOUT.dividedBy(2));
    response = completedFuture(new Progress(Stage.RUNNING, 1));
    procedures.advance(HashScan.STALL_TIMEOUT.dividedBy(2));

    response = failedFuture(new IOException());
    call.completeExceptionally(new IOException());
    procedures.advance(Duration.ofSeconds(1));
    response = completedFuture(new Progress(Stage.DONE, 42));
    procedures.advance(Duration.ofSeconds(1));

    assertThat(hashes).isCompletedWithValue(Map.of(A, 42L));
  }

  @Test
  void collect_slowMemberWithFailedCalls_isAwaited() {
    CompletableFuture<Map<MemberId, Long>> hashes = collect();
    for (int i = 1; i < 100; i++) {
      response =
          i % 2 == 0
              ? failedFuture(new IOException())
              : completedFuture(new Progress(Stage.RUNNING, i));
      procedures.advance(Duration.ofSeconds(3));
    }
    response = completedFuture(new Progress(Stage.DONE, 42));
    procedures.advance(Duration.ofSeconds(1));
    assertThat(hashes).isCompletedWithValue(Map.of(A, 42L));
  }

  @Test
  void collect_memberStalls_isLeftOut() {
    CompletableFuture<Map<MemberId, Long>> hashes = collect();
    procedures.advance(HashScan.STALL_TIMEOUT.minusSeconds(1));
    assertThat(hashes).isNotDone();
    procedures.advance(Duration.ofSeconds(2));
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
    procedures.advance(Duration.ofSeconds(1));
    assertThat(hashes).isDone();
  }
}
