package io.replistore.raft.internal.io.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsSockets;
import io.replistore.raft.TlsConfig;
import io.replistore.raft.internal.io.transport.call.Peers;
import io.replistore.raft.internal.tls.TestCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Distinguishes a proxy without its member from a running member that closes the connection. */
@NeedsSockets
class SidecarTest {
  private final TcpEnds ends = new TcpEnds();
  private final String own = "127.0.0.1:" + TcpEnds.freePort();
  private final String other = "127.0.0.1:" + TcpEnds.freePort();

  @AfterEach
  void close() {
    ends.close();
  }

  private static Optional<TlsConfig> tls(boolean isOn) {
    return isOn ? Optional.of(TestCertificates.config("member", "ca")) : Optional.empty();
  }

  @ParameterizedTest
  @CsvSource({"false,false", "false,true", "true,false", "true,true"})
  void call_proxyAcceptsAndCloses_isNoProofThatTheMemberIsDown(boolean hasTls, boolean resets)
      throws IOException {
    Peers caller = ends.open("a", own, tls(hasTls));
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      String address = "127.0.0.1:" + proxy.getLocalPort();
      CompletableFuture<String> result = TcpEnds.send(caller, address, "x");
      try (Socket accepted = proxy.accept()) {
        assertThat(accepted.getInputStream().read(new byte[16 << 10])).isPositive();
        accepted.setSoLinger(resets, 0);
      }

      assertThat(result.join()).isNotEqualTo("x");
      assertThat(caller.closesConnections(address)).isTrue();
      assertThat(caller.isNotRunning(address)).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void call_onlyOneSideUsesTls_isNotTakenForAProxy(boolean hasTls) {
    Peers caller = ends.open("a", own, tls(hasTls));
    Peers member = ends.open("b", other, tls(!hasTls));
    assertThat(TcpEnds.call(member, own, "x")).isNotEqualTo("x");
    ends.awaitRejection("");

    assertThat(TcpEnds.call(caller, other, "x")).isNotEqualTo("x");
    assertThat(caller.closesConnections(other)).isFalse();
  }

  @Test
  void call_ourCertificateIsRejected_isNotTakenForAProxy() {
    ends.open("b", other, tls(true));
    Peers caller = ends.open("a", own, Optional.of(TestCertificates.config("stranger", "ca")));

    assertThat(TcpEnds.call(caller, other, "x")).isNotEqualTo("x");
    assertThat(caller.closesConnections(other)).isFalse();
  }
}
