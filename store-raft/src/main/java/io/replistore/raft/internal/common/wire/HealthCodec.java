package io.replistore.raft.internal.common.wire;

import io.replistore.api.Term;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.LeaderAbsence;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberHealth.Condition;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.cluster.Role;
import io.replistore.core.internal.common.health.MemberState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Encodes the reports of members about themselves and about the health of the cluster.
 *
 * <p>Alarms and states are sent by name, and readers skip unknown names.
 */
public final class HealthCodec {
  private static final int FORMAT = 2;
  private static final int TEXT_CHARS_MAX = 1_024;
  private static final EnumCode<Role> ROLE =
      new EnumCode<>(
          "role", List.of(Role.LEADER, Role.FOLLOWER, Role.CANDIDATE, Role.LEARNER, Role.STOPPED));
  private static final EnumCode<Condition> CONDITION =
      new EnumCode<>(
          "condition",
          List.of(
              Condition.HEALTHY,
              Condition.LAGGING,
              Condition.STALLED,
              Condition.STOPPED,
              Condition.UNREACHABLE));

  private HealthCodec() {}

  public static byte[] encode(ReportResponse response) {
    HessianWriter out = new HessianWriter(128).putInt(FORMAT);
    writeReport(out, response.report());
    out.putBoolean(response.isRequesterRemoved());
    out.putBoolean(response.isRequesterReplaced());
    out.putString(response.state().map(MemberState::name).orElse(""));
    return out.toByteArray();
  }

  public static ReportResponse decodeResponse(byte[] bytes) {
    return HessianReader.decode(
        bytes,
        "report",
        FORMAT,
        in ->
            new ReportResponse(
                readReport(in),
                in.takeBoolean("removed"),
                in.takeBoolean("replaced"),
                named(MemberState.values(), in.takeString("state"))));
  }

  private static <E extends Enum<E>> Optional<E> named(E[] constants, String name) {
    return Stream.of(constants).filter(constant -> constant.name().equals(name)).findFirst();
  }

  /** Encodes a leader's health report, which therefore has no reason for a missing leader. */
  public static byte[] encode(ClusterHealth health) {
    HessianWriter out = new HessianWriter(512).putInt(FORMAT);
    out.putId(health.reportedBy()).putLong(health.term().value());
    writeOptional(out, health.leader().map(MemberId::name));
    out.putAll(health.members(), member -> writeMember(out, member));
    return out.toByteArray();
  }

  public static ClusterHealth decodeHealth(byte[] bytes) {
    return HessianReader.decode(bytes, "health", FORMAT, HealthCodec::readHealth);
  }

  private static ClusterHealth readHealth(HessianReader in) {
    MemberId reportedBy = in.takeId();
    Term term = new Term(in.takeLong("term"));
    Optional<MemberId> leader = in.takeOptional("leader", in::takeId);
    Optional<LeaderAbsence> absence =
        leader.isPresent() ? Optional.empty() : Optional.of(new LeaderAbsence.Electing());
    List<MemberHealth> members = in.takeList("members", () -> readMember(in));

    return new ClusterHealth(reportedBy, leader, term, absence, members);
  }

  private static void writeMember(HessianWriter out, MemberHealth health) {
    out.putMember(health.member());
    CONDITION.write(out, health.condition()).putLong(health.lag());
    out.putOptional(health.lastContact(), out::putDuration);
    writeOptional(out, health.lastError());
    out.putOptional(health.report(), report -> writeReport(out, report));
  }

  private static MemberHealth readMember(HessianReader in) {
    return new MemberHealth(
        in.takeMember(),
        CONDITION.read(in),
        in.takeLong("lag"),
        in.takeOptional("contact", in::takeDuration),
        in.takeOptional("text", () -> in.takeString("text")),
        in.takeOptional("report", () -> readReport(in)));
  }

  private static void writeReport(HessianWriter out, MemberReport report) {
    ROLE.write(out, report.role());
    out.putLong(report.term().value()).putLong(report.committedIndex());
    out.putLong(report.appliedIndex()).putLong(report.revision().value());
    out.putLong(report.liveBytes()).putBoolean(report.storageBytes().isPresent());
    report.storageBytes().ifPresent(out::putLong);
    out.putAll(report.alarms().stream().sorted().toList(), alarm -> out.putString(alarm.name()));
    writeOptional(out, report.failure());
  }

  private static MemberReport readReport(HessianReader in) {
    return new MemberReport(
        ROLE.read(in),
        new Term(in.takeLong("term")),
        in.takeLong("committed index"),
        in.takeLong("applied index"),
        in.takeRevision(),
        in.takeLong("live bytes"),
        in.takeBoolean("storage")
            ? OptionalLong.of(in.takeLong("storage bytes"))
            : OptionalLong.empty(),
        readAlarms(in),
        in.takeOptional("text", () -> in.takeString("text")));
  }

  private static Set<Alarm> readAlarms(HessianReader in) {
    return in.takeList("alarms", () -> named(Alarm.values(), in.takeString("alarm"))).stream()
        .flatMap(Optional::stream)
        .collect(Collectors.toSet());
  }

  private static void writeOptional(HessianWriter out, Optional<String> text) {
    out.putOptional(
        text, value -> out.putString(value.substring(0, Math.min(value.length(), TEXT_CHARS_MAX))));
  }
}
