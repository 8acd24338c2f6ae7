package io.replistore.core.internal.engine.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.PutResult;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.TestState;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a response from another member is returned to the caller. */
class ReadYourWritesTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Op.Put PUT =
      new Op.Put(Bytes.utf8("a"), Bytes.utf8("1"), PutOptions.DEFAULT);

  private final ManualTicker ticker = new ManualTicker();
  private final LocalState state = TestState.open(new InMemoryStorage(), ticker);
  private final ReadYourWrites readYourWrites =
      new ReadYourWrites(state.self(), state.gate(), ticker);

  @AfterEach
  void close() {
    state.close();
  }

  @Test
  void outcome_aheadOfThisMember_waitsUntilItIsApplied() {
    CompletableFuture<Outcome> held = readYourWrites.outcome(putAt(2), TIMEOUT);

    assertThat(held).isNotDone();
    state.machine().apply(List.of(new LogEntry(1, 1, new Command.Put(PUT, 0), true)));

    assertThat(held).isCompletedWithValue(putAt(2));
  }

  @Test
  void renewal_leaderHasAppliedLess_doesNotGoBack() {
    state.machine().apply(List.of(new LogEntry(1, 1, new Command.Put(PUT, 0), true)));
    Lease renewed =
        new Lease(
            new Header(MemberId.of("leader"), Revision.of(1), new Term(1)), LeaseId.of(7), TIMEOUT);

    Lease returned =
        readYourWrites
            .renewal(CompletableFuture.completedFuture(renewed), TIMEOUT, state.store()::revision)
            .join();

    assertThat(returned.revision()).isEqualTo(Revision.of(2));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void renewal_readsAreAheadOfTheGate_doesNotGoBack(boolean isLeader) {
    Header header =
        isLeader
            ? new Header(state.self(), Revision.of(2), new Term(1))
            : new Header(MemberId.of("leader"), Revision.of(1), new Term(1));
    Lease renewed = new Lease(header, LeaseId.of(7), TIMEOUT);

    Lease returned =
        readYourWrites.renewal(CompletableFuture.completedFuture(renewed), TIMEOUT, () -> 2).join();

    assertThat(state.gate().current()).isEqualTo(1);
    assertThat(returned.revision()).isEqualTo(Revision.of(2));
  }

  @Test
  void outcome_alreadyApplied_isReturnedAtOnce() {
    state.machine().apply(List.of(new LogEntry(1, 1, new Command.Put(PUT, 0), true)));
    CompletableFuture<Outcome> held = readYourWrites.outcome(putAt(2), TIMEOUT);

    assertThat(held).isCompletedWithValue(putAt(2));
  }

  @Test
  void outcome_onTimeout_isIndeterminate() {
    CompletableFuture<Outcome> held = readYourWrites.outcome(putAt(2), TIMEOUT);

    ticker.advance(TIMEOUT.minusMillis(1));
    assertThat(held).isNotDone();
    ticker.advance(Duration.ofMillis(1));

    assertThatThrownBy(held::join)
        .cause()
        .isInstanceOfSatisfying(
            IndeterminateException.class,
            late -> assertThat(late.appliedAt()).contains(Revision.of(2)));
  }

  @Test
  void outcome_whenTheMemberStops_isStillReturned() {
    CompletableFuture<Outcome> held = readYourWrites.outcome(putAt(2), TIMEOUT);

    state.fail(new StoreClosedException());

    assertThat(held).isCompletedWithValue(putAt(2));
  }

  @Test
  void result_isHeldForTheRemainingTimeout() {
    CompletableFuture<PutResult> response = new CompletableFuture<>();
    CompletableFuture<PutResult> held = readYourWrites.result(response, TIMEOUT);
    ticker.advance(Duration.ofSeconds(3));
    response.complete(resultAt(2));

    ticker.advance(Duration.ofMillis(1999));
    assertThat(held).isNotDone();
    ticker.advance(Duration.ofMillis(1));

    assertThat(held)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(DeadlineExceededException.class);
  }

  @Test
  void result_lateAndAheadOfThisMember_isNotHeldForever() {
    CompletableFuture<PutResult> response = new CompletableFuture<>();
    CompletableFuture<PutResult> held = readYourWrites.result(response, TIMEOUT);
    ticker.advance(TIMEOUT.plusMillis(1));
    response.complete(resultAt(2));

    ticker.advance(Duration.ZERO);
    assertThat(held)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(DeadlineExceededException.class);
  }

  @Test
  void result_thatFails_failsAtOnce() {
    CompletableFuture<PutResult> response = new CompletableFuture<>();
    CompletableFuture<PutResult> held = readYourWrites.result(response, TIMEOUT);

    response.completeExceptionally(new StoreClosedException());

    assertThat(held).isCompletedExceptionally();
  }

  /** The result comes from the published state, of which the gate is notified slightly later. */
  @Test
  void result_fromThisMember_doesNotWait() {
    PutResult own = new PutResult(new Header(state.self(), Revision.of(2), new Term(1)), null);
    CompletableFuture<PutResult> response = CompletableFuture.completedFuture(own);

    assertThat(readYourWrites.result(response, TIMEOUT)).isCompletedWithValue(own);
  }

  private static Outcome.Done putAt(long revision) {
    return new Outcome.Done(resultAt(revision));
  }

  private static PutResult resultAt(long revision) {
    return new PutResult(
        new Header(MemberId.of("leader"), Revision.of(revision), new Term(1)), null);
  }
}
