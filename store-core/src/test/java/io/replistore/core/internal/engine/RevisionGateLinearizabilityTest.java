package io.replistore.core.internal.engine;

import io.replistore.core.Linearizability;
import io.replistore.core.NeedsLincheck;
import io.replistore.core.internal.engine.state.RevisionGate;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Test;

/** Every waiter passes the gate as soon as its revision is reached, and none is lost. */
@NeedsLincheck
public class RevisionGateLinearizabilityTest {
  private final RevisionGate gate = new RevisionGate(0, new ManualTicker(), 100);
  private final Queue<Waiter> waiters = new ConcurrentLinkedQueue<>();
  private long current;

  private record Waiter(long revision, CompletableFuture<Void> passed) {}

  /** There is only one apply thread. */
  @Operation(nonParallelGroup = "applying")
  public long reachNext() {
    gate.reached(++current);
    return current;
  }

  /** Whether the waiter passes at once; otherwise it keeps waiting. */
  @Operation
  public boolean arrive(@Param(gen = IntGen.class, conf = "1:4") int revision) {
    CompletableFuture<Void> passed = gate.awaitRead(revision, Duration.ofDays(1), 0);
    waiters.add(new Waiter(revision, passed));
    return passed.isDone();
  }

  /** At the end, exactly the waiters whose revision was not reached are still waiting. */
  @Validate
  public void validate() {
    for (Waiter waiter : waiters) {
      if (waiter.passed().isDone() != (waiter.revision() <= current)) {
        throw new IllegalStateException("at " + current + " waits " + waiter);
      }
    }
  }

  /** The sequential specification. */
  public static final class Sequential {
    private long current;

    public long reachNext() {
      return ++current;
    }

    public boolean arrive(int revision) {
      return revision <= current;
    }
  }

  @Test
  void waiters_concurrentWithApply_areLinearizable() {
    Linearizability.check(RevisionGateLinearizabilityTest.class, Sequential.class);
  }
}
