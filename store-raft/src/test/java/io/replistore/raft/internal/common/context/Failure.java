package io.replistore.raft.internal.common.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Extracts the exception of a failed future. */
public final class Failure {
  private Failure() {}

  /** The cause; {@code future} must have failed by now. */
  public static Throwable of(CompletableFuture<?> future) {
    assertThat(future).isDone();
    try {
      throw new AssertionError("completed with " + future.get());
    } catch (ExecutionException e) {
      return e.getCause();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
