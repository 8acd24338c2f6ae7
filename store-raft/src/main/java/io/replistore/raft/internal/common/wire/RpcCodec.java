package io.replistore.raft.internal.common.wire;

import static io.replistore.raft.internal.common.wire.HessianReader.decode;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Encodes requests between members, and their responses. */
public final class RpcCodec {
  private static final int FORMAT = 1;

  private static final int RESPONSE = 1;
  private static final int NOT_LEADER = 2;
  private static final int FAILED = 3;
  private static final int RESPONSE_WITH_COMMIT = 4;

  /** The attribute that carries the ages of revisions. */
  private static final String AGES = "replistore.revision-ages";

  private RpcCodec() {}

  /** A request with the arguments in {@code payload}. The sender waits {@code timeoutMillis}. */
  public record Request(
      String cluster, MemberId target, PeerCall<?, ?> call, long timeoutMillis, Payload payload) {}

  /** Bytes, compared by identity. */
  @SuppressWarnings("ArrayRecordComponent")
  public record Payload(byte[] bytes) {}

  public sealed interface Response {
    /**
     * The call has succeeded.
     *
     * @param commit lets a follower apply its forwarded writes without waiting for a heartbeat
     */
    record Done(Payload payload, @Nullable CommitPoint commit) implements Response {
      public Done(Payload payload) {
        this(payload, null);
      }
    }

    /** The target is not the leader; nothing was done. */
    record NotLeader() implements Response {}

    /** The call has failed, and {@code reason} is to be thrown. */
    record Failed(StoreException reason) implements Response {

      /** Must not change, because other releases recognize the error by it. */
      private static final String UNREADABLE = "the leader could not read the request";

      /** The error for a request that is malformed, or of a kind that this release lacks. */
      public static StoreException unreadable(Throwable cause) {
        return new UnavailableException(UNREADABLE, cause);
      }

      /** Whether {@code failure} is a peer's {@link #unreadable} error. */
      public static boolean isUnreadable(Throwable failure) {
        return failure instanceof UnavailableException
            && String.valueOf(failure.getMessage()).contains(UNREADABLE);
      }
    }
  }

  public static byte[] encode(Request request) {
    HessianWriter out = new HessianWriter(64 + request.payload().bytes().length);
    out.putInt(FORMAT).putString(request.cluster()).putId(request.target());
    out.putInt(request.call().number());
    out.putLong(request.timeoutMillis()).putBytes(request.payload().bytes());
    return out.toByteArray();
  }

  /** Whether {@code message}, from {@code start} on, is an urgent request. */
  public static boolean isUrgent(byte[] message, int start) {
    return callOf(message, start).filter(PeerCall::isUrgent).isPresent();
  }

  /** Whether {@code message}, from {@code start} on, is a non-blocking request. */
  public static boolean isQuick(byte[] message, int start) {
    return callOf(message, start).filter(PeerCall::isQuick).isPresent();
  }

  private static Optional<PeerCall<?, ?>> callOf(byte[] message, int start) {
    try {
      HessianReader in = new HessianReader(message, start);
      HessianReader.requireVersion("request format", in.takeInt("request format"), FORMAT);
      String _ = in.takeString("cluster");
      String _ = in.takeString("target");
      return Optional.of(PeerCall.of(in.takeInt("call"), false));
    } catch (MalformedMessageException e) {
      return Optional.empty(); // the handler reports the error
    }
  }

  public static Request decodeRequest(byte[] bytes) {
    return decode(bytes, "request", FORMAT, RpcCodec::readRequest);
  }

  private static Request readRequest(HessianReader in) {
    String cluster = in.takeString("cluster");
    MemberId target = in.takeId();
    int number = in.takeInt("call");
    long timeoutMillis = in.takeLong("timeout");
    byte[] payload = in.takeArray("payload");
    PeerCall<?, ?> call = PeerCall.of(number, payload.length > 0);
    return new Request(cluster, target, call, timeoutMillis, new Payload(payload));
  }

  public static byte[] encode(Response response) {
    HessianWriter out = new HessianWriter(256);
    out.putInt(FORMAT);
    switch (response) {
      case Response.Done(var payload, var commit) -> {
        out.putInt(commit == null ? RESPONSE : RESPONSE_WITH_COMMIT).putBytes(payload.bytes());
        if (commit != null) {
          out.putLong(commit.index()).putLong(commit.term());
        }
      }
      case Response.NotLeader _ -> out.putInt(NOT_LEADER);
      case Response.Failed(var reason) -> ErrorCodec.write(out.putInt(FAILED), reason);
    }
    return out.toByteArray();
  }

  public static Response decodeResponse(byte[] bytes) {
    return decode(bytes, "response", FORMAT, RpcCodec::readResponse);
  }

  private static Response readResponse(HessianReader in) {
    return switch (in.takeInt("response")) {
      case RESPONSE -> new Response.Done(new Payload(in.takeArray("payload")));
      case RESPONSE_WITH_COMMIT ->
          new Response.Done(
              new Payload(in.takeArray("payload")),
              new CommitPoint(in.takeLong("commit index"), in.takeLong("term")));
      case NOT_LEADER -> new Response.NotLeader();
      case FAILED -> new Response.Failed(ErrorCodec.readChecked(in));
      default -> throw HessianReader.malformed("response");
    };
  }

  /** Encodes a batch of commands or responses. */
  public static byte[] encodeAll(List<byte[]> all) {
    int length = 16;
    for (byte[] one : all) {
      length += one.length + 8;
    }
    HessianWriter out = new HessianWriter(length).putInt(FORMAT);
    return out.putAll(all, out::putBytes).toByteArray();
  }

  /** Decodes a batch of commands or responses. */
  public static List<byte[]> decodeAll(byte[] bytes) {
    return decode(
        bytes, "batch", FORMAT, in -> in.takeList("batch", () -> in.takeArray("element")));
  }

  /** Decodes the responses to {@code count} commands; any other number is malformed. */
  public static List<Response> decodeResponses(byte[] bytes, int count) {
    List<byte[]> all = decodeAll(bytes);
    if (all.size() != count) {
      throw HessianReader.malformed("number of responses");
    }
    return all.stream().map(RpcCodec::decodeResponse).toList();
  }

  public static byte[] encodeAttributes(Map<String, String> attributes) {
    HessianWriter out = new HessianWriter(128).putInt(FORMAT).putInt(attributes.size());
    attributes.forEach((name, value) -> out.putString(name).putString(value));
    return out.toByteArray();
  }

  public static Map<String, String> decodeAttributes(byte[] bytes) {
    return decode(
        bytes,
        "attributes",
        FORMAT,
        in -> in.takeMap("attributes", () -> in.takeString("name"), () -> in.takeString("value")));
  }

  static byte[] encodeAges(byte[] ages) {
    return encodeAttributes(Map.of(AGES, Base64.getEncoder().encodeToString(ages)));
  }

  static byte[] decodeAges(byte[] bytes) {
    return Base64.getDecoder().decode(decodeAttributes(bytes).getOrDefault(AGES, ""));
  }

  public static byte[] encodeLease(long id) {
    return new HessianWriter(16).putInt(FORMAT).putLong(id).toByteArray();
  }

  public static long decodeLease(byte[] bytes) {
    return decode(bytes, "lease", FORMAT, in -> in.takeLong("lease"));
  }

  public static byte[] encodeTerm(long term) {
    return new HessianWriter(16).putInt(FORMAT).putLong(term).toByteArray();
  }

  public static long decodeTerm(byte[] bytes) {
    return decode(bytes, "term", FORMAT, in -> in.takeLong("term"));
  }

  public static byte[] encodeMember(MemberId member) {
    return new HessianWriter(64).putInt(FORMAT).putId(member).toByteArray();
  }

  public static MemberId decodeMember(byte[] bytes) {
    return decode(bytes, "member", FORMAT, HessianReader::takeId);
  }

  public static byte[] encodeAddress(MemberId member, String address) {
    return new HessianWriter(128).putInt(FORMAT).putId(member).putString(address).toByteArray();
  }

  public static Map.Entry<MemberId, String> decodeAddress(byte[] bytes) {
    return decode(
        bytes, "address", FORMAT, in -> Map.entry(in.takeId(), MemberChangeCodec.readAddress(in)));
  }
}
