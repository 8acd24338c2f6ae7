package io.replistore.raft.internal.control.corruption;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.Procedures;
import io.replistore.raft.internal.common.wire.CheckCodec.Progress;
import io.replistore.raft.internal.common.wire.CheckCodec.Stage;
import java.time.Duration;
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
    pollAll(members);
    while (!running.isEmpty() && isWanted.getAsBoolean()) {
      long elapsed = ticker.nanos() - startNanos;
      procedures.sleep(Duration.ofNanos(Math.clamp(elapsed / 4, DELAY_NANOS_MIN, DELAY_NANOS_MAX)));
      pollAll(members.stream().filter(running::containsKey).toList());
    }
    return Map.copyOf(hashes);
  }

  /** The members that have delivered their hash as witnesses. */
  Set<MemberId> witnesses() {
    return Set.copyOf(witnesses);
  }

  /** Records each response when it arrives, so that a silent member makes no other one stall. */
  private void pollAll(List<MemberId> members) {
    members.stream()
        .map(id -> query.apply(id).whenComplete((response, _) -> record(id, response)))
        .toList()
        .forEach(procedures::succeeds);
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
