package io.replistore.raft.internal.common.context;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.RpcCodec;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Sends requests to other members. No method blocks. */
public interface PeerCalls {
  /**
   * Sends an encoded request.
   *
   * @return the response. Fails with {@link NotSentException} if the request was definitely not
   *     sent, with {@link UnreadableResponseException} if the response cannot be decoded, and with
   *     any other exception if it is unknown whether the request arrived
   */
  CompletableFuture<RpcCodec.Response> send(
      Target target, PeerCall<?, ?> call, byte[] payload, Duration timeout);

  /**
   * Sends a request. Fails like {@link #send}, with the responder's error, or with {@link
   * NotLeaderSignal}.
   */
  default <Q, R> CompletableFuture<R> call(
      Target target, PeerCall<Q, R> call, Q request, Duration timeout) {
    return send(target, call, call.encodeRequest(request), timeout)
        .thenCompose(response ->
            switch (response) {
              case RpcCodec.Response.Done done ->
                  CompletableFuture.completedFuture(call.decodeResponse(done.payload().bytes()));
              case RpcCodec.Response.Failed(var reason) -> CompletableFuture.failedFuture(reason);
              case RpcCodec.Response.NotLeader _ ->
                  CompletableFuture.failedFuture(new NotLeaderSignal());
            });
  }

  default <Q, R> CompletableFuture<R> call(
      MemberId member, PeerCall<Q, R> call, Q request, Duration timeout) {
    return call(Target.member(member), call, request, timeout);
  }

  /**
   * Sends {@code call} to whichever instance of this cluster name is at an address, and returns
   * only its header.
   *
   * @return empty if the release of the instance is rejected
   */
  default <Q> CompletableFuture<Optional<MessageHeader>> exchangeHeaders(
      Target target, PeerCall<Q, ?> call, Q request, Duration timeout) {
    return CompletableFuture.failedFuture(new IOException("no instance is reachable"));
  }

  /**
   * The receiver of a request.
   *
   * @param address null for a member, which has its own connection
   * @param isCloneCheck whether the request is also sent during {@link Isolation}. Its response
   *     does not change what this member knows about {@code id}
   */
  record Target(MemberId id, @Nullable String address, boolean isCloneCheck) {
    public static Target member(MemberId id) {
      return new Target(id, null, false);
    }

    /** An instance that may not be a member yet. One with another name rejects the request. */
    public static Target at(MemberId id, String address) {
      return new Target(id, address, false);
    }
  }

  /** Opens the missing connections to {@code members}, ahead of any request. */
  default void keepConnected(List<MemberId> members) {}

  default boolean isConnected(MemberId member) {
    return false;
  }

  /** Whether large requests to {@code member} are still on their way. */
  default boolean hasBacklog(MemberId member) {
    return false;
  }

  /** Whether {@code member} is known not to be running, rather than just unreachable. */
  default boolean isNotRunning(MemberId member) {
    return false;
  }

  /**
   * Whether connections to {@code member} are accepted and then closed, as by a proxy that cannot
   * reach it. This does not prove that it is not running.
   */
  default boolean closesConnections(MemberId member) {
    return false;
  }

  /** Why the handshake with {@code member} fails; empty if it does not. */
  default Optional<String> rejection(MemberId member) {
    return Optional.empty();
  }

  /** The request did not leave this member. */
  final class NotSentException extends Exception {
    private static final long serialVersionUID = 1L;

    public NotSentException(Throwable cause) {
      super("not sent", cause);
    }
  }

  /** The cause of a {@link NotSentException} if the receiver is in {@link Isolation}. */
  final class IsolatedException extends IOException {
    private static final long serialVersionUID = 1L;

    public IsolatedException(IOException rejection) {
      super(rejection.getMessage());
    }
  }

  /** The cause of a {@link NotSentException} if the receiver has a different cluster ID. */
  final class ClusterIdMismatchException extends IOException {
    private static final long serialVersionUID = 1L;

    public ClusterIdMismatchException(String message) {
      super(message);
    }
  }

  /** The member responded, but the response cannot be decoded, so the outcome is unknown. */
  final class UnreadableResponseException extends Exception {
    private static final long serialVersionUID = 1L;

    public UnreadableResponseException(Throwable cause) {
      super("cannot decode the response", cause);
    }
  }
}
