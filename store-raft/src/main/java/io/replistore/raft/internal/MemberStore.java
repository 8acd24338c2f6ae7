package io.replistore.raft.internal;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.engine.StoreEngine;
import io.replistore.core.engine.compaction.QuotaManager;
import io.replistore.core.engine.state.LocalState;
import io.replistore.core.engine.state.StoreThreads;
import io.replistore.core.members.MemberEntry;
import io.replistore.core.memory.MemoryBudget;
import io.replistore.core.storage.OrderedStorage;
import io.replistore.core.storage.memory.InMemoryStorage;
import io.replistore.core.util.Closer;
import io.replistore.core.util.ThreadFailures;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.disk.DamagedDirectory;
import io.replistore.raft.internal.jraft.MemberDisk;
import io.replistore.raft.internal.membership.ForwardingCluster;
import io.replistore.raft.internal.memory.MemoryDisk;
import io.replistore.raft.internal.repair.PeerReports;
import io.replistore.raft.internal.repair.Repairer;
import io.replistore.raft.internal.snapshot.SnapshotCounts;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The components that last as long as the application's handle: the local state, the engine and the
 * threads that run application code. A repair replaces the disk and the {@link MemberAssembly}
 * beneath them.
 */
final class MemberStore implements Repairer.Member, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(MemberStore.class);

  private final RaftStoreConfig config;
  private final MemberEnvironment environment;
  private final LongFunction<SnapshotCounts> counts;
  private final boolean repairs;
  private final Closer closer = new Closer();
  private final CloseDeadline deadline;
  private final ForwardingServices current = new ForwardingServices();
  private final ThreadFailures failures = new ThreadFailures();
  private final StoreThreads threads;
  private final LocalState state;
  private final ForwardingCluster cluster;
  private final ReplicatedStore store;

  // Replaced by the repair thread.
  private volatile MemberDisk disk;
  private volatile RaftThreads raftThreads;
  private volatile Members members;

  /** What kept the disk or the state from opening. */
  private @Nullable CorruptionException damage;

  /**
   * Opens the member. On failure, closes everything that was already opened.
   *
   * @param counts creates the snapshot counter from the index of the newest snapshot
   * @param repairs whether a damaged data directory is replaced
   * @param onClose runs when the application closes the store
   */
  MemberStore(
      RaftStoreConfig config,
      MemberEnvironment environment,
      LongFunction<SnapshotCounts> counts,
      boolean repairs,
      Runnable onClose) {
    this.config = config;
    this.environment = environment;
    this.counts = counts;
    this.repairs = repairs;
    members = Members.of(config);
    deadline = new CloseDeadline(threadPrefix(), this::progress);
    try (ThreadFailures.Scope unused = failures.enter()) {
      disk = openDisk();
      addLimited(() -> disk.close());
      threads = new StoreThreads(threadPrefix(), 2, environment.gate()::pass);
      closer.add(() -> deadline.runInOrder(threads::close));
      raftThreads = newRaftThreads();
      addLimited(() -> raftThreads.close());
      state = openState();
      closer.add(this::closeState);
      state.serving().admitThrough(environment.gate()::pass);
      config.tls().ifPresent(tls -> state.certificates().monitor("peer", tls::sslContext));
      config
          .tls()
          .flatMap(tls -> tls.outgoing())
          .ifPresent(tls -> state.certificates().monitor("peer", tls::sslContext));
      Repairer repairer = new Repairer(config, repairs, state, this);
      current.set(newParts(damage));
      addLimited(() -> current.get().close());
      cluster = new ForwardingCluster(current.get().cluster());
      closer.add(cluster::close);
      QuotaManager space =
          new QuotaManager(
              config.autoCompaction(),
              state,
              current,
              current,
              () -> current.get().isLeading(),
              config.requestTimeout());
      closer.add(space::close);
      store = newStore(space, onClose);
      addLimited(repairer::close);
      closer.add(failures::close);
      failures.stopBy(state::stopAfterError);
      repairer.start();
    } catch (CorruptionException e) {
      closer.run();
      throw Repairer.withRemedy(e, config);
    } catch (RuntimeException | Error e) {
      closer.run();
      throw e;
    }
  }

  /** Adds a closing step that a hung disk can block. */
  private void addLimited(Runnable step) {
    closer.add(() -> deadline.runLimited(step));
  }

  private long progress() {
    return state.machine().appliedIndex() + disk.fileBytes();
  }

  private RaftThreads newRaftThreads() {
    return new RaftThreads(threadPrefix(), threads.newTicker(), environment.gate());
  }

  private String threadPrefix() {
    return "replistore-" + config.self() + "-";
  }

  /** A member whose disk cannot be opened still needs a stand-in, to query the other members. */
  private MemberDisk openDisk() {
    try {
      return environment.disks().apply(config);
    } catch (CorruptionException e) {
      DamagedDirectory directory = new DamagedDirectory(config);
      if (!repairs || !directory.isOfMember()) {
        throw e;
      }
      damage = e;
      MemoryDisk standIn = new MemoryDisk(config.dataDirectory());
      directory.identify(standIn);
      return standIn;
    }
  }

  private LocalState openState() {
    try {
      return newState(disk.openState());
    } catch (CorruptionException e) {
      if (!repairs) {
        throw e;
      }
      damage = e;
      return newState(new InMemoryStorage());
    }
  }

  private LocalState newState(OrderedStorage storage) {
    return new LocalState(
        config.self(),
        config.limits(),
        storage,
        MemoryBudget.ofMember(config.memoryBytes()).withCacheBytes(config.cacheBytes()),
        threads.ticker(),
        threads.ofState(),
        current);
  }

  private MemberAssembly newParts(@Nullable CorruptionException found) {
    return new MemberAssembly(
        config,
        environment,
        counts,
        new MemberAssembly.Base(
            members, disk, state, raftThreads, threads, current::notifyLeases, found));
  }

  private StoreEngine newStore(QuotaManager space, Runnable onClose) {
    return new StoreEngine(
        state,
        new StoreEngine.Seams(
            space.writes(),
            current,
            current,
            cluster,
            current,
            threads.callbacks(),
            threads.dispatch(),
            config.requestTimeout(),
            config.sessionTtl(),
            onClose,
            () -> threads.isInside() || raftThreads.isInside() || deadline.isInside()));
  }

  ReplicatedStore store() {
    return store;
  }

  MemberAssembly parts() {
    return current.get();
  }

  /** Rejects new requests and fails pending ones. */
  void reject() {
    cluster.close();
    parts().reject();
  }

  @Override
  public List<MemberId> voters() {
    Stream<MemberId> returning =
        members.table().members().stream().filter(MemberEntry::returning).map(MemberEntry::id);
    return Stream.concat(members.voters().stream(), returning).distinct().toList();
  }

  @Override
  public CompletableFuture<PeerReports> collectReports() {
    return parts().collectReports();
  }

  @Override
  public void restartEmpty(long clusterRevision) {
    parts().close();
    raftThreads.close();
    long revision = state.machine().appliedIndex() == 0 ? 0 : state.store().revision();
    state.restartOn(
        () -> {
          disk.close();
          new DamagedDirectory(config).setAside(revision, clusterRevision);
          disk = environment.disks().apply(config);
          return disk.openState();
        });
    members = Members.of(config);
    raftThreads = newRaftThreads();
    current.set(newParts(null));
    cluster.switchTo(parts().cluster());
  }

  @Override
  public void retire() {
    try {
      disk.recordReplacement(
          "this data directory is obsolete: the member now uses a newer one. Delete this one, and start it empty only if the other instance is gone");
    } finally {
      parts().node().onRemoved();
    }
  }

  @Override
  public CompletableFuture<Void> catchUp() {
    return members.table().isEmpty() || members.present().isEmpty()
        ? CompletableFuture.failedFuture(new UnavailableException("not readmitted yet"))
        : current.await(config.requestTimeout());
  }

  private void closeState() {
    StoreException failure = state.serving().failure();
    boolean isCrash = environment.gate().isEnded() || failure != null;
    deadline.runLimited(state.compactor()::stop);
    try {
      state.endServing(); // On this thread, which may be that of a listener.
    } finally {
      // Closing flushes the data, so the next start need not apply the end of the log again.
      deadline.runLimited(isCrash ? state::abandon : state::close);
    }
  }

  @Override
  public void close() {
    if (!raftThreads.isInside()) { // Another thread would wait for this one.
      deadline.begin();
    }
    try {
      deadline.runLimited(() -> parts().transferVote());
    } finally {
      threads.beginClosing();
      closer.run();
    }
    if (!deadline.end()) {
      log.error(
          "closing makes no progress and continues in the background; the data directory stays locked until the disk responds store={} member={} path={} limit={}",
          config.clusterName(),
          config.self(),
          config.dataDirectory(),
          CloseDeadline.LIMIT);
    }
  }
}
