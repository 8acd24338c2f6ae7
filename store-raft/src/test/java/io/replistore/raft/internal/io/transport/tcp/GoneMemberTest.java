package io.replistore.raft.internal.io.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.NeedsSockets;
import io.replistore.raft.TlsConfig;
import io.replistore.raft.internal.io.transport.ConnectFailure;
import io.replistore.raft.internal.io.transport.call.Peers;
import io.replistore.raft.internal.tls.TestCertificates;
import io.replistore.raft.shaded.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recognizes over TCP that another member's process has ended. */
@NeedsSockets
class GoneMemberTest {
  private final TcpEnds ends = new TcpEnds();
  private final Map<String, String> addresses =
      new HashMap<>(Map.of("a", freeAddress(), "b", freeAddress()));
  private final Queue<String> gone = new ConcurrentLinkedQueue<>();

  @AfterEach
  void close() {
    ends.close();
  }

  private static String freeAddress() {
    return "127.0.0.1:" + TcpEnds.freePort();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void memberCloses_isReportedWithoutAnyCall(boolean hasTls) {
    Optional<TlsConfig> tls =
        hasTls ? Optional.of(TestCertificates.config("member", "ca")) : Optional.empty();
    Peers a = ends.open("a", addresses, tls);
    Peers b = ends.open("b", addresses, tls);
    a.whenGone(gone::add);
    a.keepConnected(List.of("b"));
    assertThat(TcpEnds.call(b, "a", "x")).isEqualTo("x");
    // A connection that ends at once is not reopened.
    await().during(Duration.ofMillis(50)).until(() -> a.isConnected("b"));
    assertThat(a.isGone("b")).isFalse();

    b.close();

    await().until(() -> gone.contains("b"));
    assertThat(a.isGone("b")).isTrue();
  }

  @Test
  void addressRefuses_memberIsGoneOnlyAfterItsOwnConnectionHasClosed() {
    Peers b = ends.open("b", Map.copyOf(addresses), Optional.empty());
    addresses.put("b", freeAddress());
    Peers a = ends.open("a", addresses, Optional.empty());
    a.whenGone(gone::add);
    assertThat(TcpEnds.call(b, "a", "x")).isEqualTo("x");

    a.keepConnected(List.of("b"));
    assertThat(TcpEnds.call(a, "b", "x")).isNotEqualTo("x");

    assertThat(a.isNotRunning("b")).isTrue();
    assertThat(a.isGone("b")).isFalse();
    assertThat(gone).isEmpty();
    b.close();
    await().until(() -> gone.contains("b"));
  }

  /** The text depends on the operating system, its language, and the JDK. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Connection refused",
        "Connection refused: getsockopt",
        "Verbindungsaufbau abgelehnt"
      })
  void classify_goesByTheTypeOfTheException(String text) {
    assertThat(Causes.classify(new ConnectException(text))).isEqualTo(ConnectFailure.NOT_RUNNING);
    assertThat(List.of(new ConnectTimeoutException(text), new NoRouteToHostException(text)))
        .allMatch(silence -> Causes.classify(silence) == ConnectFailure.INCONCLUSIVE);
  }
}
