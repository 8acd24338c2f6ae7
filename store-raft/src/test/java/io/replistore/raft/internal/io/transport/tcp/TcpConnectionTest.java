package io.replistore.raft.internal.io.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.raft.internal.io.transport.call.Peers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TcpConnectionTest {
  private final String there = "127.0.0.1:" + TcpEnds.freePort();
  private final List<String> responses = new CopyOnWriteArrayList<>();

  /** Log entries are sent alternately by the network thread and by other threads. */
  @Test
  void send_onTheNetworkThread_doesNotOvertakeOtherThreads() {
    try (TcpEnds ends = new TcpEnds()) {
      ends.open("b", there, Optional.empty());
      Peers peers = ends.open("a", "127.0.0.1:" + TcpEnds.freePort(), Optional.empty());
      assertThat(TcpEnds.call(peers, there, "connected")).isEqualTo("connected");
      CompletableFuture<Void> isSent = new CompletableFuture<>();

      peers
          .ownThread()
          .orElseThrow()
          .execute(() -> {
            isSent.join();
            send(peers, "second");
          });
      send(peers, "first");
      isSent.complete(null);

      await().until(() -> responses.size() == 2);
      assertThat(responses).containsExactly("first", "second");
    }
  }

  @Test
  void send_shortFrameOnAnIdleConnection_doesNotNeedTheNetworkThread() {
    try (TcpEnds ends = new TcpEnds();
        TcpEnds others = new TcpEnds()) {
      others.open("b", there, Optional.empty());
      Peers peers = ends.open("a", "127.0.0.1:" + TcpEnds.freePort(), Optional.empty());
      assertThat(TcpEnds.call(peers, there, "connected")).isEqualTo("connected");
      CompletableFuture<Void> isReceived = new CompletableFuture<>();
      peers.ownThread().orElseThrow().execute(isReceived::join);

      try {
        send(peers, "short");

        await().until(() -> others.requests.get() == 2);
      } finally {
        isReceived.complete(null);
      }
    }
  }

  /** The socket fills up, so a caller's own write ends in the middle of a frame. */
  @Test
  void send_peerDoesNotReadForAWhile_shortFramesArriveWholeAndInOrder() {
    try (TcpEnds ends = new TcpEnds()) {
      Peers theirs = ends.open("b", there, Optional.empty());
      Peers peers = ends.open("a", "127.0.0.1:" + TcpEnds.freePort(), Optional.empty());
      assertThat(TcpEnds.call(peers, there, "connected")).isEqualTo("connected");
      List<String> texts = IntStream.range(0, 6_000).mapToObj(i -> i + "x".repeat(990)).toList();
      CompletableFuture<Void> isSent = new CompletableFuture<>();
      theirs.ownThread().orElseThrow().execute(isSent::join);

      texts.forEach(text -> send(peers, text));
      isSent.complete(null);

      await().until(() -> responses.size() == texts.size());
      assertThat(responses).isEqualTo(texts);
    }
  }

  private void send(Peers from, String text) {
    CompletableFuture<Void> _ = TcpEnds.send(from, there, text).thenAccept(responses::add);
  }
}
