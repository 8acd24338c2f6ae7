package io.replistore.raft.internal.wire;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Encodes requests between members, and their responses. */
public final class RpcCodec {
  private static final int FORMAT = 1;

  private static final int RESPONSE = 1;
  private static final int NOT_LEADER = 2;
  private static final int FAILED = 3;

  /** The attribute that carries the ages of revisions, so that 0.2.0 can respond without it. */
  private static final String AGES = "replistore.revision-ages";

  private RpcCodec() {}

  /**
   * A request.
   *
   * @param cluster the target cluster
   * @param target the target member
   * @param call the request type
   * @param timeoutMillis how long the sender waits
   * @param payload the arguments
   */
  public record Request(
      String cluster, MemberId target, PeerCall<?, ?> call, long timeoutMillis, Payload payload) {}

  /** Bytes, compared by identity. */
  public static final class Payload {
    private final byte[] bytes;

    public Payload(byte[] bytes) {
      this.bytes = bytes;
    }

    public byte[] bytes() {
      return bytes;
    }
  }

  public sealed interface Response {
    /** The request succeeded, with the result in {@code payload}. */
    record Done(Payload payload) implements Response {}

    /** The target is not the leader; nothing was done. */
    record NotLeader() implements Response {}

    /** It failed, and {@code reason} is to be thrown. */
    record Failed(StoreException reason) implements Response {
      /** Part of the protocol: errors have no code for this. */
      private static final String UNREADABLE = "the leader could not read the request";

      /** The error for a request that is malformed, or of a kind that this release lacks. */
      public static StoreException unreadable(Throwable cause) {
        return new UnavailableException(UNREADABLE, cause);
      }

      /** Whether {@code failure} is the {@link #unreadable} of a responder of any release. */
      public static boolean isUnreadable(Throwable failure) {
        return failure instanceof UnavailableException
            && String.valueOf(failure.getMessage()).contains(UNREADABLE);
      }
    }
  }

  public static byte[] encode(Request request) {
    HessianWriter out = new HessianWriter(64 + request.payload().bytes().length);
    out.putInt(FORMAT).putString(request.cluster()).putString(request.target().name());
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
      in.expectVersion("request format", FORMAT);
      String unusedCluster = in.takeString("cluster");
      String unusedTarget = in.takeString("target");
      return Optional.of(PeerCall.of(in.takeInt("call"), false));
    } catch (MalformedMessageException e) {
      return Optional.empty(); // the handler reports the error
    }
  }

  /**
   * Decodes a request.
   *
   * @throws MalformedMessageException if the bytes are malformed
   */
  public static Request decodeRequest(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    in.expectVersion("request format", FORMAT);
    String cluster = in.takeString("cluster");
    String target = in.takeString("target");
    int number = in.takeInt("call");
    long timeoutMillis = in.takeLong("timeout");
    byte[] payload = in.takeArray("payload");
    in.expectEnd("request");
    PeerCall<?, ?> call = PeerCall.of(number, payload.length > 0);
    try {
      return new Request(cluster, MemberId.of(target), call, timeoutMillis, new Payload(payload));
    } catch (StoreException e) {
      throw HessianReader.malformed("target", e);
    }
  }

  public static byte[] encode(Response response) {
    HessianWriter out = new HessianWriter(256);
    out.putInt(FORMAT);
    if (response instanceof Response.Done done) {
      out.putInt(RESPONSE).putBytes(done.payload().bytes());
    } else if (response instanceof Response.NotLeader) {
      out.putInt(NOT_LEADER);
    } else if (response instanceof Response.Failed failed) {
      ErrorCodec.write(out.putInt(FAILED), failed.reason());
    } else {
      throw new AssertionError(response);
    }
    return out.toByteArray();
  }

  /**
   * Decodes a response.
   *
   * @throws MalformedMessageException if the bytes are malformed
   */
  public static Response decodeResponse(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    in.expectVersion("response format", FORMAT);
    Response response =
        switch (in.takeInt("response")) {
          case RESPONSE -> new Response.Done(new Payload(in.takeArray("payload")));
          case NOT_LEADER -> new Response.NotLeader();
          case FAILED -> new Response.Failed(ErrorCodec.readChecked(in));
          default -> throw HessianReader.malformed("response");
        };
    in.expectEnd("response");
    return response;
  }

  /** Encodes a batch of commands or responses. */
  public static byte[] encodeAll(List<byte[]> all) {
    int length = 16;
    for (byte[] one : all) {
      length += one.length + 8;
    }
    HessianWriter out = new HessianWriter(length).putInt(FORMAT).putInt(all.size());
    all.forEach(out::putBytes);
    return out.toByteArray();
  }

  /**
   * Decodes a batch of commands or responses.
   *
   * @throws MalformedMessageException if the bytes are malformed
   */
  public static List<byte[]> decodeAll(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    in.expectVersion("batch format", FORMAT);
    List<byte[]> all = in.takeList("several", () -> in.takeArray("batch element"));
    in.expectEnd("several");
    return all;
  }

  /**
   * Decodes the responses to {@code count} commands.
   *
   * @throws MalformedMessageException if the bytes are malformed or the count differs
   */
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

  /**
   * Reads attributes.
   *
   * @throws MalformedMessageException if the bytes are malformed
   */
  public static Map<String, String> decodeAttributes(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    in.expectVersion("format of attributes", FORMAT);
    Map<String, String> attributes = new HashMap<>();
    for (int left = in.takeCount("attributes"); left > 0; left--) {
      attributes.put(in.takeString("name"), in.takeString("value"));
    }
    in.expectEnd("attributes");
    return attributes;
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
    HessianReader in = new HessianReader(bytes);
    in.expectVersion("lease format", FORMAT);
    long id = in.takeLong("lease");
    in.expectEnd("lease");
    return id;
  }

  public static byte[] encodeTerm(long term) {
    return new HessianWriter(16).putInt(FORMAT).putLong(term).toByteArray();
  }

  public static long decodeTerm(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    in.expectVersion("term format", FORMAT);
    long term = in.takeLong("term");
    in.expectEnd("term");
    return term;
  }

  public static byte[] encodeMember(MemberId member) {
    return new HessianWriter(64).putInt(FORMAT).putString(member.name()).toByteArray();
  }

  public static MemberId decodeMember(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    in.expectVersion("member format", FORMAT);
    String name = in.takeString("member");
    in.expectEnd("member");
    try {
      return MemberId.of(name);
    } catch (StoreException e) {
      throw HessianReader.malformed("member", e);
    }
  }

  public static byte[] encodeAddress(MemberId member, String address) {
    return new HessianWriter(128)
        .putInt(FORMAT)
        .putString(member.name())
        .putString(address)
        .toByteArray();
  }

  /**
   * Decodes a member and its address.
   *
   * @throws MalformedMessageException if the bytes are malformed
   */
  public static Map.Entry<MemberId, String> decodeAddress(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    in.expectVersion("format of an address", FORMAT);
    Map.Entry<MemberId, String> read =
        Map.entry(MemberChangeCodec.readId(in), MemberChangeCodec.readAddress(in));
    in.expectEnd("address");
    return read;
  }
}
