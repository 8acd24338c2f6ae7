package io.replistore.simulator.remote;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.gateway.GatewayConfig;
import io.replistore.gateway.port.GatewayCore;
import io.replistore.gateway.rpc.GrpcCallers;
import io.replistore.gateway.service.flow.ConnectionResources;
import io.replistore.gateway.shaded.grpc.Attributes;
import io.replistore.gateway.shaded.grpc.Metadata;
import io.replistore.gateway.shaded.grpc.ServerMethodDefinition;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.translate.EtcdStatus;
import io.replistore.raft.internal.io.transport.Connection;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.Frame;
import io.replistore.raft.internal.io.transport.LocalMember;
import io.replistore.raft.internal.io.transport.NetworkPort;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.device.World;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/** A gateway's real services on the simulated network. */
public final class SimulatedGateway implements AutoCloseable {
  private static final long BUDGET_BYTES = 64 << 20;
  private static final Duration DRAIN = Duration.ofMillis(200);

  private final Map<String, ServerMethodDefinition<?, ?>> methods = new HashMap<>();
  private final ConnectionResources.Factory resources =
      ConnectionResources.sharing(BUDGET_BYTES, BUDGET_BYTES);
  private final List<Connection> sockets = new ArrayList<>();
  private final ScheduledThreadPoolExecutor deadlines = new ScheduledThreadPoolExecutor(1);
  private final GatewayCore core;
  private final NetworkPort port;
  private boolean isStopping;

  /** Must be called in the process of {@code store}. */
  public SimulatedGateway(ReplicatedStore store, InetAddress ip) {
    deadlines.setRemoveOnCancelPolicy(true);
    core = new GatewayCore(store, GatewayConfig.builder().build(), List::of);
    // A range is streamed below gRPC, with HTTP/2 frames.
    core
        .grpcServices((call, caller) ->
            range -> call.close(EtcdStatus.TOO_MANY_REQUESTS.status(), new Metadata()))
        .stream()
        .flatMap(service -> service.getMethods().stream())
        .forEach(method -> methods.put(method.getMethodDescriptor().getFullMethodName(), method));
    port =
        World.current()
            .fabric()
            .open(
                new LocalMember(Packet.PROTOCOL, "gateway", ip.getHostAddress(), "", 0),
                from -> new Accepted());
  }

  /** Stops gracefully. */
  @Override
  public void close() {
    core.awaitClientsMoving();
    isStopping = true;
    sockets.forEach(socket -> socket.send(Packet.GO_AWAY.frame(0)));
    core.endStreams();
    Simulation.current().sleep(DRAIN);
    List.copyOf(sockets).forEach(socket -> socket.close("the gateway has stopped"));
    while (!sockets.isEmpty()) {
      Simulation.current().sleep(Duration.ofMillis(1));
    }
    port.close();
    core.close();
    deadlines.shutdownNow();
  }

  private final class Accepted implements ConnectionListener {
    private final Attributes attributes =
        Attributes.newBuilder().set(GrpcCallers.CONNECTION, resources.open(true)).build();
    private final Map<Long, GatewayCall<?, ?>> calls = new LinkedHashMap<>();
    private Connection socket;

    @Override
    public void onOpen(Connection opened) {
      socket = opened;
      sockets.add(opened);
      if (isStopping) {
        opened.close("the gateway is stopping");
      }
    }

    @Override
    public void onFrame(Frame frame) {
      if (Packet.of(frame) == Packet.HEADERS) {
        begin(frame.id(), Packet.metadata(frame));
      } else if (calls.containsKey(frame.id())) {
        calls.get(frame.id()).onFrame(frame);
      }
    }

    private void begin(long id, Map<String, String> headers) {
      if (isStopping) {
        socket.send(
            Packet.TRAILERS.frame(
                id,
                Map.of(
                    Packet.CODE,
                    Status.Code.UNAVAILABLE.name(),
                    Packet.DESCRIPTION,
                    "Abrupt GOAWAY closed sent stream. HTTP/2 error code: NO_ERROR")));
        return;
      }
      GatewayCall<?, ?> call =
          new GatewayCall<>(
              id,
              methods.get(headers.get(Packet.METHOD)),
              attributes,
              socket,
              task -> {
                boolean _ = Tasks.isTaken(port.ownThread().orElseThrow(), task);
              },
              () -> calls.remove(id));
      calls.put(id, call);
      call.start(headers, deadlines);
    }

    @Override
    public void onClosed(String reason) {
      List.copyOf(calls.values()).forEach(GatewayCall::cancel);
      sockets.remove(socket);
    }
  }
}
