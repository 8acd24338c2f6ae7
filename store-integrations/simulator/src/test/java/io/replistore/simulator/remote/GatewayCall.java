package io.replistore.simulator.remote;

import io.replistore.gateway.shaded.grpc.Attributes;
import io.replistore.gateway.shaded.grpc.Context;
import io.replistore.gateway.shaded.grpc.Metadata;
import io.replistore.gateway.shaded.grpc.MethodDescriptor;
import io.replistore.gateway.shaded.grpc.ServerCall;
import io.replistore.gateway.shaded.grpc.ServerMethodDefinition;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.raft.internal.io.transport.Connection;
import io.replistore.raft.internal.io.transport.Frame;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * One call to a {@link SimulatedGateway}. As in gRPC, only the network thread calls its listener.
 */
final class GatewayCall<Q, A> extends ServerCall<Q, A> {
  private final long id;
  private final ServerMethodDefinition<Q, A> method;
  private final Attributes attributes;
  private final Connection socket;
  private final Executor loop;
  private final Runnable onOver;
  private final Queue<Frame> unread = new ArrayDeque<>();
  private Context.CancellableContext context;
  private ServerCall.Listener<Q> listener;
  private int requested;
  private boolean isOver;
  private boolean isCancelled;

  GatewayCall(
      long id,
      ServerMethodDefinition<Q, A> method,
      Attributes attributes,
      Connection socket,
      Executor loop,
      Runnable onOver) {
    this.id = id;
    this.method = method;
    this.attributes = attributes;
    this.socket = socket;
    this.loop = loop;
    this.onOver = onOver;
  }

  void start(Map<String, String> headers, ScheduledExecutorService deadlines) {
    Metadata metadata = new Metadata();
    headers.forEach((name, value) -> metadata.put(key(name), value));
    String timeout = headers.get(Packet.TIMEOUT);
    context =
        timeout == null
            ? Context.ROOT.withCancellation()
            : Context.ROOT.withDeadlineAfter(
                Long.parseLong(timeout), TimeUnit.NANOSECONDS, deadlines);
    context.run(() -> listener = method.getServerCallHandler().startCall(this, metadata));
    context.addListener(ended -> cancel(), loop);
    listener.onReady();
  }

  void onFrame(Frame frame) {
    if (Packet.of(frame) == Packet.CANCEL) {
      cancel();
    } else {
      unread.add(frame);
      deliver();
    }
  }

  private void deliver() {
    while (!isOver && !unread.isEmpty()) {
      if (Packet.of(unread.element()) == Packet.FINISH) {
        unread.remove();
        listener.onHalfClose();
      } else if (requested > 0) {
        requested--;
        listener.onMessage(
            Packet.parse(unread.remove(), getMethodDescriptor().getRequestMarshaller()));
      } else {
        return;
      }
    }
  }

  void cancel() {
    end(() -> {
      isCancelled = true;
      listener.onCancel();
    });
  }

  private void end(Runnable lastCallback) {
    if (!isOver) {
      isOver = true;
      onOver.run();
      lastCallback.run();
      context.close();
    }
  }

  @Override
  public void request(int messages) {
    requested += messages;
    if (!unread.isEmpty()) {
      loop.execute(this::deliver);
    }
  }

  @Override
  public void sendHeaders(Metadata headers) {
    send(Packet.HEADERS.frame(id, asMap(headers)));
  }

  @Override
  public void sendMessage(A response) {
    send(Packet.message(id, getMethodDescriptor().streamResponse(response)));
  }

  @Override
  public void close(Status status, Metadata trailers) {
    Map<String, String> all = asMap(trailers);
    all.put(Packet.CODE, status.getCode().name());
    all.put(Packet.DESCRIPTION, Objects.toString(status.getDescription(), ""));
    send(Packet.TRAILERS.frame(id, all));
    loop.execute(() -> end(listener::onComplete));
  }

  private void send(Frame frame) {
    if (!isOver && !socket.send(frame)) {
      socket.close("the client does not read");
    }
  }

  @Override
  public boolean isCancelled() {
    return isCancelled;
  }

  @Override
  public Attributes getAttributes() {
    return attributes;
  }

  @Override
  public MethodDescriptor<Q, A> getMethodDescriptor() {
    return method.getMethodDescriptor();
  }

  private static Map<String, String> asMap(Metadata metadata) {
    Map<String, String> entries = new TreeMap<>();
    metadata.keys().forEach(name -> entries.put(name, metadata.get(key(name))));
    return entries;
  }

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }
}
