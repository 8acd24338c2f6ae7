package io.replistore.raft.testing;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.core.internal.common.util.FailedAssertions;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.RaftMember;
import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.memory.MemoryDisk;
import io.replistore.raft.internal.io.transport.inprocess.InProcessNetwork;
import io.replistore.raft.testing.MemberStateException.State;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One member of a {@link TestCluster}. It exists and keeps its data even while its store is not
 * open.
 *
 * <pre>{@code
 * TestMember leader = cluster.leader();
 * leader.kill();
 * cluster.leader().store().kv().put("/config/rate", "200"); // another member leads now
 * leader.restart();
 * }</pre>
 *
 * <p>Thread-safe. Calls that open, stop, kill, pause or resume the same member are serialized.
 */
public final class TestMember {
  private final String name;
  private final RaftStoreConfig config;
  private final InProcessNetwork network;
  private final FailedAssertions assertions;

  /** The simulated disk; empty if the member uses a real one. */
  private final Optional<MemoryDisk> memory;

  private volatile @Nullable Running running;

  /** Whether it has never been opened, so that no cluster can know it. Guarded by this. */
  private boolean isNew = true;

  /** The state that exists only while the member is open. */
  private record Running(RaftMember member, PauseGate gate) {}

  TestMember(
      String name,
      RaftStoreConfig config,
      InProcessNetwork network,
      Optional<MemoryDisk> memory,
      FailedAssertions assertions) {
    this.name = name;
    this.config = config;
    this.network = network;
    this.memory = memory;
    this.assertions = assertions;
  }

  /** Its name, as in {@link TestCluster#member}. */
  public String name() {
    return name;
  }

  /**
   * The open store of this member. After a {@link #restart} it is another object. If the
   * application closes the store, this is the same as {@link #stop}.
   *
   * @throws MemberStateException if it is down
   */
  public ReplicatedStore store() {
    return require(State.RUNNING, State.PAUSED).member.store();
  }

  /** Whether its store is open, even if it is paused. */
  public boolean isUp() {
    return state() != State.DOWN;
  }

  /** Whether it is paused. */
  public boolean isPaused() {
    return state() == State.PAUSED;
  }

  private State state() {
    Running now = running;
    if (now == null || now.member.isClosed()) {
      return State.DOWN;
    }
    return now.gate.isShut() ? State.PAUSED : State.RUNNING;
  }

  /** Its own status; empty if it is down or paused. */
  Optional<StoreStatus> status() {
    Running now = running;
    if (now == null || state() != State.RUNNING) {
      return Optional.empty();
    }
    try {
      return Optional.of(now.member.store().status());
    } catch (StoreClosedException e) {
      return Optional.empty();
    }
  }

  /** Throws unless the member is in one of two states. */
  private Running require(State required, State orElse) {
    State actual = state();
    Running now = running;
    if (now == null || (actual != required && actual != orElse)) {
      throw new MemberStateException(name, actual, required);
    }
    return now;
  }

  /**
   * Closes the store gracefully: its data is saved, and a leader transfers leadership first. Blocks
   * until everything is released.
   *
   * @throws MemberStateException if it is down or paused; a paused member can only be killed or
   *     resumed
   */
  public synchronized void stop() {
    require(State.RUNNING, State.RUNNING).member.store().close();
    running = null;
  }

  /**
   * Simulates a crash of the member's process, even if it is paused. From the beginning of this
   * call, it sends nothing to other members. Pending requests fail, because their outcome is
   * unknown or the store is closed. Everything that was not synced is lost: the log, the term and
   * the vote are always synced; the data reverts to its last flush, and the rest is replayed from
   * the log after a {@link #restart}. Unlike in a real crash, threads, files and memory are
   * released when this returns.
   *
   * <p>Two kinds of faults are not simulated: torn writes, and writes that are lost although they
   * were synced. If the members use a real disk, a log write that is in progress is completed.
   *
   * @throws MemberStateException if it is down
   */
  public synchronized void kill() {
    Running now = require(State.RUNNING, State.PAUSED);
    network.freeze(address());
    now.member.kill();
    network.thaw(address());
    memory.ifPresent(MemoryDisk::loseUnsynced);
    running = null;
  }

  /**
   * Gives the member an empty disk, as a container without a volume has after each restart. If it
   * is reopened while a majority of the members has data, it recovers everything from them.
   *
   * <p>If a majority loses its disks, the cluster has no leader until it is recovered. If all
   * members lose them, they bootstrap a new cluster.
   *
   * @throws MemberStateException if it is open
   */
  public synchronized void loseDisk() {
    if (state() != State.DOWN) {
      throw new MemberStateException(name, state(), State.DOWN);
    }
    memory.ifPresent(MemoryDisk::clear);
    try {
      DurableFiles.deleteTree(config.dataDirectory());
    } catch (IOException e) {
      throw new StorageException("cannot remove the disk of " + name, e);
    }
  }

  /**
   * Opens the store again with the data that the member has kept. Like {@code RaftStore.open}, this
   * waits until the member has caught up if there is a leader, but not for a quorum.
   *
   * @return the new store
   * @throws MemberStateException if it is open
   */
  public ReplicatedStore restart() {
    return open(config);
  }

  /** Like {@link #restart}, with other options for this run. */
  synchronized ReplicatedStore open(RaftStoreConfig options) {
    if (state() != State.DOWN) {
      throw new MemberStateException(name, state(), State.DOWN);
    }
    PauseGate gate = new PauseGate();
    MemberEnvironment environment =
        memory
            .map(disk -> MemberEnvironment.on(disk, network, gate))
            .orElseGet(() -> MemberEnvironment.onDisk(network, gate));
    Running opened =
        new Running(
            assertions.whileOpening(
                () -> RaftMember.open(options, isNew ? environment : environment.listening())),
            gate);
    isNew = false;
    running = opened;
    return opened.member.store();
  }

  /**
   * Pauses the member, as SIGSTOP or a long garbage collection would pause its process. It sends,
   * receives and applies nothing, calls no listener, and its timers do not run, including those of
   * leases. Calls to its store wait until it is resumed or killed. Connections stay open, and
   * messages from other members are queued. The clock keeps running, so after {@link #resume} the
   * member finds that time has passed.
   *
   * <p>A step that a thread of the member has already begun, such as applying a batch of writes, is
   * completed, but its results are not visible outside. Application calls that are already waiting
   * for a response continue to wait; reads among them fail 5 s after their timeout. The threads of
   * the application itself are not paused.
   *
   * @throws MemberStateException if it is not running
   */
  public synchronized void pause() {
    Running now = require(State.RUNNING, State.RUNNING);
    network.freeze(address());
    now.gate.shut();
  }

  /**
   * Resumes the member after {@link #pause}.
   *
   * @throws MemberStateException if it is not paused
   */
  public synchronized void resume() {
    Running now = require(State.PAUSED, State.PAUSED);
    now.gate.open();
    network.thaw(address());
  }

  /** Closes the store in any state, and without a drain: no member is left to take work over. */
  synchronized void close() {
    if (isPaused()) {
      resume();
    }
    if (isUp()) {
      running().skipDrain();
      stop();
    }
  }

  /** Makes the member campaign as soon as all of {@code voters} can vote. */
  void campaign(List<TestMember> voters) {
    running().campaign(voters.stream().map(TestMember::running).toList());
  }

  /** See {@link RaftMember#needLeader}. */
  void needLeader() {
    Running now = running;
    if (now != null && state() == State.RUNNING) {
      now.member.needLeader();
    }
  }

  private RaftMember running() {
    return require(State.RUNNING, State.RUNNING).member;
  }

  String address() {
    return config.selfAddress();
  }

  @Override
  public String toString() {
    return name;
  }
}
