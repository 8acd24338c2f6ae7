package io.replistore.spring.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.HeldPartition;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;

/**
 * The partition groups of the application's {@code @OnPartitions} methods. Participates from the
 * start of the application, or an earlier call, until its web server has stopped and those methods
 * have returned. Thread-safe.
 */
public final class PartitionGroups implements SmartLifecycle, DisposableBean {
  private static final Logger log = LoggerFactory.getLogger(PartitionGroups.class);

  private final Supplier<Coordination> coordination;
  private final Supplier<String> self;
  private final Duration undecidedWait;
  private final Map<String, Integer> counts = new ConcurrentHashMap<>();

  /** Entries stay after a stop, because their calls may still be running. */
  private final Map<String, JoinedGroup> joined = new ConcurrentHashMap<>();

  /** Not a monitor: joining may wait for the store's locks, which would pin a virtual thread. */
  private final Lock lock = new ReentrantLock();

  /** The groups that have been joined since the last stop. */
  @GuardedBy("lock")
  private final Set<String> active = new HashSet<>();

  private final List<Consumer<String>> nameListeners = new CopyOnWriteArrayList<>();
  private volatile boolean running;
  private volatile boolean stopped;

  /**
   * Joins no group before it is started.
   *
   * @param self the name under which this instance joins
   * @param undecidedWait how long runs wait while the owners are undecided
   */
  public PartitionGroups(
      Supplier<Coordination> coordination, Supplier<String> self, Duration undecidedWait) {
    this.coordination = coordination;
    this.self = self;
    this.undecidedWait = undecidedWait;
  }

  /** Joins the group at the start, or now if that is over. Does not block. */
  public void join(String name, int count) {
    if (counts.putIfAbsent(name, count) == null) {
      nameListeners.forEach(listener -> listener.accept(name));
    }
    if (running) {
      enter(name, count);
    }
  }

  /** Whether this instance has joined the group, or will at the start. */
  public boolean contains(String name) {
    return counts.containsKey(name);
  }

  private void enter(String name, int count) {
    lock.lock();
    try {
      if (!stopped && !active.contains(name)) {
        JoinedGroup group =
            new JoinedGroup(coordination.get().partitions(name, count), self.get(), undecidedWait);
        group.join();
        active.add(name);
        joined.put(name, group);
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Calls {@code job} on this thread, if this instance {@link #contains} the group.
   *
   * @param partition the one to call it for, or null for each owned partition
   */
  public void run(
      String name, @Nullable HeldPartition partition, @Nullable Schedule schedule, PartitionJob job)
      throws Throwable {
    Integer count = counts.get(name);
    if (count == null) {
      return;
    }
    enter(name, count);
    JoinedGroup group = joined.get(name);
    if (group != null && partition != null) {
      group.runIfOwned(partition, job);
    } else if (group != null) {
      group.runForEach(schedule, job);
    }
  }

  /** The status of each group, sorted by name. Never blocks. */
  public Map<String, GroupStatus> statuses() {
    Map<String, GroupStatus> statuses = new TreeMap<>();
    counts.keySet().forEach(name -> statuses.put(name, status(name)));
    return statuses;
  }

  GroupStatus status(String name) {
    JoinedGroup group = joined.get(name);
    return group == null ? GroupStatus.notJoined(counts.getOrDefault(name, 0)) : group.status();
  }

  /** Calls {@code listener} at least once for each present and future group. */
  void forEachName(Consumer<String> listener) {
    nameListeners.add(listener);
    counts.keySet().forEach(listener);
  }

  @Override
  public void start() {
    stopped = false;
    running = true;
    counts.forEach(this::enter);
  }

  @Override
  public void stop() {
    await(leave(), JobShutdown.STOP_TIMEOUT);
  }

  @Override
  public void stop(Runnable callback) {
    CompletableFuture<?> unused = leave().whenComplete((left, e) -> callback.run());
  }

  /** A context that fails late in its startup also calls this, without a stop. */
  @Override
  public void destroy() {
    CompletableFuture<Void> left = leave();
    interruptRuns();
    await(left, JobShutdown.DESTROY_TIMEOUT);
  }

  /** Interrupts the running calls. Each partition is still held until its calls have returned. */
  public void interruptRuns() {
    joined.values().forEach(JoinedGroup::interruptRuns);
  }

  private CompletableFuture<Void> leave() {
    List<JoinedGroup> all;
    lock.lock();
    try {
      running = false;
      stopped = true;
      active.clear();
      all = List.copyOf(joined.values());
    } finally {
      lock.unlock();
    }
    return CompletableFuture.allOf(
        all.stream().map(JoinedGroup::leave).toArray(CompletableFuture<?>[]::new));
  }

  private void await(CompletableFuture<Void> left, Duration timeout) {
    JobShutdown.await(
        left,
        timeout,
        () ->
            log.warn(
                "partitions have not been handed over; a running @OnPartitions method may overlap with"
                    + " the next owner once the store closes groups={} waited={}",
                counts.keySet(),
                timeout));
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public int getPhase() {
    return JobShutdown.PHASE;
  }
}
