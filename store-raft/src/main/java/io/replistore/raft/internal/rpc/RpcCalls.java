package io.replistore.raft.internal.rpc;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.core.members.ClusterVersion.Feature;
import io.replistore.core.threads.Tasks;
import io.replistore.raft.internal.bootstrap.HeaderProbe;
import io.replistore.raft.internal.bootstrap.MessageHeader;
import io.replistore.raft.internal.bootstrap.PeerIdentities;
import io.replistore.raft.internal.context.LeaderCalls;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.jraft.InlineAppend;
import io.replistore.raft.internal.transport.call.CallFailedException;
import io.replistore.raft.internal.transport.call.CallListener;
import io.replistore.raft.internal.transport.call.CallRejection;
import io.replistore.raft.internal.transport.call.Peers;
import io.replistore.raft.internal.wire.HealthCodec;
import io.replistore.raft.internal.wire.RpcCodec;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to other members over the same connections as Raft, each with this member's
 * header. A member on an older release rejects the header, and then gets the request without it.
 */
public final class RpcCalls implements LeaderCalls, HeaderProbe {
  private static final Duration PROBE_TIMEOUT = Duration.ofMillis(900);

  private final Members members;
  private final PeerIdentities others;
  private final Executor executor;
  private final Executor urgent;
  private volatile @Nullable Peers peers;

  /**
   * Creates the client.
   *
   * @param others receives the peers' headers
   * @param executor handles responses
   * @param urgent handles responses that must not queue behind others
   */
  public RpcCalls(Members members, PeerIdentities others, Executor executor, Executor urgent) {
    this.members = members;
    this.others = others;
    this.executor = executor;
    this.urgent = urgent;
  }

  /** Sets the connections; nothing can be sent before. */
  public void connect(Peers connections) {
    peers = connections;
  }

  @Override
  public CompletableFuture<RpcCodec.Response> call(
      MemberId target, RpcCodec.Kind kind, byte[] payload, Duration timeout) {
    Call call = new Call(question(target, kind, payload, timeout), timeout, null, false);
    // Reports are polled continuously and always try the header, which detects an upgrade.
    call.send(kind != RpcCodec.Kind.REPORT && others.lacks(target, Feature.MESSAGE_HEADERS));
    return call.future;
  }

  @Override
  public CompletableFuture<RpcCodec.Response> callAt(
      String address, MemberId target, RpcCodec.Kind kind, byte[] payload, Duration timeout) {
    Call call = new Call(question(target, kind, payload, timeout), timeout, address, false);
    call.send(false);
    return call.future;
  }

  @Override
  public CompletableFuture<RpcCodec.Response> probe(
      String address, MemberId target, RpcCodec.Kind kind, byte[] payload, Duration timeout) {
    Call call = new Call(question(target, kind, payload, timeout), timeout, address, true);
    call.send(false);
    return call.future;
  }

  @Override
  public CompletableFuture<Optional<MessageHeader>> exchange(String address, MemberId target) {
    Peers connected = peers;
    if (connected == null || members.isolation().isOn()) {
      return CompletableFuture.failedFuture(new IOException("not started, or isolated"));
    }
    if (members.addresses().isAvoided(address)) {
      return CompletableFuture.failedFuture(
          new IOException(CallRejection.isolated(members.self().name()).text()));
    }
    byte[] requester = RpcCodec.encodeMember(members.self());
    byte[] body = RpcCodec.encode(question(target, RpcCodec.Kind.REPORT, requester, PROBE_TIMEOUT));
    Probe probe = new Probe();
    try {
      connected.callAt(
          address, MessageType.CALL_WITH_HEADER, others.own().before(body), PROBE_TIMEOUT, probe);
    } catch (CallFailedException e) {
      probe.onFailure(e);
    }
    return probe.response.thenApply(response -> response.map(MessageHeader::of));
  }

  private static boolean isFromOlderRelease(CallFailedException failure) {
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
          isFromOlderRelease(failure)
              ? () -> response.complete(Optional.empty())
              : () -> response.completeExceptionally(failure));
    }
  }

  @Override
  public boolean hasBacklog(MemberId member) {
    Peers connected = peers;
    return connected != null && connected.hasBacklog(member.name());
  }

  @Override
  public boolean isNotRunning(MemberId member) {
    Peers connected = peers;
    return connected != null && connected.isNotRunning(member.name());
  }

  @Override
  public boolean closesConnections(MemberId member) {
    Peers connected = peers;
    return connected != null && connected.closesConnections(member.name());
  }

  @Override
  public Optional<String> rejection() {
    Peers connected = peers;
    if (connected == null) {
      return Optional.empty();
    }
    return members.voters().stream()
        .flatMap(
            id ->
                connected
                    .rejection(id.name())
                    .map(reason -> "cannot connect to member " + id + ": " + reason)
                    .stream())
        .findFirst();
  }

  private RpcCodec.Question question(
      MemberId target, RpcCodec.Kind kind, byte[] payload, Duration timeout) {
    long timeoutMillis = Math.max(timeout.toMillis(), 1);
    return new RpcCodec.Question(
        members.cluster(), target, kind, timeoutMillis, new RpcCodec.Payload(payload));
  }

  /** A request that is waiting for its response. */
  private final class Call implements CallListener {
    final CompletableFuture<RpcCodec.Response> future = new CompletableFuture<>();
    private final RpcCodec.Question question;
    private final Duration timeout;
    private final Executor listening;

    /** The destination; null if the target is a member, which has its own connection. */
    private final @Nullable String address;

    private final boolean isProbe;

    Call(RpcCodec.Question question, Duration timeout, @Nullable String address, boolean isProbe) {
      this.isProbe = isProbe;
      this.question = question;
      this.timeout = timeout;
      this.address = address;
      this.listening = question.kind().isUrgent() ? urgent : executor;
    }

    void send(boolean toOlderRelease) {
      Peers connected = peers;
      if (connected == null || (address == null && !members.mayContain(question.target()))) {
        String reason = connected == null ? "not started" : "not a member";
        future.completeExceptionally(new NotSentException(new IOException(reason)));
        return;
      }
      boolean isAvoided = address != null && members.addresses().isAvoided(address);
      if (!isProbe && (isAvoided || members.isolation().isOn())) {
        IOException reason = new IOException(CallRejection.isolated(members.self().name()).text());
        future.completeExceptionally(new NotSentException(reason));
        return;
      }
      String target = question.target().name();
      byte[] body = RpcCodec.encode(question);
      try {
        if (address != null) {
          byte[] claimed = others.own().before(body);
          connected.callAt(address, MessageType.CALL_WITH_HEADER, claimed, timeout, this);
        } else if (toOlderRelease) {
          connected.call(target, MessageType.LEADER_CALL, body, timeout, this);
        } else if (question.kind().isUrgent()) {
          byte[] claimed = others.own().before(body);
          connected.callUrgently(target, MessageType.CALL_WITH_HEADER, claimed, timeout, this);
        } else {
          byte[] claimed = others.own().before(body);
          connected.call(target, MessageType.CALL_WITH_HEADER, claimed, timeout, this);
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
      Peers connected = peers;
      return question.kind().isQuick()
          && response.length <= InlineAppend.BYTES_MAX
          && connected != null
          && connected.ownThread().isPresent()
          && others.guard().own().isCertain();
    }

    @Override
    public void onFailure(CallFailedException failure) {
      Tasks.executeOrRun(listening, () -> fail(failure));
    }

    private void fail(CallFailedException failure) {
      if (address == null && isFromOlderRelease(failure)) {
        others.onOlderRelease(question.target());
        send(true);
        return;
      }
      onMissedResponse();
      if (failure.isRejection(CallRejection.isolated(question.target().name()))) {
        future.completeExceptionally(new NotSentException(new IsolatedException(failure)));
      } else {
        future.completeExceptionally(failure.isUnsent() ? new NotSentException(failure) : failure);
      }
    }

    /** Records that a member did not respond to a status request. */
    private void onMissedResponse() {
      if (address == null
          && (question.kind() == RpcCodec.Kind.REPORT
              || others.lacks(question.target(), Feature.MESSAGE_HEADERS))) {
        others.onSilence(question.target());
      }
    }

    private void read(int type, byte[] body) {
      try {
        if (type == MessageType.LEADER_CALL) {
          future.complete(RpcCodec.decodeResponse(body));
        } else if (type == MessageType.CALL_WITH_HEADER) {
          readClaimed(body);
        } else {
          throw new IOException("unexpected response type");
        }
      } catch (IOException | RuntimeException e) {
        onMissedResponse();
        future.completeExceptionally(new UnreadableResponseException(e));
      }
    }

    /** A report also confirms the responder's identity; any instance may be at an address. */
    private Optional<MemberReport> reportIn(byte[] response) {
      return question.kind() == RpcCodec.Kind.REPORT
              && response.length > 0
              && RpcCodec.decodeResponse(response) instanceof RpcCodec.Response.Done done
          ? Optional.of(HealthCodec.decodeResponse(done.payload().bytes()).report())
          : Optional.empty();
    }

    private void readClaimed(byte[] body) {
      byte[] response = MessageHeader.rest(body);
      Optional<MemberReport> report = reportIn(response);
      Optional<String> rejection =
          address == null || (!isProbe && report.isPresent())
              ? others.onHeader(question.target(), MessageHeader.of(body), report)
              : Optional.empty();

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
