package io.replistore.raft.internal.common.context;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The leader and the term, as far as this member knows. Changed by the apply thread, read by any
 * thread.
 */
public final class LeaderTracker {
  /**
   * The known leadership state.
   *
   * @param leader the leader, or null if none is known
   * @param term the term that this refers to
   * @param isLeading whether this member is the leader and has applied all entries of earlier terms
   */
  public record View(@Nullable MemberId leader, long term, boolean isLeading) {
    // Written out, because linking the generated methods slows down startup.
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof View that
          && Objects.equals(leader, that.leader)
          && term == that.term
          && isLeading == that.isLeading;
    }

    @Override
    public int hashCode() {
      return Long.hashCode(term);
    }
  }

  private final MemberId self;
  private final List<Consumer<View>> listeners = new CopyOnWriteArrayList<>();
  private volatile View view = new View(null, 0, false);

  /** The futures of callers waiting for a view change, by sequence number. */
  private final Map<Long, CompletableFuture<View>> waiting = new ConcurrentHashMap<>();

  private final AtomicLong numbers = new AtomicLong();

  private final Supplier<Optional<String>> reason;
  private final Consumer<Duration> onRequest;

  public LeaderTracker(MemberId self) {
    this(self, Optional::empty, timeout -> {});
  }

  /**
   * A tracker that can explain a missing leader.
   *
   * @param onRequest gets the timeouts of requests that arrive before the first leader
   */
  public LeaderTracker(
      MemberId self, Supplier<Optional<String>> reason, Consumer<Duration> onRequest) {
    this.self = self;
    this.reason = reason;
    this.onRequest = onRequest;
  }

  /** Called for each application request that needs a leader within {@code timeout}. */
  public void needLeaderWithin(Duration timeout) {
    if (view.term() == 0) {
      onRequest.accept(timeout);
    }
  }

  /** Why there is no leader, if a specific reason is known. */
  public Optional<String> reasonOfAbsence() {
    return reason.get();
  }

  /** The exception for callers that need a leader while there is none. */
  public NoLeaderException noLeader() {
    return reasonOfAbsence().map(NoLeaderException::new).orElseGet(NoLeaderException::new);
  }

  /** {@link #noLeader} while no leader is known, which explains more than {@code failure}. */
  public StoreException noLeaderOr(StoreException failure) {
    return view.leader() == null ? noLeader() : failure;
  }

  public View view() {
    return view;
  }

  /** Whether another member is the known leader. */
  public boolean isFollowing() {
    MemberId leader = view.leader();
    return leader != null && !leader.equals(self);
  }

  /**
   * Completes with a view that differs from {@code seen}: immediately if there is one, otherwise on
   * the apply thread. A caller that stops waiting must cancel it, so that futures do not accumulate
   * while there is no leader.
   */
  public CompletableFuture<View> changeFrom(View seen) {
    CompletableFuture<View> change = new CompletableFuture<>();
    long number = numbers.incrementAndGet();
    waiting.put(number, change);
    var _ = change.whenComplete((next, failure) -> waiting.remove(number));
    View now = view;
    if (!now.equals(seen)) {
      change.complete(now);
    }
    return change;
  }

  /**
   * Calls {@code listener} on the apply thread with every change. It must be fast.
   *
   * @return removes the listener
   */
  public Runnable addListener(Consumer<View> listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  /** This member is the leader in {@code term} and has applied its first entry. */
  public void lead(long term) {
    set(new View(self, term, true));
  }

  public void stopLeading() {
    set(new View(null, view.term(), false));
  }

  public void follow(@Nullable MemberId leader, long term) {
    set(new View(leader, term, false));
  }

  private void set(View next) {
    if (next.equals(view)) {
      return;
    }
    view = next;
    listeners.forEach(listener -> listener.accept(next));
    List.copyOf(waiting.values()).forEach(change -> change.complete(next));
  }
}
