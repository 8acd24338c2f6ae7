package io.replistore.simulator.remote;

import io.replistore.client.internal.transport.Address;
import io.replistore.client.internal.transport.Connection;
import io.replistore.client.internal.transport.Loop;
import io.replistore.client.internal.transport.Target;
import io.replistore.client.internal.transport.Transport;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.time.SystemTicker;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.io.transport.LocalMember;
import io.replistore.raft.internal.io.transport.NetworkPort;
import io.replistore.raft.internal.io.transport.RemoteMember;
import io.replistore.simulator.device.World;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** A client's network in the simulator. The thread of its port is the client's loop. */
public final class SimulatedTransport implements Transport, Loop {
  private final Function<Target, List<InetAddress>> names;
  private final Function<InetAddress, InetAddress> balancer;
  private final NetworkPort port;
  private final Executor events;
  private final SystemTicker timers;
  private Thread thread;

  /** {@code balancer} gives the server that a new connection to an address reaches. */
  public SimulatedTransport(
      String name,
      Function<Target, List<InetAddress>> names,
      Function<InetAddress, InetAddress> balancer) {
    this.names = names;
    this.balancer = balancer;
    port =
        World.current()
            .fabric()
            .open(
                new LocalMember(Packet.PROTOCOL, name, name, "", 0),
                from -> {
                  throw new AssertionError(from + " has connected to a client");
                });
    events = port.ownThread().orElseThrow();
    events.execute(() -> thread = Thread.currentThread());
    timers = new SystemTicker(name + "-timers");
  }

  @Override
  public Loop loop() {
    return this;
  }

  @Override
  public CompletableFuture<List<Address>> resolve(Target target) {
    return CompletableFuture.supplyAsync(
        () -> names.apply(target).stream().map(ip -> new Address(target, ip)).toList(), this::post);
  }

  @Override
  public CompletableFuture<Connection> connect(Address address, Runnable onLost) {
    RemoteMember server = new RemoteMember(balancer.apply(address.ip()).getHostAddress(), "");
    return CompletableFuture.supplyAsync(
        () -> new ClientConnection(this, listener -> port.connect(server, listener), onLost),
        this::post);
  }

  @Override
  public boolean isCurrent() {
    return Thread.currentThread() == thread;
  }

  @Override
  public void execute(Runnable task) {
    events.execute(task);
  }

  /** As {@link #execute}, but drops the task after the close. */
  void post(Runnable task) {
    boolean _ = Tasks.isTaken(events, task);
  }

  @Override
  public long nanos() {
    return System.nanoTime();
  }

  @Override
  public Ticker.Timer schedule(Duration delay, Runnable task) {
    boolean[] isCancelled = {false};
    Runnable unlessCancelled =
        () -> {
          if (!isCancelled[0]) {
            task.run();
          }
        };
    Ticker.Timer timer = timers.schedule(delay, () -> post(unlessCancelled));
    return () -> {
      isCancelled[0] = true;
      timer.cancel();
    };
  }

  @Override
  public void close() {
    timers.close();
    port.close();
  }
}
