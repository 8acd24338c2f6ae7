package io.replistore.raft.internal.io.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.internal.common.wire.Hostile;
import io.replistore.raft.internal.io.transport.call.Peers;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Connections from non-members are rejected, and the reason is logged. */
class UnidentifiedConnectionsTest {
  private static final int IDLE = 400;

  /**
   * Fewer than the accept backlog, because the OS would make the next client retry after a second.
   */
  private static final int IMMEDIATE = 100;

  private final TcpEnds ends = new TcpEnds();
  private final int port = TcpEnds.freePort();
  private final String address = "127.0.0.1:" + port;

  @AfterEach
  void close() {
    ends.close();
  }

  private void open(TcpLimits limits) {
    ends.open("a", address, Optional.empty(), limits);
  }

  private void openWithTimeouts(Duration handshake, Duration silence) {
    TcpLimits limits = TcpEnds.LIMITS;
    open(
        new TcpLimits(
            limits.frameBytesMax(),
            limits.unsentBytesMax(),
            limits.connectionsMax(),
            limits.unidentifiedMax(),
            handshake,
            limits.connectTimeout(),
            silence));
  }

  private Peers caller() {
    return ends.open("b", "127.0.0.1:" + TcpEnds.freePort(), Optional.empty());
  }

  private void assertStillServes() {
    assertThat(TcpEnds.call(caller(), address, "still")).isEqualTo("still");
  }

  private Socket connect() throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), port);
  }

  /** Whether the peer closes the connection without sending anything more. */
  private static boolean isClosed(Socket socket) {
    try {
      return socket.getInputStream().read() < 0;
    } catch (IOException e) {
      return true;
    }
  }

  @Test
  void connect_anotherCluster_isRejectedAndLogged() throws IOException {
    open(TcpEnds.LIMITS);
    try (Socket socket = connect()) {
      socket.getOutputStream().write(Hostile.handshake("billing", "x", "a"));
      String response = new String(Hostile.read(new DataInputStream(socket.getInputStream())));

      assertThat(response).endsWith("another cluster: billing, not test, from member x");
      assertThat(isClosed(socket)).isTrue();
    }
    ends.awaitRejection("another cluster: billing, not test, from member x");
    assertStillServes();
  }

  @Test
  void connect_requestsTheClusterName_getsIt() throws IOException {
    open(TcpEnds.LIMITS);
    try (Socket socket = connect()) {
      socket.getOutputStream().write(Hostile.handshake("", "x", ""));
      String response = new String(Hostile.read(new DataInputStream(socket.getInputStream())));

      assertThat(response).endsWith("this is cluster: test");
      assertThat(isClosed(socket)).isTrue();
    }
    assertStillServes();
    assertThat(ends.rejections).isEmpty();
  }

  /** Members probe any address at which a peer might be. */
  @Test
  void connect_expectsAnotherMember_getsTheActualName() throws IOException {
    open(TcpEnds.LIMITS);
    try (Socket socket = connect()) {
      socket.getOutputStream().write(Hostile.handshake("test", "x", "c"));
      assertThat(new String(Hostile.read(new DataInputStream(socket.getInputStream()))))
          .endsWith("another member: a is here, not c");
    }
    assertStillServes();
  }

  /** The name would be written to another machine's log. */
  @Test
  void connect_nameWithLineBreak_isMalformed() throws IOException {
    open(TcpEnds.LIMITS);
    try (Socket socket = connect()) {
      socket.getOutputStream().write(Hostile.handshake("a\n2026 ERROR", "x", "a"));
      assertThat(isClosed(socket)).isTrue();
    }
    ends.awaitRejection("malformed name");
    assertThat(ends.rejections).noneMatch(line -> line.contains("\n"));
  }

  @Test
  void connect_anotherProtocol_isDisconnected() throws IOException {
    open(TcpEnds.LIMITS);
    try (Socket socket = connect()) {
      socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes());
      assertThat(isClosed(socket)).isTrue();
    }
    ends.awaitRejection("not the member protocol");
    assertStillServes();
  }

  @Test
  void connect_sendsNothing_isDisconnectedAfterTheTimeout() throws IOException {
    openWithTimeouts(Duration.ofMillis(50), TcpEnds.LIMITS.silenceMax());
    try (Socket socket = connect()) {
      socket.getOutputStream().write(0);
      assertThat(isClosed(socket)).isTrue();
    }
    ends.awaitRejection("the handshake timed out");
  }

  @Test
  void connect_silentAfterItsGreeting_isDisconnected() throws IOException {
    openWithTimeouts(TcpEnds.LIMITS.handshakeTimeout(), Duration.ofSeconds(1));
    byte[] greeting = Hostile.handshake("test", "x", "a");
    try (Socket socket = connect()) {
      socket.getOutputStream().write(greeting);

      assertThat(Hostile.read(new DataInputStream(socket.getInputStream()))[6]).isZero();
      assertThat(isClosed(socket)).isTrue();
    }
  }

  @Test
  void connect_hundredsSendNothing_membersStillConnect() throws IOException {
    open(TcpEnds.LIMITS);
    List<Socket> idle = new ArrayList<>();
    try {
      for (int i = 0; i < IDLE; i++) {
        idle.add(connect());
        if (i % IMMEDIATE == 0) {
          assertStillServes();
        }
      }
      assertStillServes();
      ends.awaitRejection("too many connections are waiting for their handshake");
      // The oldest connections were closed, without a log line for each.
      assertThat(isClosed(idle.get(0))).isTrue();
      assertThat(ends.rejections).hasSizeLessThan(IDLE / 10);
    } finally {
      for (Socket socket : idle) {
        socket.close();
      }
    }
  }

  @Test
  void connect_beyondTheLimit_isRejectedUntilOneCloses() throws IOException {
    open(TcpEnds.LIMITS);
    List<Socket> greeted = new ArrayList<>();
    for (int i = 0; i < TcpEnds.LIMITS.connectionsMax(); i++) {
      Socket socket = connect();
      socket.getOutputStream().write(Hostile.handshake("test", "x", "a"));
      assertThat(Hostile.read(new DataInputStream(socket.getInputStream()))[6]).isZero();
      greeted.add(socket);
    }
    assertThat(TcpEnds.call(caller(), address, "x")).contains("too many connections");
    for (Socket socket : greeted) {
      socket.close();
    }
    Peers caller = caller();
    org.awaitility.Awaitility.await().until(() -> TcpEnds.call(caller, address, "x").equals("x"));
  }

  @Test
  void send_oversizedFrame_isDisconnectedBeforeItIsBuffered() throws IOException {
    open(TcpEnds.LIMITS);
    try (Socket socket = connect()) {
      socket.getOutputStream().write(Hostile.handshake("test", "x", "a"));
      assertThat(Hostile.read(new DataInputStream(socket.getInputStream()))[6]).isZero();
      socket.getOutputStream().write(new byte[] {0x40, 0, 0, 0, 1, 0, 1, 0});
      assertThat(isClosed(socket)).isTrue();
    }
    ends.awaitRejection("length of 1073741824 bytes");
    assertStillServes();
  }

  @Test
  void call_oversizedFrame_isNotSent() {
    open(TcpEnds.LIMITS);
    Peers caller = caller();
    assertThat(TcpEnds.call(caller, address, "x")).isEqualTo("x");

    assertThat(TcpEnds.call(caller, address, "x".repeat(TcpEnds.LIMITS.frameBytesMax())))
        .contains("too many pending requests");
    assertThat(TcpEnds.call(caller, address, "y")).isEqualTo("y");
  }

  @Test
  void send_randomBytes_memberContinues() throws IOException {
    open(TcpEnds.LIMITS);
    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      byte[] bytes = new byte[1 + random.nextInt(2_000)];
      random.nextBytes(bytes);
      if (i % 2 == 0) {
        // A short length prefix, so that the member waits for the rest.
        bytes[0] = 0;
        bytes[1 % bytes.length] = 0;
      }
      try (Socket socket = connect()) {
        socket.getOutputStream().write(bytes);
      }
      if (i % IMMEDIATE == 0) {
        assertStillServes();
      }
    }
    assertStillServes();
    assertThat(ends.rejections).hasSizeLessThan(100);
  }
}
