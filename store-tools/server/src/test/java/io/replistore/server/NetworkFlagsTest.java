package io.replistore.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsSockets;
import io.replistore.server.ctl.Ctl;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Flags whose effect shows only between running members, or on a client's connection. */
@NeedsSockets
class NetworkFlagsTest {
  private static final String HOST =
      "orders-store-etcd-0.orders-store-etcd-headless.production.example.";

  /** HTTP/2 frame types. */
  private static final byte SETTINGS = 4;

  private static final byte PING = 6;

  @TempDir Path directory;

  private final List<Integer> ports = LoopbackPorts.free(6);

  /** Data directories contain the ID, so it must stay the same in every release. */
  @Test
  void longName_hasAFixedId() {
    assertThat(MemberNames.id("name", HOST + "test"))
        .isEqualTo("orders-store-etcd-0.orders-store-etcd-headless.-2f527daff2d787ff");
    assertThat(MemberNames.id("name", "a".repeat(64))).isEqualTo("a".repeat(64));
    assertThatThrownBy(() -> MemberNames.id("name", "a".repeat(254)))
        .hasMessageContaining("--name must be a name of up to 253");
  }

  /** Each is reached at its second URL, and has a server certificate that no client may use. */
  @Test
  void members_withLongNamesTwoUrlsAndClientCertificates_formACluster() throws IOException {
    Files.writeString(
        directory.resolve("cas.pem"),
        Files.readString(certificate("ca.pem")) + Files.readString(certificate("server-ca.pem")));
    // The first member knows only the ID of the second, as if that had joined later.
    try (StoreServer a = member(0, MemberNames.id("name", HOST + 1));
        StoreServer b = member(1, HOST + 1)) {
      a.awaitReady();
      b.awaitReady();

      ByteArrayOutputStream output = new ByteArrayOutputStream();
      PrintStream out = new PrintStream(output, true, UTF_8);
      List<String> list = List.of("--endpoints=" + url("http", 4), "member", "list");
      assertThat(Ctl.run(list, Map.of(), out, out)).isZero();
      assertThat(output.toString(UTF_8)).contains(HOST + 0, HOST + 1);
    }
  }

  private StoreServer member(int number, String second) {
    return open(
        "--name=" + HOST + number,
        "--data-dir=" + directory.resolve("m" + number),
        "--listen-peer-urls=" + url("https", 2 + number) + "," + url("https", number),
        "--initial-advertise-peer-urls=" + url("https", number),
        "--initial-cluster=" + HOST + "0=" + url("https", 0) + "," + second + "=" + url("https", 1),
        "--listen-client-urls=" + url("http", 4 + number),
        "--peer-cert-file=" + certificate("server.pem"),
        "--peer-key-file=" + certificate("server.key.pem"),
        "--peer-client-cert-file=" + certificate("member.pem"),
        "--peer-client-key-file=" + certificate("member.key.pem"),
        "--peer-trusted-ca-file=" + directory.resolve("cas.pem"));
  }

  /** By default, gRPC closes the connection at the fourth of these pings. */
  @Test
  void keepaliveMinTime_zero_allowsFrequentPings() throws IOException {
    try (StoreServer server =
            open(
                "--data-dir=" + directory,
                "--listen-peer-urls=" + url("http", 0),
                "--initial-advertise-peer-urls=" + url("http", 0),
                "--listen-client-urls=" + url("http", 1),
                "--grpc-keepalive-min-time=0");
        Socket socket = new Socket("127.0.0.1", ports.get(1))) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
      send(socket, SETTINGS, 0);
      for (int i = 0; i < 10; i++) {
        send(socket, PING, 8);
        awaitPing(new DataInputStream(socket.getInputStream()));
      }
      assertThat(server.store().status().failure()).isEmpty();
    }
  }

  private static void send(Socket socket, byte type, int length) throws IOException {
    socket
        .getOutputStream()
        .write(ByteBuffer.allocate(9 + length).putInt(length << 8 | type).array());
  }

  /** Throws if the server closes the connection instead. */
  private static void awaitPing(DataInputStream in) throws IOException {
    int lengthAndType;
    do {
      lengthAndType = in.readInt();
      in.skipNBytes(5L + (lengthAndType >>> 8));
    } while ((byte) lengthAndType != PING);
  }

  private static StoreServer open(String... arguments) {
    return StoreServer.open(Flags.of(List.of(arguments), Map.of()));
  }

  private String url(String scheme, int port) {
    return scheme + "://127.0.0.1:" + ports.get(port);
  }

  private static Path certificate(String name) {
    return EtcdFlagsTest.CERTIFICATES.resolve(name);
  }
}
