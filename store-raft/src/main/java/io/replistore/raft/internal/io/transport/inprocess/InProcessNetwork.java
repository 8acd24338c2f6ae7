package io.replistore.raft.internal.io.transport.inprocess;

import io.replistore.api.error.AddressInUseException;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.LocalMember;
import io.replistore.raft.internal.io.transport.Network;
import io.replistore.raft.internal.io.transport.NetworkPort;
import io.replistore.raft.internal.io.transport.RemoteMember;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An in-process network for members in this JVM, without ports and with fault injection for tests.
 * Members are named by their addresses. Frames are encoded, carried as bytes and decoded, so that
 * nothing is shared by reference; those of one direction of a connection stay in their order.
 *
 * <p>A fault affects all frames that are sent afterwards, also over existing connections. Random
 * decisions have a seed, but runs with the same seed can still differ, because they depend on the
 * order in which threads run.
 */
public final class InProcessNetwork implements Network {
  private final EventLoop loop = new EventLoop();
  private final LinkFaults faults;
  private final Map<String, InProcessPort> ports = new ConcurrentHashMap<>();
  private final Set<InProcessConnection> connections = new CopyOnWriteArraySet<>();

  /** A network without faults. */
  public InProcessNetwork(long seed) {
    faults = new LinkFaults(seed);
  }

  @Override
  public NetworkPort open(LocalMember local, Acceptor acceptor) {
    InProcessPort port = new InProcessPort(this, local, acceptor);
    if (ports.putIfAbsent(local.address(), port) != null) {
      throw new AddressInUseException(local.address());
    }
    loop.acquire();
    return port;
  }

  /**
   * Loses all frames from {@code from} to {@code to}. The two cannot connect to each other either.
   * A connection that has lost a frame is closed when the fault ends.
   */
  public void cut(String from, String to) {
    faults.cut(from, to);
  }

  /**
   * Cuts both directions between {@code member} and all others, including members that are opened
   * later.
   */
  public void isolate(String member) {
    faults.isolate(member);
  }

  /**
   * Loses frames from {@code from} to {@code to} with this probability, from 0 to 1. A connection
   * ends with the first frame that it loses.
   */
  public void lose(String from, String to, double probability) {
    faults.lose(from, to, probability);
  }

  /**
   * Delays each frame from {@code from} to {@code to} by a time from {@code min} to {@code max}.
   */
  public void delay(String from, String to, Duration min, Duration max) {
    faults.delay(from, to, min, max);
  }

  /**
   * Delays all frames to and from {@code member} until it is thawed, as if its process were paused.
   * Its own threads are not paused.
   */
  public void freeze(String member) {
    faults.freeze(member);
  }

  /** Ends {@link #freeze}, and delivers all waiting frames in their order. */
  public void thaw(String member) {
    faults.thaw(member);
    forEachConnection(c -> c.joins(member), InProcessConnection::resume);
  }

  /** Breaks the connections that {@code from} has made to {@code to}; both sides are notified. */
  public void disconnect(String from, String to) {
    forEachConnection(c -> c.isFrom(from, to), c -> c.close("disconnected"));
  }

  /** Ends all faults. Frozen members stay frozen. */
  public void heal() {
    faults.clear();
    forEachConnection(c -> true, InProcessConnection::resume);
  }

  private void forEachConnection(
      Predicate<InProcessConnection> which, Consumer<InProcessConnection> action) {
    connections.stream().filter(which).forEach(action);
  }

  public EventLoop loop() {
    return loop;
  }

  LinkFaults faults() {
    return faults;
  }

  void connect(InProcessPort from, RemoteMember to, ConnectionListener listener) {
    InProcessConnection connection = new InProcessConnection(this, from, to, listener);
    connections.add(connection);
    connection.begin();
  }

  /** The member that is open at an address, or null. */
  @Nullable InProcessPort at(String address) {
    return ports.get(address);
  }

  void onEnded(InProcessConnection connection) {
    connections.remove(connection);
  }

  /** Closes all connections of a member. When this returns, its listeners are no longer called. */
  void close(InProcessPort port) {
    if (!ports.remove(port.local().address(), port)) {
      return;
    }
    loop.runAndWait(
        () -> forEachConnection(c -> c.belongsTo(port), c -> c.end("the other member closed")));
    loop.release();
  }
}
