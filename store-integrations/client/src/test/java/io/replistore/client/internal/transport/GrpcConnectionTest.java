package io.replistore.client.internal.transport;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.NeedsSockets;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb.PutRequest;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pins what the client relies on in gRPC, with a server that sends single HTTP/2 frames. */
@NeedsSockets
class GrpcConnectionTest {
  private static final int PREFACE_BYTES = 24;
  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int RST_STREAM = 3;
  private static final int SETTINGS = 4;
  private static final int GOAWAY = 7;
  private static final int END_HEADERS = 4;
  private static final short MAX_CONCURRENT_STREAMS = 3;

  private final Transport transport =
      new GrpcTransport("test", Optional.empty(), Runnable::run, 1 << 20);
  private Connection connection;
  private Socket server;
  private CompletableFuture<Rejection> outcome;
  private int stream;

  @BeforeEach
  void receiveAPut() throws IOException {
    InetAddress ip = InetAddress.getLoopbackAddress();
    try (ServerSocket listener = new ServerSocket(0, 1, ip)) {
      Address address = new Address(new Target("localhost", listener.getLocalPort()), ip);
      connection = transport.connect(address, () -> {}).join();
      Connection.Headers headers = new Connection.Headers(true, "", Duration.ofMinutes(1));
      outcome =
          onLoop(() ->
                  connection.call(KVGrpc.getPutMethod(), PutRequest.getDefaultInstance(), headers))
              .handle((response, failure) -> CallFailure.rejectionOf(failure));
      server = listener.accept();
    }
    send(SETTINGS, 0, ByteBuffer.allocate(6).putShort(MAX_CONCURRENT_STREAMS).putInt(17));
    DataInputStream in = new DataInputStream(server.getInputStream());
    in.skipNBytes(PREFACE_BYTES);
    int lengthAndType;
    do {
      lengthAndType = in.readInt();
      in.skipNBytes(1);
      stream = in.readInt();
      in.skipNBytes(lengthAndType >>> 8);
    } while ((lengthAndType & 0xff) != DATA);
  }

  @AfterEach
  void close() throws IOException {
    connection.close();
    transport.close();
    server.close();
  }

  private <T> T onLoop(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, transport.loop()).join();
  }

  private void send(int type, int id, ByteBuffer payload) throws IOException {
    ByteBuffer frame = ByteBuffer.allocate(9 + payload.capacity());
    frame.putInt((payload.capacity() << 8) | type).put((byte) (type == HEADERS ? END_HEADERS : 0));
    frame.putInt(id).put(payload.rewind());
    server.getOutputStream().write(frame.array());
  }

  @ParameterizedTest
  @CsvSource({"false, 0, NOT_STARTED", "true, 0, UNKNOWN", "false, 2, UNKNOWN"})
  void goAway_provesOnlyThatLaterStreamsNeverRan(
      boolean includesThePut, int error, Rejection expected) throws IOException {
    send(GOAWAY, 0, ByteBuffer.allocate(8).putInt(includesThePut ? stream : 0).putInt(error));
    server.shutdownOutput();

    assertThat(outcome.join()).isEqualTo(expected);
  }

  /** HAProxy sends 7, REFUSED_STREAM, even for a write that its backend has applied. */
  @ParameterizedTest
  @CsvSource({"7", "8"})
  void reset_provesNothing(int error) throws IOException {
    send(RST_STREAM, stream, ByteBuffer.allocate(4).putInt(error));

    assertThat(outcome.join()).isEqualTo(Rejection.UNKNOWN);
  }

  @Test
  void streamsMax_isTheSettingOfTheServer() {
    assertThat(onLoop(connection::streamsMax)).isEqualTo(17);
  }

  @Test
  void receivedBytes_includeAnIncompleteResponse() throws IOException {
    // HPACK for the status 200 and the content type.
    send(HEADERS, stream, ByteBuffer.wrap("\210\137\020application/grpc".getBytes(ISO_8859_1)));
    send(DATA, stream, ByteBuffer.allocate(5 + 1_000).put((byte) 0).putInt(100_000));

    await().until(() -> onLoop(connection::receivedBytes) == 1_000);
  }
}
