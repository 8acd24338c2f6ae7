package io.replistore.core.internal.common.util;

import io.replistore.core.Linearizability;
import io.replistore.core.NeedsLincheck;
import java.util.concurrent.atomic.AtomicInteger;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Test;

/**
 * Native memory is freed once, after the close and the last release. A successful acquire makes it
 * safe to use.
 */
@NeedsLincheck
public class RefCountLinearizabilityTest {
  private final AtomicInteger freed = new AtomicInteger();
  private final RefCount uses = new RefCount(freed::incrementAndGet);
  private volatile boolean closed;

  /** Whether the acquire succeeded. */
  @Operation
  public boolean use() {
    if (!uses.tryAcquire()) {
      return false;
    }
    boolean touchedFreed = freed.get() > 0;
    uses.release();
    if (touchedFreed) {
      throw new IllegalStateException("the memory was freed while it was used");
    }
    return true;
  }

  /** May be called from several threads. */
  @Operation
  public void close() {
    closed = true;
    uses.close();
  }

  /** At the end, it has been freed exactly once if it was closed. */
  @Validate
  public void validate() {
    if (freed.get() != (closed ? 1 : 0)) {
      throw new IllegalStateException("freed " + freed + " times");
    }
  }

  /** The sequential specification. */
  public static final class Sequential {
    private boolean closed;

    public boolean use() {
      return !closed;
    }

    public void close() {
      closed = true;
    }
  }

  @Test
  void users_concurrentWithClose_areLinearizable() {
    Linearizability.check(RefCountLinearizabilityTest.class, Sequential.class);
  }
}
