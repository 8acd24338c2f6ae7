package io.replistore.raft.internal.transport.tcp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.raft.internal.transport.CallFailedException;
import io.replistore.raft.internal.transport.CallListener;
import io.replistore.raft.internal.transport.Peers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class TcpConnectionTest {
  private final String there = "127.0.0.1:" + TcpEnds.freePort();
  private final List<String> answers = new CopyOnWriteArrayList<>();

  /** Entries of the log are sent by that thread and by others, in turns. */
  @Test
  void send_onTheThreadOfTheNetwork_doesNotOvertakeWhatAnotherHasSent() {
    try (TcpEnds ends = new TcpEnds()) {
      ends.open("b", there, Optional.empty());
      Peers peers = ends.open("a", "127.0.0.1:" + TcpEnds.freePort(), Optional.empty());
      assertThat(TcpEnds.call(peers, there, "connected")).isEqualTo("connected");
      CompletableFuture<Void> isSent = new CompletableFuture<>();

      peers
          .ownThread()
          .orElseThrow()
          .execute(
              () -> {
                isSent.join();
                send(peers, "second");
              });
      send(peers, "first");
      isSent.complete(null);

      await().until(() -> answers.size() == 2);
      assertThat(answers).containsExactly("first", "second");
    }
  }

  private void send(Peers from, String text) {
    CallListener listener =
        new CallListener() {
          @Override
          public void onAnswer(int type, byte[] body) {
            answers.add(new String(body, UTF_8));
          }

          @Override
          public void onFailure(CallFailedException failure) {
            answers.add(failure.getMessage());
          }
        };
    try {
      from.call(there, 1, text.getBytes(UTF_8), Duration.ofMinutes(1), listener);
    } catch (CallFailedException e) {
      listener.onFailure(e);
    }
  }
}
