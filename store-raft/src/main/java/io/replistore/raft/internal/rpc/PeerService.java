package io.replistore.raft.internal.rpc;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.members.ClusterVersion.Feature;
import io.replistore.core.util.Futures;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.context.NotLeaderSignal;
import io.replistore.raft.internal.wire.HessianReader;
import io.replistore.raft.internal.wire.MalformedMessageException;
import io.replistore.raft.internal.wire.MessageHeader;
import io.replistore.raft.internal.wire.PeerCall;
import io.replistore.raft.internal.wire.RpcCodec;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the {@link PeerCall}s of other members, runs their handlers, and encodes the responses.
 * Requests come from the network, so invalid ones must do no harm; they get an error response.
 */
public final class PeerService {
  private final Members members;
  private final Map<PeerCall<?, ?>, Route<?, ?>> routes = new HashMap<>();

  /**
   * What a handler knows besides the request.
   *
   * @param header null if the sender runs 0.1.0
   * @param target the member that the sender has addressed
   */
  public record Sender(@Nullable MessageHeader header, MemberId target, Duration timeout) {}

  /** A call and its handler, which fails with {@link NotLeaderSignal} if it needs the leader. */
  public record Route<Q, R>(
      PeerCall<Q, R> call, BiFunction<Q, Sender, CompletableFuture<R>> handler) {
    /** For a handler that has its response at once. */
    public static <Q, R> Route<Q, R> immediate(
        PeerCall<Q, R> call, BiFunction<Q, Sender, R> handler) {
      return new Route<>(call, handler.andThen(CompletableFuture::completedFuture));
    }

    private CompletableFuture<byte[]> run(byte[] payload, Sender sender) {
      MessageHeader header = sender.header();
      boolean isExtended = header != null && header.version().supports(Feature.EXTENDED_HEALTH);
      return handler
          .apply(call.decodeRequest(payload), sender)
          .thenApply(response -> call.encodeResponse(response, isExtended));
    }
  }

  public PeerService(Members members, List<Route<?, ?>> handled) {
    this.members = members;
    handled.forEach(route -> routes.put(route.call(), route));
  }

  /**
   * Executes a request. The future always completes with a response, which may be an error.
   *
   * @param header null if the sender runs 0.1.0
   */
  CompletableFuture<byte[]> respond(byte[] request, @Nullable MessageHeader header) {
    return begin(request, header).handle(PeerService::encode);
  }

  private CompletableFuture<byte[]> begin(byte[] bytes, @Nullable MessageHeader header) {
    try {
      RpcCodec.Request request = RpcCodec.decodeRequest(bytes);
      boolean isForUs =
          request.cluster().equals(members.cluster())
              && (request.target().equals(members.self()) || request.call() == PeerCall.ANNOUNCE);
      if (!isForUs) {
        throw new UnavailableException("another member listens on this address");
      }
      Route<?, ?> route = routes.get(request.call());
      if (route == null) {
        throw HessianReader.malformed("call");
      }
      Duration timeout = Duration.ofMillis(Math.max(1, request.timeoutMillis()));
      return route.run(request.payload().bytes(), new Sender(header, request.target(), timeout));
    } catch (MalformedMessageException e) {
      return CompletableFuture.failedFuture(RpcCodec.Response.Failed.unreadable(e));
    } catch (StoreException | IllegalStateException e) {
      // The latter if the node has been closed in the meantime.
      return CompletableFuture.failedFuture(e);
    }
  }

  static byte[] encode(byte @Nullable [] result, @Nullable Throwable error) {
    if (result != null) {
      return RpcCodec.encode(new RpcCodec.Response.Done(new RpcCodec.Payload(result)));
    }
    Throwable cause = error == null ? new IllegalStateException() : Futures.cause(error);
    return RpcCodec.encode(
        cause instanceof NotLeaderSignal
            ? new RpcCodec.Response.NotLeader()
            : new RpcCodec.Response.Failed(
                cause instanceof StoreException e
                    ? e
                    : new IndeterminateException("the leader failed")));
  }
}
