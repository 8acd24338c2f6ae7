package io.replistore.core.engine;

import io.replistore.api.error.StoreException;
import io.replistore.core.threads.Rethrown;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Whether a member serves requests. Once it has stopped, it never does again. */
public final class Serving {
  private final AtomicReference<@Nullable StoreException> failure = new AtomicReference<>();
  private volatile Runnable gate = () -> {};

  Serving() {}

  /**
   * Sets a gate that every request calls first, on the thread of its caller. Tests use a gate that
   * blocks to pause the member.
   */
  public void admitThrough(Runnable changed) {
    gate = changed;
  }

  /** Calls the gate. */
  void admit() {
    gate.run();
  }

  /** A copy, for the caller, of the failure that stopped the member; null if it is serving. */
  public @Nullable StoreException failure() {
    StoreException cause = failure.get();
    return cause == null ? null : Rethrown.here(cause);
  }

  /** Rejects all later requests with {@code cause}. Returns false if already stopped. */
  public boolean stop(StoreException cause) {
    return failure.compareAndSet(null, cause);
  }

  /** The exception for a request after this member has stopped, or null if it serves. */
  public @Nullable StoreException refusal() {
    admit();
    return failure();
  }

  /** Throws if this member has stopped. */
  public void check() {
    StoreException refusal = refusal();
    if (refusal != null) {
      throw refusal;
    }
  }
}
