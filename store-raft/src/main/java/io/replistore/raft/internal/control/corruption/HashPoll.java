package io.replistore.raft.internal.control.corruption;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.wire.CheckCodec.Progress;
import io.replistore.raft.internal.common.wire.CheckCodec.Stage;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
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
  private final Executor executor;
  private final Function<MemberId, CompletableFuture<Progress>> query;
  private final BooleanSupplier isWanted;
  private final long startNanos;
  private final Map<MemberId, Long> hashes = new ConcurrentHashMap<>();
  private final Set<MemberId> witnesses = ConcurrentHashMap.newKeySet();

  /** A member's last progress, and when it was first seen. */
  private record Seen(long progress, long nanos) {}

  /** Asks members through {@code query}, which must not throw, for as long as {@code isWanted}. */
  HashPoll(
      Ticker ticker,
      Executor executor,
      Function<MemberId, CompletableFuture<Progress>> query,
      BooleanSupplier isWanted) {
    this.ticker = ticker;
    this.executor = executor;
    this.query = query;
    this.isWanted = isWanted;
    this.startNanos = ticker.nanos();
  }

  /** Completes with the hashes of those of {@code members} that have delivered one. */
  CompletableFuture<Map<MemberId, Long>> collect(Collection<MemberId> members) {
    CompletableFuture<?>[] all =
        members.stream()
            .map(id -> {
              CompletableFuture<Void> done = new CompletableFuture<>();
              poll(id, null, done);
              return done;
            })
            .toArray(CompletableFuture<?>[]::new);
    return CompletableFuture.allOf(all).thenApply(done -> Map.copyOf(hashes));
  }

  /** The members that have delivered their hash as witnesses. */
  Set<MemberId> witnesses() {
    return Set.copyOf(witnesses);
  }

  private void poll(MemberId id, @Nullable Seen before, CompletableFuture<Void> done) {
    var _ =
        query
            .apply(id)
            .whenComplete((response, failure) -> {
              Seen seen = response == null ? before : onResponse(id, response, before);
              if (seen == null || hasStalled(seen) || !isWanted.getAsBoolean()) {
                done.complete(null);
              } else {
                ticker.schedule(delay(), () -> executor.execute(() -> poll(id, seen, done)));
              }
            });
  }

  /** Returns null if the response is final. */
  private @Nullable Seen onResponse(MemberId id, Progress response, @Nullable Seen before) {
    if (response.stage() == Stage.DONE) {
      hashes.put(id, response.value());
      if (response.isWitness()) {
        witnesses.add(id);
      }
    }
    if (response.stage() != Stage.RUNNING) {
      return null;
    }
    boolean isSame = before != null && before.progress() == response.value();
    return isSame ? before : new Seen(response.value(), ticker.nanos());
  }

  private boolean hasStalled(Seen seen) {
    return ticker.nanos() - seen.nanos() >= HashScan.STALL_TIMEOUT.toNanos();
  }

  private Duration delay() {
    long elapsed = ticker.nanos() - startNanos;
    return Duration.ofNanos(Math.clamp(elapsed / 4, DELAY_NANOS_MIN, DELAY_NANOS_MAX));
  }
}
