package io.replistore.raft.internal.wire;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StoreException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Encodes requests between members, and their answers. */
public final class RpcCodec {
  private static final int FORMAT = 1;

  private static final int ANSWER = 1;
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
              Kind.KEEP_ALIVE_ALL));

  private RpcCodec() {}

  /** What is asked. */
  public enum Kind {
    /** Propose the command in the payload, and answer with its outcome. */
    PROPOSE,
    /** Give the lease in the payload its full time again. */
    KEEP_ALIVE,
    /** Report the remaining time of the lease in the payload. */
    TIME_TO_LIVE,
    /** Hand over to the member in the payload. */
    TRANSFER_LEADERSHIP,
    /** Make the change of the members in the payload, and answer with the table after it. */
    CHANGE_MEMBERS,
    /**
     * Report how this member is doing; the payload is the name of the sender. Need not be the
     * leader.
     */
    REPORT,
    /** Report how all members are doing; there is no payload. */
    HEALTH,
    /**
     * The leader of the term in the payload releases the member from its promise, so that it may
     * vote for others.
     */
    RELEASE,
    /** Propose each of the commands in the payload, and answer with an answer for each. */
    PROPOSE_ALL,
    /** The member in the payload is reached at the address there. Need not be the leader. */
    MOVED,

    /**
     * The instance in the payload has the wishes there; the answer is whether it is a member. If it
     * does not know the leader, it asks anybody in its own name, who asks the leader.
     */
    ANNOUNCE,

    /** Report who votes and what is about to change; there is no payload. */
    ARRANGEMENT,

    /** Tell the attributes of this member; there is no payload. Need not be the leader. */
    ATTRIBUTES,

    /**
     * Renew each lease in the payload, and respond with an outcome for each. Releases up to 0.2.0
     * reject it as unreadable.
     */
    KEEP_ALIVE_ALL;

    /**
     * Whether sessions or the cluster itself depend on the answer. Such questions are few and
     * quick, and wait for no other ones.
     */
    public boolean isUrgent() {
      return switch (this) {
        case KEEP_ALIVE, REPORT, HEALTH, RELEASE, MOVED, ANNOUNCE, ARRANGEMENT, ATTRIBUTES -> true;
        case KEEP_ALIVE_ALL -> true;
        default -> false;
      };
    }

    /** Whether the thread of the network may take such a question and its answer: none waits. */
    public boolean isQuick() {
      return this == PROPOSE || this == PROPOSE_ALL || this == KEEP_ALIVE;
    }
  }

  /**
   * A question.
   *
   * @param cluster the cluster that it is meant for
   * @param target the member that it is meant for
   * @param kind what is asked
   * @param timeoutMillis how long the asking side waits
   * @param payload what it is asked about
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

  /** An answer. */
  public sealed interface Answer {
    /** It was done, with the result in {@code payload}. */
    record Done(Payload payload) implements Answer {}

    /** The member that was asked does not lead; nothing was done. */
    record NotLeader() implements Answer {}

    /** It failed, and {@code reason} is to be thrown. */
    record Failed(StoreException reason) implements Answer {}
  }

  public static byte[] encode(Question question) {
    HessianWriter out = new HessianWriter(64 + question.payload().bytes().length);
    out.putInt(FORMAT).putString(question.cluster()).putString(question.target().name());
    KIND.write(out, question.kind());
    out.putLong(question.timeoutMillis()).putBytes(question.payload().bytes());
    return out.toByteArray();
  }

  /** Whether the question in {@code message} from {@code start} on is urgent, if it is one. */
  public static boolean isUrgent(byte[] message, int start) {
    return kindOf(message, start).filter(Kind::isUrgent).isPresent();
  }

  /** Whether the question in {@code message} from {@code start} on is quick, if it is one. */
  public static boolean isQuick(byte[] message, int start) {
    return kindOf(message, start).filter(Kind::isQuick).isPresent();
  }

  private static Optional<Kind> kindOf(byte[] message, int start) {
    try {
      HessianReader in = new HessianReader(message, start);
      in.expectVersion("question format", FORMAT);
      String unusedCluster = in.takeString("cluster");
      String unusedTarget = in.takeString("target");
      return Optional.of(KIND.read(in));
    } catch (CorruptionException e) {
      return Optional.empty(); // whoever handles it says what is wrong
    }
  }

  /**
   * Reads a question.
   *
   * @throws CorruptionException if the bytes are not those of a question
   */
  public static Question decodeQuestion(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    in.expectVersion("question format", FORMAT);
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

  public static byte[] encode(Answer answer) {
    HessianWriter out = new HessianWriter(256);
    out.putInt(FORMAT);
    if (answer instanceof Answer.Done done) {
      out.putInt(ANSWER).putBytes(done.payload().bytes());
    } else if (answer instanceof Answer.NotLeader) {
      out.putInt(NOT_LEADER);
    } else if (answer instanceof Answer.Failed failed) {
      ErrorCodec.write(out.putInt(FAILED), failed.reason());
    } else {
      throw new AssertionError(answer);
    }
    return out.toByteArray();
  }

  /**
   * Reads an answer.
   *
   * @throws CorruptionException if the bytes are not those of an answer
   */
  public static Answer decodeAnswer(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    in.expectVersion("answer format", FORMAT);
    Answer answer =
        switch (in.takeInt("answer")) {
          case ANSWER -> new Answer.Done(new Payload(in.takeArray("payload")));
          case NOT_LEADER -> new Answer.NotLeader();
          case FAILED -> new Answer.Failed(ErrorCodec.readChecked(in));
          default -> throw HessianReader.malformed("answer");
        };
    in.expectEnd("answer");
    return answer;
  }

  /** The bytes of several commands, or of the answers to them. */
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
   * Reads several commands, or the answers to them.
   *
   * @throws CorruptionException if the bytes are not those of several
   */
  public static List<byte[]> decodeAll(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    in.expectVersion("format of several", FORMAT);
    int count = in.takeCount("several");
    List<byte[]> all = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      all.add(in.takeArray("one of several"));
    }
    in.expectEnd("several");
    return all;
  }

  /**
   * Reads the answers to {@code count} commands.
   *
   * @throws CorruptionException if the bytes are not those of so many answers
   */
  public static List<Answer> decodeAnswers(byte[] bytes, int count) {
    List<byte[]> all = decodeAll(bytes);
    if (all.size() != count) {
      throw HessianReader.malformed("number of answers");
    }
    return all.stream().map(RpcCodec::decodeAnswer).toList();
  }

  public static byte[] encodeAttributes(Map<String, String> attributes) {
    HessianWriter out = new HessianWriter(128).putInt(FORMAT).putInt(attributes.size());
    attributes.forEach((name, value) -> out.putString(name).putString(value));
    return out.toByteArray();
  }

  /**
   * Reads attributes.
   *
   * @throws CorruptionException if the bytes are not those of attributes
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

  /** Where a member is reached. */
  public static byte[] encodeAddress(MemberId member, String address) {
    return new HessianWriter(128)
        .putInt(FORMAT)
        .putString(member.name())
        .putString(address)
        .toByteArray();
  }

  /**
   * Reads where a member is reached.
   *
   * @throws CorruptionException if the bytes do not tell that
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
