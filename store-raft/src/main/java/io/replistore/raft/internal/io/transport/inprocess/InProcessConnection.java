package io.replistore.raft.internal.io.transport.inprocess;

import io.replistore.raft.internal.io.transport.ConnectFailure;
import io.replistore.raft.internal.io.transport.Connection;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.Frame;
import io.replistore.raft.internal.io.transport.HandshakeRejection;
import io.replistore.raft.internal.io.transport.Hello;
import io.replistore.raft.internal.io.transport.RemoteMember;
import org.jspecify.annotations.Nullable;

/** A connection in a network of this process. Everything but sending happens on the event loop. */
final class InProcessConnection {
  private final InProcessNetwork network;
  private final InProcessPort from;
  private final RemoteMember to;
  private final ConnectionListener caller;

  // Written on the event loop.
  private volatile boolean ended;

  /** Whether a frame was lost. Nothing more is delivered then, because a stream has no gaps. */
  private volatile boolean hasLostFrame;

  private @Nullable InProcessPort server;
  private @Nullable Direction requests;
  private @Nullable Direction responses;

  InProcessConnection(
      InProcessNetwork network, InProcessPort from, RemoteMember to, ConnectionListener caller) {
    this.network = network;
    this.from = from;
    this.to = to;
    this.caller = caller;
  }

  private String fromAddress() {
    return from.local().address();
  }

  boolean isFrom(String caller, String called) {
    return fromAddress().equals(caller) && to.address().equals(called);
  }

  boolean joins(String member) {
    return fromAddress().equals(member) || to.address().equals(member);
  }

  boolean belongsTo(InProcessPort port) {
    return port.equals(from) || port.equals(server);
  }

  /** Starts to connect. */
  void begin() {
    long delay = network.faults().delayNanos(fromAddress(), to.address());
    network.loop().schedule(this::open, delay);
  }

  private void open() {
    if (ended || requests != null || network.faults().isFrozen(fromAddress(), to.address())) {
      // The member is frozen. Connect when it is thawed.
      return;
    }
    InProcessPort called = network.at(to.address());
    if (from.isClosed() || isCut()) {
      end("the address cannot be reached");
    } else if (called == null || called.isClosed()) {
      end(ConnectFailure.NOT_RUNNING, "nothing listens on the address");
    } else {
      Hello.of(from.local(), to)
          .rejectedBy(called.local())
          .ifPresentOrElse(this::reject, () -> open(called));
    }
  }

  private void reject(HandshakeRejection rejection) {
    caller.onRejected(rejection);
    end(rejection.failure(), rejection.text());
  }

  private boolean isCut() {
    return network.faults().isCut(fromAddress(), to.address())
        || network.faults().isCut(to.address(), fromAddress());
  }

  private void open(InProcessPort called) {
    server = called;
    ConnectionListener accepted = called.accept(from.local().name());
    Direction request = new Direction(this, fromAddress(), to.address(), accepted);
    Direction response = new Direction(this, to.address(), fromAddress(), caller);
    requests = request;
    responses = response;
    accepted.onOpen(new Side(response, request));
    caller.onOpen(new Side(request, response));
  }

  /** Continues after a fault has ended. */
  void resume() {
    network.loop().schedule(this::proceed, 0);
  }

  /**
   * A frame was lost.
   *
   * @param isCut whether the link is cut, so that neither side can notice the loss until the cut
   *     ends
   */
  void onLost(boolean isCut) {
    hasLostFrame = true;
    if (!isCut) {
      resume();
    }
  }

  private void proceed() {
    if (hasLostFrame) {
      end("a frame was lost");
    } else if (requests == null || responses == null) {
      open();
    } else {
      requests.deliver();
      responses.deliver();
    }
  }

  void close(String reason) {
    network.loop().schedule(() -> end(reason), 0);
  }

  /**
   * Reports the end to both sides, except for one that has already closed its port. On the event
   * loop.
   */
  void end(String reason) {
    end(ConnectFailure.INCONCLUSIVE, reason);
  }

  private void end(ConnectFailure failure, String reason) {
    if (ended) {
      return;
    }
    ended = true;
    network.onEnded(this);
    if (!from.isClosed() && requests == null) {
      caller.onConnectFailed(failure, reason);
    } else if (!from.isClosed()) {
      caller.onClosed(reason);
    }
    if (requests != null && server != null && !server.isClosed()) {
      requests.listener().onClosed(reason);
    }
  }

  boolean isEnded() {
    return ended;
  }

  InProcessNetwork network() {
    return network;
  }

  /** One side's view of the connection. */
  private final class Side implements Connection {
    private final Direction out;
    private final Direction in;

    Side(Direction out, Direction in) {
      this.out = out;
      this.in = in;
    }

    @Override
    public boolean send(Frame frame) {
      return out.send(frame);
    }

    @Override
    public void setReading(boolean reading) {
      in.setReading(reading);
    }

    @Override
    public void close(String reason) {
      InProcessConnection.this.close(reason);
    }
  }
}
