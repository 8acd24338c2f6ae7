package io.replistore.spring.integration;

import io.replistore.api.coordination.HeldLock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** The state of one distributed lock, shared by the threads of this process. */
final class ThreadLock {
  /** A thread must hold this local lock to acquire or hold the distributed one. */
  final ReentrantLock local = new ReentrantLock(true);

  /**
   * Guarded by {@link #local}, which is held from one call to the next, so no tool can check it.
   */
  @Nullable HeldLock held;

  /** How many calls hold it or wait for it; guarded by the registry's map. */
  int users;
}
