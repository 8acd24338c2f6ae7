package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.NeedsSockets;
import io.replistore.raft.internal.common.wire.Hostile;
import io.replistore.raft.internal.common.wire.Marker;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Serialized objects from peers are never instantiated, and the store keeps serving. */
class HostilePeerTest {
  @TempDir Path root;

  @Test
  @NeedsSockets
  void write_oneMemberRespondsWithObjects_succeedsAndNothingIsInstantiated() throws IOException {
    TcpCluster cluster = new TcpCluster(root, 3, o -> o.electionTimeout(Duration.ofMillis(200)));
    try (Hostile.Server hostile = new Hostile.Server(port(cluster, "c"), "c");
        cluster) {
      cluster.bootstrap(List.of("a", "b"));
      cluster.leader();
      await()
          .ignoreExceptions()
          .until(() -> {
            cluster.any().kv().put("k", "v");
            return hostile.responses() > Hostile.bodies().size();
          });

      cluster.get(cluster.leader()).kv().put("last", "1");
      cluster.all().forEach(s -> assertThat(s.kv().get("last").utf8()).isEqualTo("1"));
      assertThat(Marker.Witness.EVENTS).hasValue(0);
    }
  }

  @Test
  void request_holdsObject_nothingIsInstantiatedAndTheStoreContinues() throws IOException {
    try (TcpCluster cluster = TcpCluster.open(root, 1)) {
      ReplicatedStore store = cluster.get("a");
      String name = cluster.config("a").build().clusterName();
      int id = 0;
      for (Hostile.Body body : Hostile.bodies()) {
        // The IDs begin at 1, because a request with the ID 0 gets no response.
        send(port(cluster, "a"), Hostile.handshake(name, "b", "a"), Hostile.request(++id, body));
        store.kv().put("k", "v" + id);
      }
      assertThat(store.kv().get("k").utf8()).isEqualTo("v" + id);
      assertThat(Marker.Witness.EVENTS).hasValue(0);
    }
  }

  /** Sends both and waits until each has a response or the connection is closed. */
  private static void send(int port, byte[] handshake, byte[] frame) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        DataInputStream in = new DataInputStream(socket.getInputStream())) {
      socket.getOutputStream().write(handshake);
      assertThat(Hostile.read(in)[6]).isZero();
      socket.getOutputStream().write(frame);
      Hostile.read(in);
    } catch (EOFException e) {
      // The member may close the connection.
    }
  }

  private static int port(TcpCluster cluster, String member) {
    return Integer.parseInt(cluster.address(member).split(":")[1]);
  }
}
