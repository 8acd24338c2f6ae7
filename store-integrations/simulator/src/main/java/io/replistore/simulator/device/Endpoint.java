package io.replistore.simulator.device;

import io.replistore.raft.internal.io.transport.ConnectFailure;
import io.replistore.raft.internal.io.transport.Connection;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.Frame;
import io.replistore.raft.internal.io.transport.HandshakeRejection;
import io.replistore.raft.internal.io.transport.Hello;
import io.replistore.raft.internal.io.transport.RemoteMember;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One end of a connection, with everything that is on its way to it. */
final class Endpoint implements Connection {
  private static final long UNREAD_BYTES_MAX = 64L << 20;

  /** A frame or a step of the protocol. */
  private record Segment(long dueNanos, int bytes, Runnable arrival) {}

  private final Fabric fabric;
  private final Port port;
  private final boolean isClient;
  private final ArrayDeque<Segment> inbox = new ArrayDeque<>();

  /** Null at the server until it has accepted the handshake. */
  private @Nullable ConnectionListener listener;

  private Endpoint peer = this;
  private long unreadBytes;
  private boolean isOpen;
  private boolean isEnded;
  private boolean isReading = true;

  Endpoint(Fabric fabric, Port port, @Nullable ConnectionListener listener) {
    this.fabric = fabric;
    this.port = port;
    this.listener = listener;
    isClient = listener != null;
  }

  Port port() {
    return port;
  }

  /** Whether this is the end at {@code from} of a connection that it has opened to {@code to}. */
  boolean connects(String from, String to) {
    return isClient && port.machine().equals(from) && peer.port.machine().equals(to);
  }

  /** Begins the handshake. */
  void greet(Port server, RemoteMember to) {
    peer = new Endpoint(fabric, server, null);
    peer.peer = this;
    fabric.add(this);
    fabric.add(peer);
    Hello hello = Hello.of(port.local(), to);
    transmit(() -> peer.onHello(hello));
  }

  private void onHello(Hello hello) {
    Optional<HandshakeRejection> rejection = hello.rejectedBy(port.local());
    if (rejection.isPresent()) {
      transmit(() -> peer.onRejected(rejection.get()));
    } else {
      listener = port.accept(hello.from());
      transmit(peer::open);
      open();
    }
  }

  private void onRejected(HandshakeRejection rejection) {
    if (listener != null) {
      listener.onRejected(rejection);
    }
    end(rejection.failure(), rejection.text());
  }

  private void open() {
    isOpen = true;
    if (listener != null) {
      listener.onOpen(this);
    }
  }

  @Override
  public boolean send(Frame frame) {
    if (isEnded || (peer.unreadBytes > 0 && peer.unreadBytes + frame.length() > UNREAD_BYTES_MAX)) {
      return false;
    }
    fabric.onFrame();
    byte[] bytes = frame.encode();
    if (fabric.resets(port.machine(), peer.port.machine())) {
      reset();
    } else {
      transmit(bytes.length, Fabric.nominalBytes(frame), () -> peer.onFrame(bytes));
    }
    return true;
  }

  private void onFrame(byte[] bytes) {
    try {
      if (listener != null) {
        listener.onFrame(Frame.decode(ByteBuffer.wrap(bytes)));
      }
    } catch (Frame.MalformedException e) {
      throw new AssertionError(e);
    }
  }

  private void transmit(Runnable step) {
    transmit(0, 0, step);
  }

  private void transmit(int bytes, int nominalBytes, Runnable arrival) {
    if (!peer.isEnded) {
      long transit = fabric.transitNanos(port.machine(), peer.port.machine(), nominalBytes);
      peer.inbox.add(new Segment(fabric.now() + transit, bytes, arrival));
      peer.unreadBytes += bytes;
      peer.port.schedule(transit, peer::deliver);
    }
  }

  private void deliver() {
    while (isReading && isFirstDue() && !fabric.isCut(peer.port.machine(), port.machine())) {
      Segment segment = inbox.remove();
      unreadBytes -= segment.bytes;
      segment.arrival.run();
    }
  }

  private boolean isFirstDue() {
    return !inbox.isEmpty() && inbox.element().dueNanos <= fabric.now();
  }

  /** Continues after a fault. */
  void resume(boolean resetsIfStalled) {
    if (isFirstDue() && resetsIfStalled) {
      peer.reset();
    } else if (isFirstDue()) {
      port.schedule(0, this::deliver);
    }
  }

  /** Loses what is on its way to the peer, and all that would follow. */
  void reset() {
    peer.disconnect();
    peer.port.schedule(0, () -> peer.notifyEnd(ConnectFailure.INCONCLUSIVE, "connection reset"));
  }

  @Override
  public void setReading(boolean reading) {
    isReading = reading;
    resume(false);
  }

  @Override
  public void close(String reason) {
    port.schedule(0, () -> end(ConnectFailure.INCONCLUSIVE, reason));
  }

  void endUnlessOpen() {
    if (!isOpen) {
      end(ConnectFailure.INCONCLUSIVE, "the handshake timed out");
    }
  }

  /** On the network thread. */
  void end(ConnectFailure failure, String reason) {
    disconnect();
    notifyEnd(failure, reason);
  }

  private void notifyEnd(ConnectFailure failure, String reason) {
    ConnectionListener last = listener;
    listener = null;
    if (last != null && isOpen) {
      last.onClosed(reason);
    } else if (last != null) {
      last.onConnectFailed(failure, reason);
    }
  }

  /** Stops receiving, and lets the peer know after the frames that were already sent. */
  void disconnect() {
    if (!isEnded) {
      isEnded = true;
      inbox.clear();
      unreadBytes = 0;
      fabric.remove(this);
      transmit(() -> peer.end(ConnectFailure.INCONCLUSIVE, "closed by the other side"));
    }
  }
}
