package io.replistore.simulator.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.gateway.shaded.grpc.MethodDescriptor;
import io.replistore.raft.internal.io.transport.Frame;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What replaces HTTP/2's frames on the simulated network. The ID of a frame is that of its call.
 */
enum Packet {
  /** From the client, these begin a call. */
  HEADERS,
  MESSAGE,
  /** The client sends no more messages. */
  FINISH,
  CANCEL,
  /** The server ends a call. */
  TRAILERS,
  /** The server is stopping, and finishes only the calls that it has begun. */
  GO_AWAY;

  static final String PROTOCOL = "etcd";
  static final String METHOD = "grpc-method";
  static final String TIMEOUT = "grpc-timeout";
  static final String CODE = "grpc-status";
  static final String DESCRIPTION = "grpc-message";

  private static final List<Packet> ALL = List.of(values());

  static Packet of(Frame frame) {
    return ALL.get(frame.type());
  }

  Frame frame(long call) {
    return frame(call, Map.of());
  }

  Frame frame(long call, Map<String, String> metadata) {
    StringJoiner text = new StringJoiner("&");
    metadata.forEach((name, value) -> text.add(name + "=" + URLEncoder.encode(value, UTF_8)));
    return frame(call, text.toString().getBytes(UTF_8));
  }

  private Frame frame(long call, byte[] body) {
    return new Frame(Frame.Kind.REQUEST, ALL.indexOf(this), call, body);
  }

  static Map<String, String> metadata(Frame frame) {
    return Stream.of(new String(frame.body(), UTF_8).split("&"))
        .filter(entry -> !entry.isEmpty())
        .map(entry -> entry.split("=", 2))
        .collect(Collectors.toMap(entry -> entry[0], entry -> URLDecoder.decode(entry[1], UTF_8)));
  }

  static Frame message(long call, InputStream bytes) {
    try {
      return MESSAGE.frame(call, bytes.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static <T> T parse(Frame frame, MethodDescriptor.Marshaller<T> type) {
    return type.parse(new ByteArrayInputStream(frame.body()));
  }
}
