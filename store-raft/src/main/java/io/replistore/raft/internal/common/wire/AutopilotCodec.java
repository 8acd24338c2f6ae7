package io.replistore.raft.internal.common.wire;

import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.AutopilotStatus.Action;
import io.replistore.api.cluster.Member;
import java.util.List;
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
          "action", List.of(Action.ADD_LEARNER, Action.PROMOTE, Action.DEMOTE, Action.FORGET));

  private AutopilotCodec() {}

  public static byte[] encode(MemberSettings settings) {
    return new HessianWriter(128)
        .putInt(FORMAT)
        .putId(settings.member())
        .putString(settings.address())
        .putString(settings.zone())
        .putInt(settings.voters())
        .putDuration(settings.gracePeriod())
        .putBoolean(settings.neverVotes())
        .putBoolean(settings.leaves())
        .toByteArray();
  }

  /** Decodes an instance's settings. */
  public static MemberSettings decodeSettings(byte[] bytes) {
    return HessianReader.decode(bytes, "announcement", FORMAT, AutopilotCodec::readSettings);
  }

  private static MemberSettings readSettings(HessianReader in) {
    MemberSettings settings =
        new MemberSettings(
            in.takeId(),
            MemberChangeCodec.readAddress(in),
            in.takeString("zone"),
            in.takeInt("voters"),
            in.takeDuration(),
            in.takeBoolean("neverVotes flag"),
            in.takeBoolean("leave flag"));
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

  /** Reads whether an instance is a member. */
  public static boolean decodeIsMember(byte[] bytes) {
    return HessianReader.decode(
        bytes, "announcement response", FORMAT, in -> in.takeBoolean("membership flag"));
  }

  public static byte[] encode(AutopilotStatus autopilotStatus) {
    HessianWriter out = new HessianWriter(512).putInt(FORMAT);
    out.putAll(autopilotStatus.members(), out::putMember);
    out.putInt(autopilotStatus.targetVoters().orElse(0)).putInt(autopilotStatus.failureTolerance());
    out.putAll(autopilotStatus.waiting(), out::putId);
    out.putOptional(autopilotStatus.pausedBy(), out::putId);
    out.putOptional(
        autopilotStatus.next(), step -> ACTION.write(out, step.action()).putId(step.member()));
    out.putString(autopilotStatus.reason());
    out.putLong(autopilotStatus.steps().done()).putLong(autopilotStatus.steps().failed());
    return out.putOptional(autopilotStatus.steps().sinceLast(), out::putDuration).toByteArray();
  }

  public static AutopilotStatus decodeAutopilotStatus(byte[] bytes) {
    return HessianReader.decode(
        bytes, "autopilot status", FORMAT, AutopilotCodec::readAutopilotStatus);
  }

  private static AutopilotStatus readAutopilotStatus(HessianReader in) {
    List<Member> members = in.takeList("members", in::takeMember);
    int wanted = in.takeInt("voters wanted");
    return new AutopilotStatus(
        members,
        wanted == 0 ? OptionalInt.empty() : OptionalInt.of(wanted),
        in.takeInt("voters that can be lost"),
        in.takeList("waiting", in::takeId),
        in.takeOptional("held", in::takeId),
        in.takeOptional("next", () -> new AutopilotStatus.Step(ACTION.read(in), in.takeId())),
        in.takeString("reason"),
        new AutopilotStatus.Steps(
            in.takeLong("steps done"),
            in.takeLong("steps failed"),
            in.takeOptional("last", in::takeDuration)));
  }
}
