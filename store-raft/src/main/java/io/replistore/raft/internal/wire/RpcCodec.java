package io.replistore.raft.internal.wire;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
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

  private static final EnumCode<Kind> KIND =
      new EnumCode<>(
          "question",
          List.of(
              Kind.PROPOSE,
              Kind.KEEP_ALIVE,
              Kind.TIME_TO_LIVE,
              Kind.TRANSFER_LEADERSHIP,
              Kind.CHANGE_MEMBERS,
              Kind.REPORT,
              Kind.HEALTH,
              Kind.RELEASE,
              Kind.PROPOSE_ALL,
              Kind.MOVED,
              Kind.ANNOUNCE,
              Kind.ARRANGEMENT,
              Kind.ATTRIBUTES,
              Kind.KEEP_ALIVE_ALL,
              Kind.CORRUPTION_CHECK,
              Kind.ADDRESS));

  private RpcCodec() {}

  public enum Kind {
    /** Propose the command in the payload, and respond with its outcome. */
    PROPOSE,
    /** Renew the lease in the payload. */
    KEEP_ALIVE,
    /** Report the remaining TTL of the lease in the payload. */
    TIME_TO_LIVE,
    /** Transfer leadership to the member in the payload. */
    TRANSFER_LEADERSHIP,
    /** Make the membership change in the payload, and respond with the resulting table. */
    CHANGE_MEMBERS,
    /** Report this member's status; the payload is the sender's name. Need not be the leader. */
    REPORT,
    /** Report the health of all members; there is no payload. */
    HEALTH,
    /**
     * The leader of the term in the payload releases the member from its promise, so that it may
     * vote for others.
     */
    RELEASE,
    /** Propose each command in the payload, and return a response for each. */
    PROPOSE_ALL,
    /** The payload holds a member and its new address. Need not be the leader. */
    MOVED,

    /**
     * Report the table's address of the member in the payload. Need not be the leader. Releases up
     * to 0.2.0 reject it as unreadable.
     */
    ADDRESS,

    /**
     * The payload holds an instance's settings; the response is whether it is a member. An instance
     * that does not know the leader addresses the request to its own name and sends it to any
     * member, which forwards it to the leader.
     */
    ANNOUNCE,

    /** Report the autopilot status: the voters and the next change. There is no payload. */
    ARRANGEMENT,

    /** Report the attributes of this member; there is no payload. Need not be the leader. */
    ATTRIBUTES,

    /**
     * Renew each lease in the payload, and respond with an outcome for each. Releases up to 0.2.0
     * reject it as unreadable.
     */
    KEEP_ALIVE_ALL,

    /** The payload is a {@link CheckCodec.Message}. Only sent once all members support it. */
    CORRUPTION_CHECK;

    /**
     * Whether sessions or the cluster itself depend on the response. Such requests are few and
     * fast, and never queue behind others.
     */
    public boolean isUrgent() {
      return switch (this) {
        case KEEP_ALIVE, REPORT, HEALTH, RELEASE, MOVED, ANNOUNCE, ARRANGEMENT, ATTRIBUTES -> true;
        case KEEP_ALIVE_ALL -> true;
        default -> false;
      };
    }

    /** Whether the request and its response never block, so the network thread may handle them. */
    public boolean isQuick() {
      return this == PROPOSE || this == PROPOSE_ALL || this == KEEP_ALIVE;
    }
  }

  /**
   * A request.
   *
   * @param cluster the target cluster
   * @param target the target member
   * @param kind the request type
   * @param timeoutMillis how long the sender waits
   * @param payload the arguments
   */
  public record Question(
      String cluster, MemberId target, Kind kind, long timeoutMillis, Payload payload) {}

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

      /** Whether the responder, of any release, failed with {@link #unreadable}. */
      public boolean isUnreadable() {
        return String.valueOf(reason.getMessage()).contains(UNREADABLE);
      }
    }
  }

  public static byte[] encode(Question question) {
    HessianWriter out = new HessianWriter(64 + question.payload().bytes().length);
    out.putInt(FORMAT).putString(question.cluster()).putString(question.target().name());
    KIND.write(out, question.kind());
    out.putLong(question.timeoutMillis()).putBytes(question.payload().bytes());
    return out.toByteArray();
  }

  /** Whether {@code message}, from {@code start} on, is an urgent request. */
  public static boolean isUrgent(byte[] message, int start) {
    return kindOf(message, start).filter(Kind::isUrgent).isPresent();
  }

  /** Whether {@code message}, from {@code start} on, is a non-blocking request. */
  public static boolean isQuick(byte[] message, int start) {
    return kindOf(message, start).filter(Kind::isQuick).isPresent();
  }

  private static Optional<Kind> kindOf(byte[] message, int start) {
    try {
      HessianReader in = new HessianReader(message, start);
      in.expectVersion("request format", FORMAT);
      String unusedCluster = in.takeString("cluster");
      String unusedTarget = in.takeString("target");
      return Optional.of(KIND.read(in));
    } catch (CorruptionException e) {
      return Optional.empty(); // the handler reports the error
    }
  }

  /**
   * Decodes a request.
   *
   * @throws CorruptionException if the bytes are malformed
   */
  public static Question decodeQuestion(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    in.expectVersion("request format", FORMAT);
    String cluster = in.takeString("cluster");
    String target = in.takeString("target");
    Kind kind = KIND.read(in);
    long timeoutMillis = in.takeLong("timeout");
    byte[] payload = in.takeArray("payload");
    in.expectEnd("question");
    try {
      return new Question(cluster, MemberId.of(target), kind, timeoutMillis, new Payload(payload));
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
   * @throws CorruptionException if the bytes are malformed
   */
  public static Response decodeResponse(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    in.expectVersion("response format", FORMAT);
    Response response =
        switch (in.takeInt("answer")) {
          case RESPONSE -> new Response.Done(new Payload(in.takeArray("payload")));
          case NOT_LEADER -> new Response.NotLeader();
          case FAILED -> new Response.Failed(ErrorCodec.readChecked(in));
          default -> throw HessianReader.malformed("answer");
        };
    in.expectEnd("answer");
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
   * @throws CorruptionException if the bytes are malformed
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
   * @throws CorruptionException if the bytes are malformed or the count differs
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
   * @throws CorruptionException if the bytes are malformed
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
   * @throws CorruptionException if the bytes are malformed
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
