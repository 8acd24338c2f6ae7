package io.replistore.raft.internal.common.wire;

import io.replistore.api.cluster.MemberId;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The messages of the corruption check, and their encoding. Release 0.8.0 repeats a failed request
 * in format 1, which fails too.
 */
public final class CheckCodec {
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
    /** These bits of an urgent round's ID are all set. Peers would reject a further field. */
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
    HessianWriter out = new HessianWriter(128).putInt(FORMAT);
    if (message instanceof Round round) {
      writeRound(out.putInt(ROUND), round);
    } else if (message instanceof Result result) {
      writeRound(out.putInt(RESULT), result.round());
      out.putAll(result.voters(), out::putId);
      out.putInt(result.hashes().size());
      result.hashes().forEach((id, hash) -> out.putId(id).putLong(hash));
      out.putAll(result.witnesses(), out::putId);
    } else {
      out.putInt(DUE);
    }
    return out.toByteArray();
  }

  public static Message decode(byte[] bytes) {
    return HessianReader.decode(bytes, "check message", FORMAT, CheckCodec::readMessage);
  }

  private static Message readMessage(HessianReader in) {
    return switch (in.takeInt("check message")) {
      case DUE -> new Due();
      case ROUND -> readRound(in);
      case RESULT ->
          new Result(
              readRound(in),
              in.takeIds(),
              in.takeMap("hashes", in::takeId, () -> in.takeLong("hash")),
              in.takeIds());
      default -> throw HessianReader.malformed("check message");
    };
  }

  public static byte[] encode(Progress progress) {
    HessianWriter out = STAGE.write(new HessianWriter(16).putInt(FORMAT), progress.stage());
    return out.putLong(progress.value()).putBoolean(progress.isWitness()).toByteArray();
  }

  public static Progress decodeProgress(byte[] bytes) {
    return HessianReader.decode(
        bytes,
        "check progress",
        FORMAT,
        in -> new Progress(STAGE.read(in), in.takeLong("hash"), in.takeBoolean("witness")));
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
