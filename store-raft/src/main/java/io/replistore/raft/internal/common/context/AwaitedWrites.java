package io.replistore.raft.internal.common.context;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.RequestId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The forwarded writes whose outcome this member takes from its own apply, if that comes before the
 * leader's response. Every member computes the same outcome. Thread-safe.
 */
public final class AwaitedWrites {
  private final Map<RequestId, Waiter> waiters = new ConcurrentHashMap<>();

  public interface Waiter {
    /** The member to which the write was forwarded, and which the response's header names. */
    MemberId leader();

    /** Called on the apply thread, once the write is readable. Must not block. */
    void onApplied(Outcome outcome);
  }

  /** Replaces the waiter of an earlier attempt, which then relies on its response. */
  public void add(RequestId id, Waiter waiter) {
    waiters.put(id, waiter);
  }

  public void remove(RequestId id, Waiter waiter) {
    waiters.remove(id, waiter);
  }

  public @Nullable Waiter find(@Nullable RequestId id) {
    return id == null || waiters.isEmpty() ? null : waiters.get(id);
  }
}
