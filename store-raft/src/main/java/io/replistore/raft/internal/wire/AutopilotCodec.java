package io.replistore.raft.internal.wire;

import io.replistore.api.cluster.Arrangement;
import io.replistore.api.cluster.Arrangement.Action;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Encodes the autopilot messages: the instances' settings and the leader's status. */
public final class AutopilotCodec {
  /**
   * Also indicates which membership changes a member can read. A release that adds some raises it,
   * and its leader only proposes them once all members have sent the new version.
   */
  private static final int FORMAT = 1;

  private static final EnumCode<Action> ACTION =
      new EnumCode<>(
          "action", List.of(Action.TAKE_IN, Action.PROMOTE, Action.DEMOTE, Action.FORGET));

  private AutopilotCodec() {}

  public static byte[] encode(MemberSettings settings) {
    return new HessianWriter(128)
        .putInt(FORMAT)
        .putString(settings.member().name())
        .putString(settings.address())
        .putString(settings.zone())
        .putInt(settings.voters())
        .putDuration(settings.patience())
        .putBoolean(settings.neverVotes())
        .putBoolean(settings.leaves())
        .toByteArray();
  }

  /**
   * Decodes an instance's settings.
   *
   * @throws MalformedMessageException if the bytes are malformed
   */
  public static MemberSettings decodeSettings(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    in.expectVersion("announcement format", FORMAT);
    MemberSettings settings =
        new MemberSettings(
            MemberChangeCodec.readId(in),
            MemberChangeCodec.readAddress(in),
            in.takeString("zone"),
            in.takeInt("voters"),
            in.takeDuration(),
            in.takeBoolean("neverVotes flag"),
            in.takeBoolean("leave flag"));
    in.expectEnd("wishes");
    if (settings.zone().length() > MemberSettings.ZONE_CHARS_MAX
        || settings.voters() < 0
        || settings.voters() > MemberSettings.VOTERS_MAX) {
      throw HessianReader.malformed("wishes");
    }
    return settings;
  }

  /** Encodes the leader's response to an announcement: whether the instance is a member. */
  public static byte[] encode(boolean isMember) {
    return new HessianWriter(8).putInt(FORMAT).putBoolean(isMember).toByteArray();
  }

  /**
   * Reads whether an instance is a member.
   *
   * @throws MalformedMessageException if the bytes are malformed
   */
  public static boolean decodeIsMember(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    in.expectVersion("announcement response format", FORMAT);
    boolean isMember = in.takeBoolean("membership flag");
    in.expectEnd("announcement response");
    return isMember;
  }

  public static byte[] encode(Arrangement arrangement) {
    HessianWriter out = new HessianWriter(512).putInt(FORMAT).putInt(arrangement.members().size());
    for (Member member : arrangement.members()) {
      out.putString(member.id().name()).putString(member.address()).putBoolean(member.voter());
    }
    out.putInt(arrangement.votersWanted().orElse(0)).putInt(arrangement.canLose());
    out.putInt(arrangement.waiting().size());
    arrangement.waiting().forEach(id -> out.putString(id.name()));
    out.putBoolean(arrangement.heldBy().isPresent());
    arrangement.heldBy().ifPresent(id -> out.putString(id.name()));
    out.putBoolean(arrangement.next().isPresent());
    arrangement
        .next()
        .ifPresent(
            step -> {
              ACTION.write(out, step.action());
              out.putString(step.member().name());
            });
    out.putString(arrangement.reason());
    out.putLong(arrangement.steps().done()).putLong(arrangement.steps().failed());
    out.putBoolean(arrangement.steps().sinceLast().isPresent());
    arrangement.steps().sinceLast().ifPresent(since -> out.putDuration(since));
    return out.toByteArray();
  }

  /**
   * Decodes the autopilot status.
   *
   * @throws MalformedMessageException if the bytes are malformed
   */
  public static Arrangement decodeArrangement(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    in.expectVersion("autopilot status format", FORMAT);
    List<Member> members =
        in.takeList(
            "members",
            () ->
                new Member(
                    MemberChangeCodec.readId(in),
                    in.takeString("address"),
                    in.takeBoolean("voter")));
    int wanted = in.takeInt("voters wanted");
    int canLose = in.takeInt("voters that can be lost");
    List<MemberId> waiting = in.takeList("waiting", () -> MemberChangeCodec.readId(in));
    Arrangement arrangement =
        new Arrangement(
            members,
            wanted == 0 ? OptionalInt.empty() : OptionalInt.of(wanted),
            canLose,
            waiting,
            in.takeBoolean("held") ? Optional.of(MemberChangeCodec.readId(in)) : Optional.empty(),
            in.takeBoolean("next") ? Optional.of(readStep(in)) : Optional.empty(),
            in.takeString("reason"),
            readSteps(in));
    in.expectEnd("arrangement");
    return arrangement;
  }

  private static Arrangement.Step readStep(HessianReader in) {
    return new Arrangement.Step(ACTION.read(in), MemberChangeCodec.readId(in));
  }

  private static Arrangement.Steps readSteps(HessianReader in) {
    return new Arrangement.Steps(
        in.takeLong("steps done"),
        in.takeLong("steps failed"),
        in.takeBoolean("last") ? Optional.of(in.takeDuration()) : Optional.empty());
  }
}
