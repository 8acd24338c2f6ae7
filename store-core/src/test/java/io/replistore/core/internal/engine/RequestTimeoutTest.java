package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Header;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.internal.MessageText;
import io.replistore.api.kv.CompactOptions;
import io.replistore.api.kv.CompactResult;
import io.replistore.api.kv.GetOptions;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.request.LocalReader;
import io.replistore.core.internal.engine.request.RequestProposer;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A request that takes two steps has one timeout for both. */
class RequestTimeoutTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ManualTicker ticker = new ManualTicker();
  private final LocalState state = TestState.open(new InMemoryStorage(), ticker);

  @AfterEach
  void close() {
    state.close();
  }

  @Test
  void whenReady_revisionNotYetApplied_waitsForTheTimeLeftAfterTheBarrier() {
    CompletableFuture<Void> fresh = new CompletableFuture<>();
    LocalReader reader = new LocalReader(state, timeout -> fresh, null, TIMEOUT);
    CompletableFuture<Void> ready =
        reader.whenReady(GetOptions.DEFAULT.notOlderThan(Revision.of(2)));

    ticker.advance(Duration.ofSeconds(3));
    fresh.complete(null);

    assertEndsAfterTwoMoreSeconds(ready);
    assertThatThrownBy(ready::join)
        .cause()
        .isInstanceOf(DeadlineExceededException.class)
        .hasMessageContaining(MessageText.duration(TIMEOUT));
  }

  @Test
  void compact_physically_waitsForTheTimeLeftAfterTheProposal() {
    CompletableFuture<Outcome> applied = new CompletableFuture<>();
    RequestProposer requests = requests(applied, new CompletableFuture<>());
    CompletableFuture<Outcome> removed =
        requests.compact(Revision.of(1), CompactOptions.DEFAULT.physically());

    ticker.advance(Duration.ofSeconds(3));
    applied.complete(compactedBy(state.self()));

    assertEndsAfterTwoMoreSeconds(removed);
    assertKnownToBeApplied(removed);
  }

  @Test
  void compact_servedByAnotherMember_waitsUntilThisOneHasCompacted() {
    Outcome outcome = compactedBy(MemberId.of("leader"));
    CompletableFuture<Void> fresh = new CompletableFuture<>();
    CompletableFuture<Outcome> compacted =
        requests(CompletableFuture.completedFuture(outcome), fresh)
            .compact(Revision.of(1), CompactOptions.DEFAULT);

    assertThat(compacted).isNotDone();
    fresh.complete(null);
    assertThat(compacted).isCompletedWithValue(outcome);
  }

  @Test
  void compact_notAppliedLocallyInTime_isKnownToBeApplied() {
    CompletableFuture<Outcome> compacted =
        requests(
                CompletableFuture.completedFuture(compactedBy(MemberId.of("leader"))),
                CompletableFuture.failedFuture(new DeadlineExceededException(TIMEOUT)))
            .compact(Revision.of(1), CompactOptions.DEFAULT);

    assertKnownToBeApplied(compacted);
  }

  private RequestProposer requests(
      CompletableFuture<Outcome> applied, CompletableFuture<Void> fresh) {
    return new RequestProposer(state, proposal -> applied, time -> fresh, TIMEOUT);
  }

  private static Outcome compactedBy(MemberId member) {
    return new Outcome.Done(new CompactResult(new Header(member, Revision.of(1), new Term(1))));
  }

  private static void assertKnownToBeApplied(CompletableFuture<Outcome> request) {
    assertThatThrownBy(request::join)
        .cause()
        .isInstanceOfSatisfying(
            IndeterminateException.class, e -> assertThat(e.appliedAt()).contains(Revision.of(1)));
  }

  private void assertEndsAfterTwoMoreSeconds(CompletableFuture<?> request) {
    ticker.advance(Duration.ofMillis(1999));
    assertThat(request).isNotDone();
    ticker.advance(Duration.ofMillis(1));
    assertThat(request).isDone();
  }
}
