package io.replistore.raft.internal;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Term;
import io.replistore.api.cluster.DirectorySummary;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.control.recovery.Recovery;
import io.replistore.raft.internal.data.snapshot.SnapshotCounts;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.jraft.NodeProgress;
import io.replistore.raft.internal.io.jraft.node.MemberNode;
import io.replistore.raft.internal.io.transport.inprocess.InProcessNetwork;
import io.replistore.raft.internal.io.transport.tcp.TcpNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** One member of a cluster, from when it is opened until it is closed or killed. */
public final class RaftMember {
  private static final Log log = Slf4jLog.of(RaftMember.class);

  /** The polling interval while waiting for the log to be applied. */
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  private final RaftStoreConfig config;
  private final PauseGate gate;
  private final MemberStore member;
  private volatile boolean closed;

  /**
   * An interrupt closes the files that are being opened, which may cause any exception; the
   * interrupt is reported instead.
   */
  private RaftMember(
      RaftStoreConfig config,
      MemberEnvironment environment,
      LongFunction<SnapshotCounts> counts,
      boolean repairs,
      Optional<Recovery> recovery) {
    long begin = System.nanoTime();
    this.config = config;
    gate = environment.gate();
    try {
      member =
          new ThreadFailures()
              .whileOpening(() ->
                  new MemberStore(config, environment, counts, repairs, recovery, this::close));
    } catch (RuntimeException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw new UnavailableException("interrupted while opening", e);
      }
      throw e;
    }
    prepare(environment);
    long millis = (System.nanoTime() - begin) / 1_000_000;
    log.info(
        "store opened store={} member={} millis={}", config.clusterName(), config.self(), millis);
  }

  /** The member connects to its peers during the warm-up. */
  private void prepare(MemberEnvironment environment) {
    try {
      // In a simulation, the first seed of a JVM would otherwise differ from the later ones.
      if (environment.network() instanceof TcpNetwork) {
        RequestWarmUp.runOnce();
      }
      member.awaitCurrent();
    } catch (InterruptedException e) {
      store().close();
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted while opening", e);
    } catch (RuntimeException | Error e) {
      store().close();
      throw e;
    }
  }

  /**
   * Opens a member on the disk and the network of this machine; see {@code RaftStore.open}. If that
   * fails, everything that was already opened is closed again.
   *
   * @param alsoBind finds addresses to listen on in addition to the configured ones
   */
  public static ReplicatedStore openStore(
      RaftStoreConfig config, Supplier<List<String>> alsoBind, Optional<Recovery> recovery) {
    MemberEnvironment real = MemberEnvironment.real(config, alsoBind);
    return new RaftMember(config, real, SnapshotCounts::new, config.selfRepair(), recovery).store();
  }

  /** Opens a member on the disk and the network of {@code environment}, without self-repair. */
  public static RaftMember open(RaftStoreConfig config, MemberEnvironment environment) {
    return open(config, environment, SnapshotCounts::new);
  }

  /**
   * Opens a member for tests that observe snapshot steps.
   *
   * @param counts creates the snapshot counter from the index of the newest snapshot
   */
  static RaftMember open(
      RaftStoreConfig config, MemberEnvironment environment, LongFunction<SnapshotCounts> counts) {
    return new RaftMember(config, environment, counts, false, Optional.empty());
  }

  /** The store as its application sees it. Closing it closes this member. */
  public ReplicatedStore store() {
    return member.store();
  }

  /** Its Raft node, for tests. */
  MemberNode node() {
    return member.assembly().node();
  }

  /**
   * Applies the entire log of a data directory, including uncommitted entries, on a member that no
   * peer can reach.
   */
  public static DirectorySummary replay(RaftStoreConfig config) {
    RaftMember alone =
        open(config, MemberEnvironment.onDisk(new InProcessNetwork(0), new PauseGate()));
    try (ReplicatedStore store = alone.store()) {
      LastEntry last = alone.applyAll();
      return new DirectorySummary(
          config.clusterName(),
          config.self(),
          alone.clusterId(),
          store.cluster().members(),
          new Term(last.term()),
          last.index(),
          store.status().revision(),
          List.of());
    }
  }

  private LastEntry applyAll() {
    beginAlone();
    awaitUnlessStopped(() -> node().whenStarted().isDone());
    NodeProgress progress = node().whenStarted().join().progress();
    progress.commitAll();
    long last = progress.lastIndex();
    awaitUnlessStopped(() -> progress.appliedIndex() >= last);
    return new LastEntry(progress.termOf(last), last);
  }

  /** Waits for {@code condition}; throws the member's failure if it stops first. */
  private void awaitUnlessStopped(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      node().checkRuns();
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  /** The cluster ID of this member's data, formatted for display; empty if it has none. */
  public Optional<String> clusterId() {
    long id = member.assembly().clusterId();
    return id == 0 ? Optional.empty() : Optional.of(ClusterId.text(id));
  }

  /** The last entry of a log. */
  private record LastEntry(long term, long index) {}

  /** Shortens the search for an existing cluster, as a request that needs a leader does. */
  public void needLeader() {
    member.assembly().needLeaderWithin(Duration.ZERO);
  }

  public boolean isClosed() {
    return closed;
  }

  /** Bootstraps without waiting for the other initial members, if this one has no data. */
  public void beginAlone() {
    member.assembly().control().bootstrap().beginAlone();
  }

  /**
   * Starts an election as soon as all {@code voters}, including this member, can vote, instead of
   * waiting for the election timeout.
   */
  public void campaign(List<RaftMember> voters) {
    if (voters.size() == 1) {
      beginAlone();
    }
    CompletableFuture<?>[] started =
        voters.stream()
            .map(voter -> voter.node().whenStarted())
            .toArray(CompletableFuture<?>[]::new);
    CompletableFuture<Void> _ =
        CompletableFuture.allOf(started).thenRun(member.assembly().node()::campaign);
  }

  /**
   * Simulates a crash: pending requests fail as indeterminate, nothing more is applied, and data
   * that was not synced or flushed is lost. Threads, files and memory are still released when this
   * returns. The caller must first disconnect this member from the network.
   */
  public void kill() {
    skipDrain();
    member.reject();
    gate.end();
    store().close();
  }

  /** Makes closing its store wait for no worker or job. */
  public void skipDrain() {
    member.store().skipDrain();
  }

  private void close() {
    member.close();
    closed = true;
    log.info("store closed store={} member={}", config.clusterName(), config.self());
  }
}
