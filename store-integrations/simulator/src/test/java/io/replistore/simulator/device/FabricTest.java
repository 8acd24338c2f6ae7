package io.replistore.simulator.device;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsProcesses;
import io.replistore.raft.internal.io.transport.Connection;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.Frame;
import io.replistore.raft.internal.io.transport.LocalMember;
import io.replistore.raft.internal.io.transport.RemoteMember;
import io.replistore.simulator.Simulated;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class FabricTest {
  private static final int APPEND = 2;
  private static final int GET_FILE = 6;

  private static Frame frame(Frame.Kind kind, int type, int bodyBytes) {
    return new Frame(kind, type, 1, new byte[bodyBytes]);
  }

  @NeedsProcesses
  @Simulated(seeds = 1)
  void send_largeFrame_takesItsTransferTime() {
    Fabric fabric = World.current().fabric();
    Listener sender = new Listener();
    Listener receiver = new Listener();
    var _ = fabric.open(new LocalMember("c", "b", "b:1", "", 0), from -> receiver);
    fabric
        .open(new LocalMember("c", "a", "a:1", "", 0), from -> receiver)
        .connect(new RemoteMember("b:1", "b"), sender);
    Connection connection = sender.opened.join();
    long sent = fabric.now();

    connection.send(frame(Frame.Kind.REQUEST, APPEND, 32 << 20));

    assertThat(Duration.ofNanos(receiver.received.join() - sent))
        .isGreaterThan(Duration.ofMillis(32));
  }

  @Test
  void nominalBytes_snapshotFileCrossesARoundSize_areTheSame() {
    assertThat(Fabric.nominalBytes(frame(Frame.Kind.RESPONSE, GET_FILE, 65_500)))
        .isEqualTo(Fabric.nominalBytes(frame(Frame.Kind.RESPONSE, GET_FILE, 65_600)))
        .isPositive();
  }

  private static final class Listener implements ConnectionListener {
    final CompletableFuture<Connection> opened = new CompletableFuture<>();
    final CompletableFuture<Long> received = new CompletableFuture<>();

    @Override
    public void onOpen(Connection connection) {
      opened.complete(connection);
    }

    @Override
    public void onFrame(Frame frame) {
      received.complete(World.current().fabric().now());
    }

    @Override
    public void onClosed(String reason) {}
  }
}
