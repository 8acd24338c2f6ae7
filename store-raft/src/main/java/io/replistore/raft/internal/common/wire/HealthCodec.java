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
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Encodes the reports of members about themselves and about the health of the cluster.
 *
 * <p>Format 1 is for members of 0.1.0 and 0.2.0, and omits the alarms that they do not know. The
 * extended format has alarms and states by name, and its readers skip unknown names.
 */
public final class HealthCodec {
  private static final int FORMAT = 1;
  private static final int EXTENDED = 2;
  private static final int TEXT_CHARS_MAX = 1_024;
  private static final EnumCode<Role> ROLE =
      new EnumCode<>(
          "role", List.of(Role.LEADER, Role.FOLLOWER, Role.CANDIDATE, Role.LEARNER, Role.STOPPED));
  private static final List<Alarm> FORMAT_1_ALARMS = List.of(Alarm.NO_SPACE, Alarm.NO_BACKUP);
  private static final EnumCode<Alarm> ALARM = new EnumCode<>("alarm", FORMAT_1_ALARMS);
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

  /** Encodes {@code response}; {@code isExtended} only for a receiver that reads that format. */
  public static byte[] encode(ReportResponse response, boolean isExtended) {
    HessianWriter out = new HessianWriter(128).putInt(isExtended ? EXTENDED : FORMAT);
    writeReport(out, response.report(), isExtended);
    out.putBoolean(response.isRequesterRemoved());
    if (isExtended) {
      out.putBoolean(response.isRequesterReplaced());
      out.putString(response.state().map(MemberState::name).orElse(""));
    }
    return out.toByteArray();
  }

  public static ReportResponse decodeResponse(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    boolean isExtended = readFormat(in, "report format");
    ReportResponse response =
        new ReportResponse(
            readReport(in, isExtended),
            in.takeBoolean("removed"),
            isExtended && in.takeBoolean("replaced"),
            isExtended ? named(MemberState.values(), in.takeString("state")) : Optional.empty());
    in.expectEnd("report");
    return response;
  }

  /** Returns whether the format is the extended one. */
  private static boolean readFormat(HessianReader in, String what) {
    int format = in.takeInt(what);
    if (format != EXTENDED) {
      HessianReader.requireVersion(what, format, FORMAT);
    }
    return format == EXTENDED;
  }

  private static <E extends Enum<E>> Optional<E> named(E[] constants, String name) {
    return Stream.of(constants).filter(constant -> constant.name().equals(name)).findFirst();
  }

  /** Encodes a leader's health report, which therefore has no reason for a missing leader. */
  public static byte[] encode(ClusterHealth health, boolean isExtended) {
    HessianWriter out = new HessianWriter(512).putInt(isExtended ? EXTENDED : FORMAT);
    out.putId(health.reportedBy()).putLong(health.term().value());
    writeOptional(out, health.leader().map(MemberId::name));
    out.putAll(health.members(), member -> writeMember(out, member, isExtended));
    return out.toByteArray();
  }

  public static ClusterHealth decodeHealth(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    boolean isExtended = readFormat(in, "health format");
    MemberId reportedBy = in.takeId();
    Term term = new Term(in.takeLong("term"));
    Optional<MemberId> leader = in.takeOptional("leader", in::takeId);
    Optional<LeaderAbsence> absence =
        leader.isPresent() ? Optional.empty() : Optional.of(new LeaderAbsence.Electing());
    List<MemberHealth> members = in.takeList("members", () -> readMember(in, isExtended));
    in.expectEnd("health");
    return new ClusterHealth(reportedBy, leader, term, absence, members);
  }

  private static void writeMember(HessianWriter out, MemberHealth health, boolean isExtended) {
    out.putMember(health.member());
    CONDITION.write(out, health.condition()).putLong(health.lag());
    out.putOptional(health.lastContact(), out::putDuration);
    writeOptional(out, health.lastError());
    out.putOptional(health.report(), report -> writeReport(out, report, isExtended));
  }

  private static MemberHealth readMember(HessianReader in, boolean isExtended) {
    return new MemberHealth(
        in.takeMember(),
        CONDITION.read(in),
        in.takeLong("lag"),
        in.takeOptional("contact", in::takeDuration),
        in.takeOptional("text", () -> in.takeString("text")),
        in.takeOptional("report", () -> readReport(in, isExtended)));
  }

  private static void writeReport(HessianWriter out, MemberReport report, boolean isExtended) {
    ROLE.write(out, report.role());
    out.putLong(report.term().value()).putLong(report.committedIndex());
    out.putLong(report.appliedIndex()).putLong(report.revision().value());
    out.putLong(report.liveBytes()).putBoolean(report.storageBytes().isPresent());
    report.storageBytes().ifPresent(out::putLong);
    writeAlarms(out, report.alarms(), isExtended);
    writeOptional(out, report.failure());
  }

  private static MemberReport readReport(HessianReader in, boolean isExtended) {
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
        readAlarms(in, isExtended),
        in.takeOptional("text", () -> in.takeString("text")));
  }

  private static void writeAlarms(HessianWriter out, Set<Alarm> alarms, boolean isExtended) {
    List<Alarm> sent =
        alarms.stream()
            .filter(one -> isExtended || FORMAT_1_ALARMS.contains(one))
            .sorted()
            .toList();
    out.putInt(sent.size());
    for (Alarm alarm : sent) {
      if (isExtended) {
        out.putString(alarm.name());
      } else {
        ALARM.write(out, alarm);
      }
    }
  }

  private static Set<Alarm> readAlarms(HessianReader in, boolean isExtended) {
    Set<Alarm> alarms = new HashSet<>();
    for (int left = in.takeCount("alarms"); left > 0; left--) {
      if (isExtended) {
        named(Alarm.values(), in.takeString("alarm")).ifPresent(alarms::add);
      } else {
        alarms.add(ALARM.read(in));
      }
    }
    return alarms;
  }

  private static void writeOptional(HessianWriter out, Optional<String> text) {
    out.putOptional(
        text, value -> out.putString(value.substring(0, Math.min(value.length(), TEXT_CHARS_MAX))));
  }
}
