package io.replistore.raft.internal.control.corruption;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.Procedures;
import io.replistore.raft.internal.common.wire.CheckCodec.Progress;
import io.replistore.raft.internal.common.wire.CheckCodec.Stage;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Collects the hashes of one round on the leader. It waits for a member as long as that makes
 * progress, however large the store is, and leaves out one that is down, lags or stalls.
 */
final class HashPoll {
  private static final long DELAY_NANOS_MIN = 10_000_000;
  private static final long DELAY_NANOS_MAX = 1_000_000_000;

  private final Ticker ticker;
  private final Procedures procedures;
  private final Function<MemberId, CompletableFuture<Progress>> query;
  private final Map<MemberId, Long> hashes = new ConcurrentHashMap<>();
  private final Set<MemberId> witnesses = ConcurrentHashMap.newKeySet();

  /** The members that are still awaited after their first response. */
  private final Map<MemberId, Seen> running = new ConcurrentHashMap<>();

  /** A member's last progress, and when it was first seen. */
  private record Seen(long progress, long nanos) {}

  /** Asks members through {@code query}, which must not throw. */
  HashPoll(
      Ticker ticker, Procedures procedures, Function<MemberId, CompletableFuture<Progress>> query) {
    this.ticker = ticker;
    this.procedures = procedures;
    this.query = query;
  }

  /** Polls {@code members} while {@code isWanted}, and returns the hashes that they deliver. */
  Map<MemberId, Long> collect(List<MemberId> members, BooleanSupplier isWanted) {
    long startNanos = ticker.nanos();
    Map<MemberId, CompletableFuture<?>> calls = new LinkedHashMap<>();
    members.forEach(id -> calls.put(id, poll(id)));
    while (!isCompleteBy(nextPoll(startNanos), calls.values()) && isWanted.getAsBoolean()) {
      // A silent member must not delay the polls of the others, or they would seem to stall.
      calls.replaceAll((id, call) -> call.isDone() && running.containsKey(id) ? poll(id) : call);
    }
    return Map.copyOf(hashes);
  }

  /** The members that have delivered their hash as witnesses. */
  Set<MemberId> witnesses() {
    return Set.copyOf(witnesses);
  }

  private Deadline nextPoll(long startNanos) {
    long delay = Math.clamp((ticker.nanos() - startNanos) / 4, DELAY_NANOS_MIN, DELAY_NANOS_MAX);
    return Deadline.after(Duration.ofNanos(delay), ticker);
  }

  /** Returns true as soon as no member is awaited, or false at the deadline. */
  private boolean isCompleteBy(Deadline deadline, Collection<CompletableFuture<?>> calls) {
    CompletableFuture<?> all = CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new));
    if (procedures.await(all, deadline) && running.isEmpty()) {
      return true;
    }
    procedures.sleep(deadline.left());
    return false;
  }

  private CompletableFuture<?> poll(MemberId id) {
    return query.apply(id).whenComplete((response, _) -> record(id, response));
  }

  private void record(MemberId id, @Nullable Progress response) {
    long now = ticker.nanos();
    Seen before = running.get(id);
    if (response != null && response.stage() != Stage.RUNNING) {
      running.remove(id);
      if (response.stage() == Stage.DONE) {
        hashes.put(id, response.value());
        if (response.isWitness()) {
          witnesses.add(id);
        }
      }
    } else if (response != null && (before == null || before.progress() != response.value())) {
      running.put(id, new Seen(response.value(), now));
    } else if (before != null && now - before.nanos() >= HashScan.STALL_TIMEOUT.toNanos()) {
      running.remove(id);
    }
  }
}
