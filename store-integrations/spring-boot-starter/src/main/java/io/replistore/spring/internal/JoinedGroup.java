package io.replistore.spring.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.api.coordination.PartitionOwner;
import io.replistore.api.error.PartitionCountMismatchException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.recipes.partition.RecoveryListener;
import io.replistore.core.util.DaemonThreadFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This instance's participation in one partition group, and the calls that depend on it. The
 * monitor is never held while calling the application or the store, or while waiting or logging.
 */
final class JoinedGroup implements RecoveryListener {
  private static final Logger log = LoggerFactory.getLogger(JoinedGroup.class);

  /** The recipe's maximum. A slow call only delays the balance, but an overlap repeats work. */
  private static final Duration HAND_OVER_TIMEOUT = Duration.ofHours(24);

  /** How long the first run waits for one more partition, once it has some. */
  private static final Duration NEXT_PARTITION_WAIT = Duration.ofSeconds(1);

  /** As long as closing a store waits for the revocation of its sessions. */
  private static final Duration RELEASE_WAIT = Duration.ofSeconds(2);

  /** Bounds the stack trace of a run in which thousands of partitions fail. */
  private static final int FAILURES_MAX = 10;

  private final PartitionGroup group;
  private final String self;

  private final DecisionWait decision;
  private final DecisionWait firstShare = new DecisionWait(NEXT_PARTITION_WAIT, () -> {});
  private final CompletableFuture<Participation> participation = new CompletableFuture<>();

  /** Completes when this instance is leaving and its last call has returned. */
  private final CompletableFuture<Void> drained = new CompletableFuture<>();

  private volatile boolean hasRun;

  @GuardedBy("this")
  private final NavigableMap<Integer, HeldPartition> owned = new TreeMap<>();

  @GuardedBy("this")
  private final Map<HeldPartition, CompletableFuture<Void>> handOvers = new HashMap<>();

  @GuardedBy("this")
  private final Set<FencedRun> runs = new HashSet<>();

  @GuardedBy("this")
  private Map<Integer, PartitionOwner> owners = Map.of();

  @GuardedBy("this")
  private @Nullable StoreException rejection;

  @GuardedBy("this")
  private boolean leaving;

  /**
   * @param self the value and the identity of the participant
   * @param waitMax how long runs wait while the owners are undecided
   */
  JoinedGroup(PartitionGroup group, String self, Duration waitMax) {
    this.group = group;
    this.self = self;

    this.decision =
        new DecisionWait(
            waitMax,
            () ->
                log.warn(
                    "skipping @OnPartitions runs until partitions are assigned group={} waited={}",
                    group.name(),
                    waitMax));
  }

  /** Joins the group. Does not block. */
  void join() {
    try {
      Subscription observation = group.observe(this::onOwners);
      CompletableFuture<?> unused = drained.thenRun(observation::close);
      participation.complete(
          group.join(self, this, o -> o.handOverTimeout(HAND_OVER_TIMEOUT).identity(self)));
    } catch (RuntimeException e) {
      participation.completeExceptionally(e);
      drained.complete(null);
      throw e;
    }
  }

  /** Calls {@code job} on this thread for each owned partition. */
  void runForEach(@Nullable Schedule schedule, PartitionJob job) throws Throwable {
    decision.runWhenDecided(
        schedule,
        this::isUndecided,
        () -> {
          // Partitions arrive one by one, and the next run of a rare job is far away.
          firstShare.await(() -> !hasRun && expectsPartitions());
          hasRun = true;
          callEach(job);
        });
  }

  private void callEach(PartitionJob job) throws Throwable {
    List<Integer> failed = new ArrayList<>();
    Throwable first = null;
    for (HeldPartition held = ownedAfter(-1);
        held != null && !Thread.currentThread().isInterrupted();
        held = ownedAfter(held.number())) {
      try {
        runIfOwned(held, job);
      } catch (Throwable e) {
        failed.add(held.number());
        if (first == null) {
          first = e;
        } else if (!e.equals(first) && failed.size() <= FAILURES_MAX) {
          first.addSuppressed(e);
        }
      }
    }
    if (first != null) {
      log.warn(
          "an @OnPartitions method has failed group={} failures={} firstPartitions={}",
          group.name(),
          failed.size(),
          failed.stream().limit(FAILURES_MAX).toList());
      throw first;
    }
  }

  private synchronized @Nullable HeldPartition ownedAfter(int number) {
    Map.Entry<Integer, HeldPartition> next = owned.higherEntry(number);
    return next == null ? null : next.getValue();
  }

  /** Calls {@code job} on this thread if this instance owns {@code held}. */
  void runIfOwned(HeldPartition held, PartitionJob job) throws Throwable {
    if (FencedRun.current(this).filter(run -> run.held().equals(held)).isPresent()) {
      // A nested call is part of one that has already begun, so a hand-over does not skip it.
      if (held.isHeld()) {
        job.run(held);
      }
      return;
    }
    FencedRun run = tryBegin(held);
    if (run != null) {
      try {
        job.run(held);
      } finally {
        end(run);
      }
    }
  }

  private synchronized @Nullable FencedRun tryBegin(HeldPartition held) {
    if (leaving || !held.equals(owned.get(held.number())) || !held.isHeld()) {
      return null;
    }
    FencedRun run = FencedRun.begin(this, held);
    runs.add(run);
    return run;
  }

  private void end(FencedRun run) {
    run.end();
    synchronized (this) {
      runs.remove(run);
    }
    releaseIdle();
  }

  /** Completes the hand-overs, and the shutdown, that no longer have a running call. */
  private void releaseIdle() {
    List<CompletableFuture<Void>> idle = new ArrayList<>();
    synchronized (this) {
      for (HeldPartition held : List.copyOf(handOvers.keySet())) {
        if (runs.stream().noneMatch(run -> run.held().equals(held))) {
          idle.add(handOvers.remove(held));
        }
      }
      if (leaving && runs.isEmpty()) {
        idle.add(drained);
      }
    }
    idle.forEach(done -> done.complete(null));
  }

  private synchronized boolean isUndecided() {
    return owned.isEmpty() && expectsPartitions();
  }

  /**
   * Whether a partition is free, or has this instance's name but is not assigned here: either
   * {@link #onAssigned} follows, or it belongs to a killed process and is about to expire.
   */
  @SuppressWarnings("GuardedBy") // the stream ends before the lock is released
  private synchronized boolean expectsPartitions() {
    StoreException cause = rejection();
    if (leaving || (cause != null && !(cause instanceof UnavailableException))) {
      return false;
    }
    return owners.size() < group.count()
        || owners.entrySet().stream()
            .anyMatch(
                e -> !owned.containsKey(e.getKey()) && e.getValue().value().utf8().equals(self));
  }

  /** Owners are only reported under this instance's count, so they end a mismatch. */
  private synchronized @Nullable StoreException rejection() {
    return rejection instanceof PartitionCountMismatchException && !owners.isEmpty()
        ? null
        : rejection;
  }

  /**
   * Starts no new calls, and hands each partition over when its running ones have returned. The
   * result completes when all are handed over; at once inside a call, which would wait for itself.
   */
  CompletableFuture<Void> leave() {
    synchronized (this) {
      leaving = true;
    }
    wake();
    releaseIdle();
    CompletableFuture<Void> withdrawn = participation.thenCompose(Participation::withdraw);
    CompletableFuture<Void> left =
        drained.thenRunAsync(
            () -> awaitRelease(withdrawn),
            task ->
                DaemonThreadFactory.named("replistore-partitions-leave").newThread(task).start());
    return FencedRun.current(this).isPresent() ? CompletableFuture.completedFuture(null) : left;
  }

  /** No call is running any more, so without a quorum the partitions may as well expire. */
  private void awaitRelease(CompletableFuture<Void> withdrawn) {
    JobShutdown.await(
        withdrawn,
        RELEASE_WAIT,
        () ->
            log.info(
                "left without releasing the partitions; they will expire group={}", group.name()));
  }

  private void wake() {
    decision.wake();
    firstShare.wake();
  }

  /** Interrupts all calls except the caller's own, because the shutdown cannot wait longer. */
  void interruptRuns() {
    FencedRun own = FencedRun.current(this).orElse(null);
    interrupt(run -> run != own, "shutdown");
  }

  private void interrupt(Predicate<FencedRun> which, String reason) {
    List<FencedRun> running;
    synchronized (this) {
      running = List.copyOf(runs);
    }
    for (FencedRun run : running) {
      if (which.test(run) && run.interrupt()) {
        log.warn(
            "interrupted an @OnPartitions call group={} partition={} reason=\"{}\"",
            group.name(),
            ((HeldPartition) run.held()).number(),
            reason);
      }
    }
  }

  synchronized GroupStatus status() {
    Map<String, Integer> shares = new TreeMap<>();
    owners.values().forEach(owner -> shares.merge(owner.value().utf8(), 1, Integer::sum));
    StoreException cause = rejection();
    return new GroupStatus(
        group.count(),
        owned.values().stream().filter(HeldPartition::isHeld).map(HeldPartition::number).toList(),
        handOvers.keySet().stream()
            .filter(HeldPartition::isHeld)
            .map(HeldPartition::number)
            .sorted()
            .toList(),
        shares,
        cause == null ? null : StoreException.describe(cause));
  }

  private synchronized void onOwners(Map<Integer, PartitionOwner> latest) {
    owners = latest;
    if (!isUndecided()) {
      decision.onDecided();
    }
    firstShare.wake();
  }

  @Override
  public void onAssigned(HeldPartition held) {
    synchronized (this) {
      owned.put(held.number(), held);
    }
    // Unlike onLost below, this also reports a loss during the hand-over.
    held.onLost(reason -> interrupt(run -> run.held().equals(held), "partition lost: " + reason));
    decision.onDecided();
    firstShare.onDecided();
  }

  @Override
  public CompletionStage<?> onRevoked(HeldPartition held) {
    CompletableFuture<Void> handOver = new CompletableFuture<>();
    synchronized (this) {
      owned.remove(held.number(), held);
      handOvers.put(held, handOver);
    }
    releaseIdle();
    return handOver;
  }

  @Override
  public synchronized void onLost(HeldPartition held, LossReason reason) {
    owned.remove(held.number(), held);
  }

  @Override
  public synchronized void onJoinRejected(StoreException cause) {
    rejection = cause;
    wake();
  }

  @Override
  public synchronized void onRecovered() {
    rejection = null;
  }
}
