package io.replistore.raft.internal.wire;

import io.replistore.api.Term;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.LeaderAbsence;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberHealth.Condition;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.cluster.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/** Encodes the reports of members about themselves and about the health of the cluster. */
public final class HealthCodec {
  private static final int FORMAT = 1;
  private static final int TEXT_CHARS_MAX = 1_024;
  private static final EnumCode<Role> ROLE =
      new EnumCode<>(
          "role", List.of(Role.LEADER, Role.FOLLOWER, Role.CANDIDATE, Role.LEARNER, Role.STOPPED));
  private static final EnumCode<Alarm> ALARM =
      new EnumCode<>("alarm", List.of(Alarm.NO_SPACE, Alarm.NO_BACKUP));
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
    return out.putBoolean(response.isAskerRemoved()).toByteArray();
  }

  public static ReportResponse decodeResponse(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    in.expectVersion("report format", FORMAT);
    ReportResponse response = new ReportResponse(readReport(in), in.takeBoolean("removed"));
    in.expectEnd("report");
    return response;
  }

  /** Encodes a leader's health report, which therefore has no reason for a missing leader. */
  public static byte[] encode(ClusterHealth health) {
    HessianWriter out = new HessianWriter(512).putInt(FORMAT);
    out.putString(health.reportedBy().name()).putLong(health.term().value());
    writeOptional(out, health.leader().map(MemberId::name));
    out.putInt(health.members().size());
    health.members().forEach(member -> writeMember(out, member));
    return out.toByteArray();
  }

  public static ClusterHealth decodeHealth(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    in.expectVersion("health format", FORMAT);
    MemberId reportedBy = MemberChangeCodec.readId(in);
    Term term = new Term(in.takeLong("term"));
    Optional<MemberId> leader =
        in.takeBoolean("leader") ? Optional.of(MemberChangeCodec.readId(in)) : Optional.empty();
    Optional<LeaderAbsence> absence =
        leader.isPresent() ? Optional.empty() : Optional.of(new LeaderAbsence.Electing());
    List<MemberHealth> members = new ArrayList<>();
    for (int left = in.takeCount("members"); left > 0; left--) {
      members.add(readMember(in));
    }
    in.expectEnd("health");
    return new ClusterHealth(reportedBy, leader, term, absence, members);
  }

  private static void writeMember(HessianWriter out, MemberHealth health) {
    Member member = health.member();
    out.putString(member.id().name()).putString(member.address()).putBoolean(member.voter());
    CONDITION.write(out, health.condition());
    out.putLong(health.lag()).putBoolean(health.lastContact().isPresent());
    health.lastContact().ifPresent(since -> out.putDuration(since));
    writeOptional(out, health.lastError());
    out.putBoolean(health.report().isPresent());
    health.report().ifPresent(report -> writeReport(out, report));
  }

  private static MemberHealth readMember(HessianReader in) {
    return new MemberHealth(
        new Member(MemberChangeCodec.readId(in), in.takeString("address"), in.takeBoolean("voter")),
        CONDITION.read(in),
        in.takeLong("lag"),
        readContact(in),
        readOptional(in),
        in.takeBoolean("report") ? Optional.of(readReport(in)) : Optional.empty());
  }

  private static Optional<Duration> readContact(HessianReader in) {
    return in.takeBoolean("contact") ? Optional.of(in.takeDuration()) : Optional.empty();
  }

  private static void writeReport(HessianWriter out, MemberReport report) {
    ROLE.write(out, report.role());
    out.putLong(report.term().value()).putLong(report.committedIndex());
    out.putLong(report.appliedIndex()).putLong(report.revision().value());
    out.putLong(report.liveBytes()).putBoolean(report.storageBytes().isPresent());
    report.storageBytes().ifPresent(out::putLong);
    out.putInt(report.alarms().size());
    new TreeSet<>(report.alarms()).forEach(alarm -> ALARM.write(out, alarm));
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
        readOptional(in));
  }

  private static Set<Alarm> readAlarms(HessianReader in) {
    Set<Alarm> alarms = new HashSet<>();
    for (int left = in.takeCount("alarms"); left > 0; left--) {
      alarms.add(ALARM.read(in));
    }
    return alarms;
  }

  private static void writeOptional(HessianWriter out, Optional<String> text) {
    out.putBoolean(text.isPresent());
    text.ifPresent(
        value -> out.putString(value.substring(0, Math.min(value.length(), TEXT_CHARS_MAX))));
  }

  private static Optional<String> readOptional(HessianReader in) {
    return in.takeBoolean("text") ? Optional.of(in.takeString("text")) : Optional.empty();
  }
}
