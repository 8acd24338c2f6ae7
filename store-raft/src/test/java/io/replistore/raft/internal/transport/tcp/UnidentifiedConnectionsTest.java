package io.replistore.raft.internal.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.internal.transport.call.Peers;
import io.replistore.raft.internal.wire.Hostile;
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

/** Whoever can reach a member's port, and is no member: refused, with a reason in the log. */
class UnidentifiedConnectionsTest {
  private static final int IDLE = 400;

  /** Fewer than the system lets wait: it would make the next one try again after a second. */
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

  private Peers caller() {
    return ends.open("b", "127.0.0.1:" + TcpEnds.freePort(), Optional.empty());
  }

  private void assertStillServes() {
    assertThat(TcpEnds.call(caller(), address, "still")).isEqualTo("still");
  }

  private Socket connect() throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), port);
  }

  /** Whether the other side closes the connection without another word. */
  private static boolean isClosed(Socket socket) {
    try {
      return socket.getInputStream().read() < 0;
    } catch (IOException e) {
      return true;
    }
  }

  @Test
  void connect_anotherCluster_isNotifiedAndLogged() throws IOException {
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
  void connect_requestsTheCluster_isNotifiedItsName() throws IOException {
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

  /** Members look for each other wherever they may be. */
  @Test
  void connect_meansAnotherMember_isNotifiedWhoIsThere() throws IOException {
    open(TcpEnds.LIMITS);
    try (Socket socket = connect()) {
      socket.getOutputStream().write(Hostile.handshake("test", "x", "c"));
      assertThat(new String(Hostile.read(new DataInputStream(socket.getInputStream()))))
          .endsWith("another member: a is here, not c");
    }
    assertStillServes();
  }

  /** Names go into the log of another machine. */
  @Test
  void connect_nameBreaksLines_isMalformed() throws IOException {
    open(TcpEnds.LIMITS);
    try (Socket socket = connect()) {
      socket.getOutputStream().write(Hostile.handshake("a\n2026 ERROR", "x", "a"));
      assertThat(isClosed(socket)).isTrue();
    }
    ends.awaitRejection("malformed name");
    assertThat(ends.rejections).noneMatch(line -> line.contains("\n"));
  }

  @Test
  void connect_anotherProtocol_isPartitioned() throws IOException {
    open(TcpEnds.LIMITS);
    try (Socket socket = connect()) {
      socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes());
      assertThat(isClosed(socket)).isTrue();
    }
    ends.awaitRejection("not the member protocol");
    assertStillServes();
  }

  @Test
  void connect_reportsNothing_isPartitionedInTime() throws IOException {
    TcpLimits limits = TcpEnds.LIMITS;
    open(
        new TcpLimits(
            limits.frameBytesMax(),
            limits.unsentBytesMax(),
            limits.connectionsMax(),
            limits.unidentifiedMax(),
            Duration.ofMillis(50),
            limits.connectTimeout(),
            limits.silenceMax()));
    try (Socket socket = connect()) {
      socket.getOutputStream().write(0);
      assertThat(isClosed(socket)).isTrue();
    }
    ends.awaitRejection("the handshake timed out");
  }

  @Test
  void connect_hundredsReportNothing_membersStillGetThrough() throws IOException {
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
      // The first ones had to go; nothing was said about each.
      assertThat(isClosed(idle.get(0))).isTrue();
      assertThat(ends.rejections).hasSizeLessThan(IDLE / 10);
    } finally {
      for (Socket socket : idle) {
        socket.close();
      }
    }
  }

  @Test
  void connect_moreThanMayBe_isRejectedUntilOneGoes() throws IOException {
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
  void send_frameThatIsTooLong_isCutOffBeforeItIsKept() throws IOException {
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
  void call_frameThatIsTooLong_isNotSent() {
    open(TcpEnds.LIMITS);
    Peers caller = caller();
    assertThat(TcpEnds.call(caller, address, "x")).isEqualTo("x");

    assertThat(TcpEnds.call(caller, address, "x".repeat(TcpEnds.LIMITS.frameBytesMax())))
        .contains("too many pending requests");
    assertThat(TcpEnds.call(caller, address, "y")).isEqualTo("y");
  }

  @Test
  void send_anything_memberContinues() throws IOException {
    open(TcpEnds.LIMITS);
    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      byte[] bytes = new byte[1 + random.nextInt(2_000)];
      random.nextBytes(bytes);
      if (i % 2 == 0) {
        // So that it is waited for.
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
