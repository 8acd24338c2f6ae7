package io.replistore.raft.internal.common.wire;

import io.replistore.api.cluster.MemberId;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The messages of the corruption check, and their encoding. Format 2 adds the witnesses. Release
 * 0.3.0 rejects it, and is then sent a {@link Legacy} message.
 */
public final class CheckCodec {
  private static final int LEGACY = 1;
  private static final int FORMAT = 2;
  private static final int DUE = 1;
  private static final int ROUND = 2;
  private static final int RESULT = 3;
  private static final EnumCode<Stage> STAGE =
      new EnumCode<>("stage", List.of(Stage.RUNNING, Stage.DONE, Stage.UNABLE));

  private CheckCodec() {}

  /** A request. */
  public sealed interface Message {}

  /** Asks the leader for a check. */
  public record Due() implements Message {}

  /**
   * Asks a member for its hash. Repeated until the response is final.
   *
   * @param id distinguishes rounds at the same revision, each of which reads the data again
   * @param index a log index at which the leader had {@code revision} and {@code compactRevision}
   * @param suspects the members that differed in the rounds that this one is to confirm
   */
  public record Round(
      long id, long index, long revision, long compactRevision, Set<MemberId> suspects)
      implements Message {
    /**
     * These bits of an urgent round's ID are all set. Releases up to 0.6.0 only compare IDs, and
     * would reject a further field.
     */
    private static final long URGENT = -1L << Integer.SIZE;

    public static long idOf(long random, boolean isUrgent) {
      return isUrgent ? random | URGENT : random;
    }

    /** Whether the members scan without pauses. */
    public boolean isUrgent() {
      return (id & URGENT) == URGENT;
    }
  }

  /**
   * Reports the hashes of a finished round to a member.
   *
   * @param witnesses the members whose hashes count towards a majority
   */
  public record Result(
      Round round, Set<MemberId> voters, Map<MemberId, Long> hashes, Set<MemberId> witnesses)
      implements Message {
    public Result withWitnesses(Set<MemberId> others) {
      return new Result(round, voters, hashes, others);
    }
  }

  /** A message from or to release 0.3.0, whose results have no witnesses. */
  public record Legacy(Message message) implements Message {}

  /** How far a member is with its hash. */
  public enum Stage {
    RUNNING,
    DONE,
    UNABLE
  }

  /**
   * The response to a {@link Round}.
   *
   * @param value the hash when done; while running, a number that grows with the progress
   * @param isWitness whether the data is known not to be an unverified copy
   */
  public record Progress(Stage stage, long value, boolean isWitness) {
    public static final Progress UNABLE = new Progress(Stage.UNABLE, 0);

    public Progress(Stage stage, long value) {
      this(stage, value, false);
    }
  }

  public static byte[] encode(Message message) {
    return message instanceof Legacy legacy
        ? encode(legacy.message(), LEGACY)
        : encode(message, FORMAT);
  }

  private static byte[] encode(Message message, int format) {
    HessianWriter out = new HessianWriter(128).putInt(format);
    if (message instanceof Round round) {
      writeRound(out.putInt(ROUND), round);
    } else if (message instanceof Result result) {
      writeRound(out.putInt(RESULT), result.round());
      out.putAll(result.voters(), out::putId);
      out.putInt(result.hashes().size());
      result.hashes().forEach((id, hash) -> out.putId(id).putLong(hash));
      if (format != LEGACY) {
        out.putAll(result.witnesses(), out::putId);
      }
    } else {
      out.putInt(DUE);
    }
    return out.toByteArray();
  }

  public static Message decode(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    boolean isLegacy = readIsLegacy(in);
    Message message =
        switch (in.takeInt("check message")) {
          case DUE -> new Due();
          case ROUND -> readRound(in);
          case RESULT ->
              new Result(
                  readRound(in),
                  in.takeIds(),
                  in.takeMap("hashes", in::takeId, () -> in.takeLong("hash")),
                  isLegacy ? Set.of() : in.takeIds());
          default -> throw HessianReader.malformed("check message");
        };
    in.expectEnd("check message");
    return isLegacy ? new Legacy(message) : message;
  }

  public static byte[] encode(Progress progress) {
    return write(progress, FORMAT).putBoolean(progress.isWitness()).toByteArray();
  }

  /** Encodes the response to a {@link Legacy} round. */
  public static byte[] encodeLegacy(Progress progress) {
    return write(progress, LEGACY).toByteArray();
  }

  private static HessianWriter write(Progress progress, int format) {
    HessianWriter out = new HessianWriter(16).putInt(format);
    STAGE.write(out, progress.stage());
    return out.putLong(progress.value());
  }

  public static Progress decodeProgress(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    boolean isLegacy = readIsLegacy(in);
    Progress progress =
        new Progress(STAGE.read(in), in.takeLong("hash"), !isLegacy && in.takeBoolean("witness"));
    in.expectEnd("check progress");
    return progress;
  }

  private static boolean readIsLegacy(HessianReader in) {
    int format = in.takeInt("check format");
    if (format != LEGACY) {
      HessianReader.requireVersion("check format", format, FORMAT);
    }
    return format == LEGACY;
  }

  private static void writeRound(HessianWriter out, Round round) {
    out.putLong(round.id()).putLong(round.index());
    out.putLong(round.revision()).putLong(round.compactRevision());
    out.putAll(round.suspects(), out::putId);
  }

  private static Round readRound(HessianReader in) {
    return new Round(
        in.takeLong("round"),
        in.takeLong("index"),
        in.takeRevision().value(),
        in.takeLong("compact revision"),
        in.takeIds());
  }
}
