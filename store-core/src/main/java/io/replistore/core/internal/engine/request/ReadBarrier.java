package io.replistore.core.internal.engine.request;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Waits until a local read is linearizable. Every linearizable read goes through this interface,
 * which replication implements.
 */
@FunctionalInterface
public interface ReadBarrier {
  /**
   * Completes when this member has applied everything that any member had acknowledged when the
   * call was made; does not block. Concurrent calls may share the work.
   *
   * @return fails with {@link io.replistore.api.error.UnavailableException} if that cannot be known
   *     within {@code timeout}
   */
  CompletableFuture<Void> await(Duration timeout);
}
