package io.replistore.simulator.device;

import io.replistore.core.internal.common.util.DaemonThreadFactory;
import io.replistore.raft.internal.io.transport.ConnectFailure;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.LocalMember;
import io.replistore.raft.internal.io.transport.Network;
import io.replistore.raft.internal.io.transport.NetworkPort;
import io.replistore.raft.internal.io.transport.RemoteMember;
import io.replistore.simulator.runtime.Killed;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** One member's port. As over TCP, it has a network thread of its own, which appends inline. */
final class Port implements NetworkPort {
  private static final long SECOND = 1_000_000_000;
  private static final int CONNECT_ATTEMPTS = 3;
  private static final long HANDSHAKE_NANOS_MAX = 10 * SECOND;

  private final Fabric fabric;
  private final String machine;
  private final LocalMember local;
  private final Network.Acceptor acceptor;
  private final DaemonThreadFactory threads;
  private final ScheduledThreadPoolExecutor loop;
  private boolean isClosed;

  Port(Fabric fabric, String machine, LocalMember local, Network.Acceptor acceptor) {
    this.fabric = fabric;
    this.machine = machine;
    this.local = local;
    this.acceptor = acceptor;
    threads = DaemonThreadFactory.named("replistore-" + local.name() + "-network");
    loop = new ScheduledThreadPoolExecutor(1, threads);
    loop.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  String machine() {
    return machine;
  }

  LocalMember local() {
    return local;
  }

  ConnectionListener accept(String from) {
    return acceptor.accept(from);
  }

  /** Runs {@code task} on the network thread, unless the port is closed by then. */
  void schedule(long nanos, Runnable task) {
    if (!isClosed) {
      Runnable unlessClosed =
          () -> {
            if (!isClosed) {
              runChecked(task);
            }
          };
      var _ = loop.schedule(unlessClosed, nanos, TimeUnit.NANOSECONDS);
    }
  }

  /** The executor would swallow the exception. */
  private static void runChecked(Runnable task) {
    try {
      task.run();
    } catch (Killed e) {
      throw e;
    } catch (RuntimeException | Error e) {
      World.current().scheduler().fail(new AssertionError("a network thread threw " + e, e));
    }
  }

  @Override
  public void connect(RemoteMember to, ConnectionListener listener) {
    Endpoint client = new Endpoint(fabric, this, listener);
    String other = fabric.machineAt(to.address());
    long transit = fabric.transitNanos(machine, other, 0);
    if (fabric.isLossy(machine, other) && 2 * transit > CONNECT_ATTEMPTS * SECOND) {
      // The connect timeout ends the retransmissions, which could outlast the fault by minutes.
      schedule(CONNECT_ATTEMPTS * SECOND, () -> connect(client, to, CONNECT_ATTEMPTS + 1));
    } else {
      schedule(2 * transit, () -> connect(client, to, 1));
    }
  }

  private void connect(Endpoint client, RemoteMember to, int attempt) {
    String other = fabric.machineAt(to.address());
    Port server = fabric.at(to.address());
    if (attempt > CONNECT_ATTEMPTS) {
      client.end(ConnectFailure.INCONCLUSIVE, "connection timed out");
    } else if (fabric.isCut(machine, other) || fabric.isCut(other, machine)) {
      schedule(SECOND, () -> connect(client, to, attempt + 1));
    } else if (server == null || fabric.refuses(machine, other)) {
      client.end(ConnectFailure.NOT_RUNNING, "connection refused");
    } else {
      client.greet(server, to);
      schedule(HANDSHAKE_NANOS_MAX, client::endUnlessOpen);
    }
  }

  @Override
  public Optional<Executor> ownThread() {
    return Optional.of(task -> {
      if (isClosed) {
        throw new RejectedExecutionException("the port is closed");
      }
      loop.execute(() -> runChecked(task));
    });
  }

  /** Ends its connections without calling their listeners. */
  void disconnect() {
    isClosed = true;
    fabric.remove(this);
  }

  @Override
  public void close() {
    disconnect();
    loop.shutdown();
    while (!threads.isInside() && !loop.isTerminated()) {
      World.current().scheduler().caller().delay(SECOND / 1_000);
    }
  }
}
