package io.replistore.raft.internal.control.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.Members;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ControlLoopTest implements ControlLoop.Round {
  private static final MemberId A = MemberId.of("a");

  private final FakeContext fake = new FakeContext(new Members("c", A, Map.of(A, "h:1")));
  private final ControlLoop loop = new ControlLoop(fake.get(), Runnable::run, this);
  private Supplier<CompletableFuture<Void>> poll = () -> CompletableFuture.completedFuture(null);
  private Runnable decision = () -> {};
  private boolean isIdle;
  private int rounds;
  private int reactions;

  @Override
  public CompletableFuture<Void> poll() {
    return poll.get();
  }

  @Override
  public void decide() {
    rounds++;
    decision.run();
  }

  @Override
  public boolean isIdle() {
    return isIdle;
  }

  @Override
  public void onTick() {}

  @Override
  public Optional<Duration> react() {
    reactions++;
    return Optional.of(Duration.ofMillis(100));
  }

  @Test
  void react_whileAPollHangs_runsOnDemandAndWhenDue() {
    poll = CompletableFuture::new;
    loop.react(() -> {});
    assertThat(reactions).as("before the start").isZero();

    loop.start();
    loop.react(() -> {});
    fake.ticker.advance(Duration.ofMillis(100));
    assertThat(reactions).isEqualTo(3);

    loop.close();
    fake.ticker.advance(Duration.ofMinutes(1));
    assertThat(reactions).isEqualTo(3);
  }

  @Test
  void start_pollsAndStepsThrow_theNextRoundFollows() {
    poll =
        () -> {
          throw new OutOfMemoryError("briefly");
        };
    decision =
        () -> {
          throw new IllegalStateException("a step has failed");
        };

    loop.start();
    fake.ticker.advance(FakeContext.ELECTION_TIMEOUT);

    assertThat(rounds).isEqualTo(2);
  }

  @Test
  void start_clusterIsIdle_pollsAQuarterAsOften() {
    isIdle = true;

    loop.start();
    fake.ticker.advance(FakeContext.ELECTION_TIMEOUT.multipliedBy(3));
    assertThat(rounds).isEqualTo(1);
    fake.ticker.advance(FakeContext.ELECTION_TIMEOUT);
    assertThat(rounds).isEqualTo(2);
  }

  @Test
  void wake_duringARound_addsOneRoundAfterIt() {
    CompletableFuture<Void> slow = new CompletableFuture<>();
    poll = () -> slow;
    loop.start();

    loop.wake();
    loop.wake();
    assertThat(rounds).isZero();
    slow.complete(null);

    assertThat(rounds).isEqualTo(2);
  }

  @Test
  void close_duringAPoll_decidesNothing() {
    CompletableFuture<Void> slow = new CompletableFuture<>();
    poll = () -> slow;
    loop.start();

    loop.close();
    slow.complete(null);
    fake.ticker.advance(Duration.ofMinutes(1));

    assertThat(rounds).isZero();
  }
}
