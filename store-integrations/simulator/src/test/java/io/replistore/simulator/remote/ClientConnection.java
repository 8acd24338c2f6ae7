package io.replistore.simulator.remote;

import io.replistore.client.internal.transport.CallFailure;
import io.replistore.client.internal.transport.Connection;
import io.replistore.core.time.Ticker;
import io.replistore.gateway.shaded.grpc.MethodDescriptor;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.Frame;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The client's end of a simulated connection. It reports failures as a gRPC channel does. */
final class ClientConnection implements Connection, ConnectionListener {
  private static final String EXTENSION = "replistore-";

  /** Low, so that bursts have to wait for a stream. */
  private static final int STREAMS_MAX = 12;

  private final SimulatedTransport loop;
  private final Consumer<ConnectionListener> dial;
  private final Runnable onLost;
  private final Map<Long, Rpc<?, ?>> calls = new LinkedHashMap<>();
  private final List<Frame> buffered = new ArrayList<>();
  private io.replistore.raft.internal.io.transport.Connection socket;
  private boolean isShutDown;
  private long nextId;
  private long receivedBytes;

  ClientConnection(SimulatedTransport loop, Consumer<ConnectionListener> dial, Runnable onLost) {
    this.loop = loop;
    this.dial = dial;
    this.onLost = onLost;
  }

  @Override
  public <Q, A> Connection.Exchange<Q> open(
      MethodDescriptor<Q, A> method, Connection.Headers headers, Connection.Listener<A> listener) {
    if (nextId == 0 && !isShutDown) {
      dial.accept(this);
    }
    Rpc<Q, A> call = new Rpc<>(method, listener);
    calls.put(call.id, call);
    if (isShutDown) {
      call.abort(Status.UNAVAILABLE.withDescription("Channel shutdown invoked"));
    } else {
      call.begin(headers);
    }
    return call;
  }

  private void write(Frame frame) {
    if (socket == null) {
      buffered.add(frame);
    } else {
      socket.send(frame);
    }
  }

  @Override
  public void onOpen(io.replistore.raft.internal.io.transport.Connection opened) {
    socket = opened;
    if (isShutDown) {
      socket.close("closed");
      return;
    }
    // A call that has ended before the connection was open is never sent.
    buffered.stream().filter(frame -> calls.containsKey(frame.id())).forEach(socket::send);
    buffered.clear();
  }

  @Override
  public void onFrame(Frame frame) {
    receivedBytes += frame.body().length;
    if (Packet.of(frame) == Packet.GO_AWAY) {
      shutDown();
    } else if (calls.containsKey(frame.id())) {
      calls.get(frame.id()).onFrame(frame);
    }
  }

  @Override
  public void onClosed(String reason) {
    shutDown();
    abortAll(reason);
  }

  private void shutDown() {
    if (isOpen()) {
      loop.post(onLost);
    }
    isShutDown = true;
  }

  private void abortAll(String reason) {
    List.copyOf(calls.values())
        .forEach(call -> call.abort(Status.UNAVAILABLE.withDescription(reason)));
  }

  @Override
  public boolean isOpen() {
    return socket != null && !isShutDown;
  }

  @Override
  public int streamsMax() {
    return STREAMS_MAX;
  }

  @Override
  public long receivedBytes() {
    return receivedBytes;
  }

  @Override
  public void close() {
    isShutDown = true;
    abortAll("Channel shutdownNow invoked");
    if (socket != null) {
      socket.close("closed");
    }
  }

  private static Map<String, String> extensionsIn(Map<String, String> metadata) {
    return metadata.keySet().stream()
        .filter(name -> name.startsWith(EXTENSION))
        .collect(Collectors.toMap(name -> name.substring(EXTENSION.length()), metadata::get));
  }

  private final class Rpc<Q, A> implements Connection.Exchange<Q> {
    final long id = nextId++;
    private final MethodDescriptor<Q, A> method;
    private final Connection.Listener<A> listener;
    private Ticker.Timer deadline = () -> {};

    Rpc(MethodDescriptor<Q, A> method, Connection.Listener<A> listener) {
      this.method = method;
      this.listener = listener;
    }

    void begin(Connection.Headers headers) {
      Map<String, String> metadata = new TreeMap<>();
      metadata.put(Packet.METHOD, method.getFullMethodName());
      metadata.put("hasleader", Boolean.toString(headers.needsLeader()));
      headers.extensions().forEach((name, value) -> metadata.put(EXTENSION + name, value));
      if (!headers.token().isEmpty()) {
        metadata.put("token", headers.token());
      }
      if (headers.timeout() != null) {
        metadata.put(Packet.TIMEOUT, Long.toString(headers.timeout().toNanos()));
        deadline = loop.schedule(headers.timeout(), () -> abort(Status.DEADLINE_EXCEEDED));
      }
      write(Packet.HEADERS.frame(id, metadata));
    }

    void onFrame(Frame frame) {
      switch (Packet.of(frame)) {
        case HEADERS -> listener.onReplies(extensionsIn(Packet.metadata(frame)));
        case MESSAGE -> listener.onResponse(Packet.parse(frame, method.getResponseMarshaller()));
        default -> onTrailers(Packet.metadata(frame));
      }
    }

    private void onTrailers(Map<String, String> trailers) {
      calls.remove(id);
      deadline.cancel();
      Status status =
          Status.Code.valueOf(trailers.get(Packet.CODE))
              .toStatus()
              .withDescription(trailers.get(Packet.DESCRIPTION));
      listener.onEnd(
          status.isOk()
              ? null
              : new CallFailure(status, trailers.containsKey("x-server"), extensionsIn(trailers)));
    }

    void abort(Status status) {
      if (calls.remove(id) != null) {
        deadline.cancel();
        write(Packet.CANCEL.frame(id));
        loop.post(() -> listener.onEnd(new CallFailure(status, false)));
      }
    }

    @Override
    public void send(Q request) {
      write(Packet.message(id, method.streamRequest(request)));
    }

    @Override
    public void finish() {
      write(Packet.FINISH.frame(id));
    }

    @Override
    public void cancel() {
      abort(Status.CANCELLED);
    }
  }
}
