package io.replistore.raft.internal.context;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.wire.RpcCodec;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Sends requests to other members. No method blocks. */
public interface LeaderCalls {
  /**
   * Sends {@code payload}.
   *
   * @return the response. Fails with {@link NotSentException} if the request was definitely not
   *     sent, with {@link UnreadableResponseException} if the response cannot be decoded, and with
   *     any other exception if it is unknown whether the request arrived
   */
  CompletableFuture<RpcCodec.Response> call(
      MemberId target, RpcCodec.Kind kind, byte[] payload, Duration timeout);

  /**
   * Like {@link #call}, to an instance at {@code address} that may not be a member yet. An instance
   * other than {@code target} only responds to requests that this member makes on its own behalf.
   */
  default CompletableFuture<RpcCodec.Response> callAt(
      String address, MemberId target, RpcCodec.Kind kind, byte[] payload, Duration timeout) {
    return call(target, kind, payload, timeout);
  }

  /**
   * Like {@link #callAt}, but also sent during {@link Isolation}. The response does not change what
   * this member knows about {@code target}.
   */
  default CompletableFuture<RpcCodec.Response> probe(
      String address, MemberId target, RpcCodec.Kind kind, byte[] payload, Duration timeout) {
    return callAt(address, target, kind, payload, timeout);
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

  /** Why the handshake with a running voter fails; empty if there is no such voter. */
  default Optional<String> rejection() {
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
