package io.replistore.raft.internal.io.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.NeedsSockets;
import io.replistore.raft.TlsConfig;
import io.replistore.raft.internal.io.transport.ConnectFailure;
import io.replistore.raft.internal.io.transport.call.Peers;
import io.replistore.raft.internal.io.transport.call.Peers.Absence;
import io.replistore.raft.internal.tls.TestCertificates;
import io.replistore.raft.shaded.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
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
  private final Queue<Absence> absences = new ConcurrentLinkedQueue<>();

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
    a.whenAbsent(absences::add);
    a.keepConnected(List.of("b"));
    assertThat(TcpEnds.call(b, "a", "x")).isEqualTo("x");
    // A connection that ends at once is not reopened.
    await().during(Duration.ofMillis(50)).until(() -> a.isConnected("b"));
    assertThat(absences).isEmpty();

    b.close();

    assertThat(awaitRefusal().lasts()).isTrue();
  }

  private Absence awaitRefusal() {
    Absence absence = await().until(absences::peek, Objects::nonNull);
    AtomicBoolean isRefused = new AtomicBoolean();
    absence.ifRefused(() -> isRefused.set(true));
    await().untilTrue(isRefused);
    return absence;
  }

  @Test
  void memberReturnsAndClosesAgain_firstAbsenceIsOver() {
    Peers a = ends.open("a", addresses, Optional.empty());
    a.whenAbsent(absences::add);
    a.keepConnected(List.of("b"));
    Absence first = awaitRefusal();

    try (Peers b = ends.open("b", addresses, Optional.empty())) {
      assertThat(TcpEnds.call(b, "a", "x")).isEqualTo("x");
    }

    await().until(() -> !a.isConnected("b"));
    assertThat(first.lasts()).isFalse();
  }

  @Test
  void addressRefuses_memberIsGoneOnlyAfterItsOwnConnectionHasClosed() {
    Peers b = ends.open("b", Map.copyOf(addresses), Optional.empty());
    addresses.put("b", freeAddress());
    Peers a = ends.open("a", addresses, Optional.empty());
    a.whenAbsent(absences::add);
    assertThat(TcpEnds.call(b, "a", "x")).isEqualTo("x");

    a.keepConnected(List.of("b"));
    assertThat(TcpEnds.call(a, "b", "x")).isNotEqualTo("x");

    assertThat(a.isNotRunning("b")).isTrue();
    assertThat(absences).isEmpty();
    b.close();
    awaitRefusal();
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
