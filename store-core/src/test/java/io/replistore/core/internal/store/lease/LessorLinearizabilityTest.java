package io.replistore.core.internal.store.lease;

import io.replistore.api.lease.LeaseId;
import io.replistore.core.Linearizability;
import io.replistore.core.NeedsLincheck;
import io.replistore.core.internal.store.command.Command.GrantedLease;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.junit.jupiter.api.Test;

/** Renewals see the lease table as the apply thread left it. */
@Param(name = "lease", gen = IntGen.class, conf = "1:2")
@NeedsLincheck
public class LessorLinearizabilityTest {
  private static final long TTL_MILLIS = 10_000;

  private final Lessor lessor =
      new Lessor(new ManualTicker(), command -> new CompletableFuture<>(), LessorOptions.DEFAULT);
  private long index;

  public LessorLinearizabilityTest() {
    lessor.promote(none -> {}, Duration.ZERO, LessorHarness.CLOCK);
  }

  /** There is only one apply thread. */
  @Operation(nonParallelGroup = "applying")
  public void grant(@Param(name = "lease") int id) {
    lessor.onGranted(new GrantedLease(LeaseId.of(id), ++index), TTL_MILLIS);
  }

  @Operation(nonParallelGroup = "applying")
  public void end(@Param(name = "lease") int id) {
    lessor.onEnded(LeaseId.of(id));
  }

  @Operation
  public boolean renew(@Param(name = "lease") int id) {
    return !lessor.renew(LeaseId.of(id)).isCompletedExceptionally();
  }

  @Operation
  public boolean isKnown(@Param(name = "lease") int id) {
    return lessor.remainingMillis(LeaseId.of(id)).isPresent();
  }

  /** The sequential specification. */
  public static final class Sequential {
    private final Set<Integer> leases = new HashSet<>();

    public void grant(int id) {
      leases.add(id);
    }

    public void end(int id) {
      leases.remove(id);
    }

    public boolean renew(int id) {
      return leases.contains(id);
    }

    public boolean isKnown(int id) {
      return leases.contains(id);
    }
  }

  @Test
  void renewals_concurrentWithApply_areLinearizable() {
    Linearizability.check(LessorLinearizabilityTest.class, Sequential.class);
  }
}
