package io.replistore.raft.internal.io.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.error.AddressInUseException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

/** Bind errors are classified even if the OS reports them in German. */
class TcpPortTest {
  @Test
  void rejected_portIsTaken_isInUse() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      StoreException rejection =
          rejected("127.0.0.1", taken.getLocalPort(), "Die Adresse wird bereits verwendet");

      assertThat(rejection)
          .isInstanceOfSatisfying(
              AddressInUseException.class,
              e -> assertThat(e.address()).isEqualTo("127.0.0.1:" + taken.getLocalPort()));
    }
  }

  @Test
  void rejected_addressOfAnotherMachine_isAConfigurationError() {
    String reason = "Die angeforderte Adresse kann nicht zugewiesen werden";

    assertThat(rejected("192.0.2.1", 7400, reason))
        .isInstanceOfSatisfying(
            InvalidConfigException.class,
            e -> assertThat(e.reason()).contains("cannot be listened on", reason));
  }

  private static StoreException rejected(String host, int port, String reason) {
    return TcpPort.rejected(host, new InetSocketAddress(host, port), new BindException(reason));
  }
}
