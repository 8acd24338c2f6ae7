package io.replistore.raft.internal.io.rpc;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.PeerCalls;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.wire.HealthCodec;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.RpcCodec;
import io.replistore.raft.internal.io.jraft.node.InlineAppend;
import io.replistore.raft.internal.io.transport.call.CallFailedException;
import io.replistore.raft.internal.io.transport.call.CallListener;
import io.replistore.raft.internal.io.transport.call.CallRejection;
import io.replistore.raft.internal.io.transport.call.Peers;
import java.io.IOException;
import java.lang.annotation.Target;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to other members over the same connections as Raft, each with this member's
 * header. A member whose release is rejected gets only polls, which detect its upgrade.
 *
 * @param known receives the peers' headers
 * @param connections requests fail as unsent while it returns null
 * @param executor handles responses
 * @param urgent handles responses that must not queue behind others
 */
public record RpcCalls(
    Members members,
    KnownPeers known,
    Supplier<@Nullable Peers> connections,
    Executor executor,
    Executor urgent)
    implements PeerCalls {
  @Override
  public CompletableFuture<RpcCodec.Response> send(
      Target target, PeerCall<?, ?> kind, byte[] payload, Duration timeout) {
    if (kind != PeerCall.REPORT
        && target.address() == null
        && known.get(target.id()).isUnsupported()) {
      return CompletableFuture.completedFuture(rejectRelease(target.id()));
    }
    Call call = new Call(target, request(target, kind, payload, timeout), timeout);
    call.send();
    return call.future;
  }

  private RpcCodec.Response rejectRelease(MemberId id) {
    return new RpcCodec.Response.Failed(known.rejectRelease(id.name()));
  }

  @Override
  public <Q> CompletableFuture<Optional<MessageHeader>> exchangeHeaders(
      Target target, PeerCall<Q, ?> call, Q request, Duration timeout) {
    Peers connected = connections.get();
    String address = Objects.requireNonNull(target.address());
    if (connected == null || members.isolation().isOn() || members.addresses().isAvoided(address)) {
      return CompletableFuture.failedFuture(new IOException("not started, or isolated"));
    }
    byte[] body = RpcCodec.encode(request(target, call, call.encodeRequest(request), timeout));
    Probe probe = new Probe();
    try {
      connected.callAt(
          address, MessageType.CALL_WITH_HEADER, known.own().before(body), timeout, probe);
    } catch (CallFailedException e) {
      probe.onFailure(e);
    }
    return probe.response.thenApply(
        response -> response.map(MessageHeader::of).filter(MessageHeader::isSupported));
  }

  /** Release 0.1.0 does not know the header. */
  private static boolean isHeaderRejection(CallFailedException failure) {
    return failure.isRejection(CallRejection.unknownType(MessageType.CALL_WITH_HEADER));
  }

  /** Passes the response to a probe from the network thread to the executor. */
  private final class Probe implements CallListener {
    final CompletableFuture<Optional<byte[]>> response = new CompletableFuture<>();

    @Override
    public void onResponse(int type, byte[] body) {
      Tasks.executeOrRun(executor, () -> response.complete(Optional.of(body)));
    }

    @Override
    public void onFailure(CallFailedException failure) {
      Tasks.executeOrRun(
          executor,
          isHeaderRejection(failure)
              ? () -> response.complete(Optional.empty())
              : () -> response.completeExceptionally(failure));
    }
  }

  @Override
  public void keepConnected(List<MemberId> others) {
    Peers connected = connections.get();
    if (connected != null) {
      connected.keepConnected(
          members.isolation().isOn() ? List.of() : others.stream().map(MemberId::name).toList());
    }
  }

  @Override
  public boolean isConnected(MemberId member) {
    Peers connected = connections.get();
    return connected != null && connected.isConnected(member.name());
  }

  @Override
  public boolean hasBacklog(MemberId member) {
    Peers connected = connections.get();
    return connected != null && connected.hasBacklog(member.name());
  }

  @Override
  public boolean isNotRunning(MemberId member) {
    Peers connected = connections.get();
    return connected != null && connected.isNotRunning(member.name());
  }

  @Override
  public boolean closesConnections(MemberId member) {
    Peers connected = connections.get();
    return connected != null && connected.closesConnections(member.name());
  }

  @Override
  public Optional<String> rejection(MemberId member) {
    Peers connected = connections.get();
    return connected == null ? Optional.empty() : connected.rejection(member.name());
  }

  private RpcCodec.Request request(
      Target target, PeerCall<?, ?> call, byte[] payload, Duration timeout) {
    long timeoutMillis = Math.max(timeout.toMillis(), 1);
    return new RpcCodec.Request(
        members.cluster(), target.id(), call, timeoutMillis, new RpcCodec.Payload(payload));
  }

  /** A request that is waiting for its response. */
  private final class Call implements CallListener {
    final CompletableFuture<RpcCodec.Response> future = new CompletableFuture<>();
    private final RpcCodec.Request request;
    private final Duration timeout;
    private final Executor listening;

    /** The destination; null if the target is a member, which has its own connection. */
    private final @Nullable String address;

    private final boolean isCloneCheck;

    Call(Target target, RpcCodec.Request request, Duration timeout) {
      this.isCloneCheck = target.isCloneCheck();
      this.request = request;
      this.timeout = timeout;
      this.address = target.address();
      this.listening = request.call().isUrgent() ? urgent : executor;
    }

    void send() {
      Peers connected = connections.get();
      if (connected == null || (address == null && !members.mayContain(request.target()))) {
        String reason = connected == null ? "not started" : "not a member";
        future.completeExceptionally(new NotSentException(new IOException(reason)));
        return;
      }
      boolean isAvoided = address != null && members.addresses().isAvoided(address);
      if (!isCloneCheck && (isAvoided || members.isolation().isOn())) {
        IOException reason = new IOException(CallRejection.isolated(members.self().name()).text());
        future.completeExceptionally(new NotSentException(reason));
        return;
      }
      String target = request.target().name();
      int type = MessageType.CALL_WITH_HEADER;
      byte[] body = known.own().before(RpcCodec.encode(request));
      try {
        if (address != null) {
          connected.callAt(address, type, body, timeout, this);
        } else if (request.call().isUrgent()) {
          connected.callUrgently(target, type, body, timeout, this);
        } else {
          connected.call(target, type, body, timeout, this);
        }
      } catch (CallFailedException e) {
        fail(e);
      }
    }

    @Override
    public void onResponse(int type, byte[] body) {
      if (isReadInline(body)) {
        read(type, body);
      } else {
        Tasks.executeOrRun(listening, () -> read(type, body));
      }
    }

    /** Whether {@code response} is decoded on the network thread. */
    private boolean isReadInline(byte[] response) {
      Peers connected = connections.get();
      return request.call().isQuick()
          && response.length <= InlineAppend.BYTES_MAX
          && connected != null
          && connected.ownThread().isPresent()
          && known.own().clusterId().isCertain();
    }

    @Override
    public void onFailure(CallFailedException failure) {
      Tasks.executeOrRun(listening, () -> fail(failure));
    }

    private void fail(CallFailedException failure) {
      if (isHeaderRejection(failure)) {
        onUnsupported();
        future.complete(rejectRelease(request.target()));
        return;
      }
      onMissedResponse();
      if (failure.isRejection(CallRejection.isolated(request.target().name()))) {
        future.completeExceptionally(new NotSentException(new IsolatedException(failure)));
      } else {
        future.completeExceptionally(failure.isUnsent() ? new NotSentException(failure) : failure);
      }
    }

    private void onUnsupported() {
      if (address == null) {
        known.onUnsupported(request.target());
      }
    }

    /** Records that a member did not respond to a status request. */
    private void onMissedResponse() {
      if (address == null && request.call() == PeerCall.REPORT) {
        known.onSilence(request.target());
      }
    }

    private void read(int type, byte[] body) {
      try {
        if (type != MessageType.CALL_WITH_HEADER) {
          throw new IOException("unexpected response type");
        }
        MessageHeader header = MessageHeader.of(body);
        byte[] response = MessageHeader.rest(body);
        if (header.isSupported() || response.length == 0) {
          read(header, response);
        } else {
          onUnsupported();
          // Any other call was sent before the first poll, and may have had its effect.
          boolean isPoll = request.call() == PeerCall.REPORT;
          future.complete(
              isPoll ? rejectRelease(request.target()) : RpcCodec.decodeResponse(response));
        }
      } catch (IOException | RuntimeException e) {
        onMissedResponse();
        future.completeExceptionally(new UnreadableResponseException(e));
      }
    }

    /** A report also confirms the responder's identity; any instance may be at an address. */
    private Optional<MemberReport> reportIn(byte[] response) {
      return request.call() == PeerCall.REPORT
              && response.length > 0
              && RpcCodec.decodeResponse(response) instanceof RpcCodec.Response.Done done
          ? Optional.of(HealthCodec.decodeResponse(done.payload().bytes()).report())
          : Optional.empty();
    }

    private void read(MessageHeader header, byte[] response) {
      Optional<MemberReport> report = reportIn(response);
      Optional<String> rejection =
          address == null || (!isCloneCheck && report.isPresent())
              ? known.onHeader(request.target(), header, report)
              : Optional.empty();
      Peers connected = connections.get();
      if (address == null && connected != null && known.own().suspects(header)) {
        connected.suspect(request.target().name());
      }

      if (response.length > 0) {
        future.complete(RpcCodec.decodeResponse(response));
      } else {
        // Members with different cluster IDs exchange only their headers.
        IOException reason =
            new ClusterIdMismatchException(
                rejection.orElse("the member has a different cluster ID"));
        future.completeExceptionally(new NotSentException(reason));
      }
    }
  }
}
