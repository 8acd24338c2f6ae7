package io.replistore.raft.internal.common.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberHealth.Condition;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.cluster.Role;
import io.replistore.core.internal.common.health.MemberState;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Members of different releases read these bytes: changing them changes the protocol. */
class HealthCodecTest {
  private static final MemberId A = MemberId.of("a");
  private static final String REPORT = "91e3e9e8e7e654e591084e4f5f5350414345540178";
  private static final MemberReport REPORTED =
      new MemberReport(
          Role.FOLLOWER,
          new Term(3),
          9,
          8,
          Revision.of(7),
          6,
          OptionalLong.of(5),
          Set.of(Alarm.NO_SPACE),
          Optional.of("x"));

  @Test
  void encode_news_matchesTheProtocolBytes() {
    ReportResponse response = new ReportResponse(REPORTED, true, false, Optional.empty());

    byte[] bytes = HealthCodec.encode(response);
    assertThat(HexFormat.of().formatHex(bytes)).isEqualTo("92" + REPORT + "544600");
    assertThat(HealthCodec.decodeResponse(bytes)).isEqualTo(response);
  }

  @Test
  void encode_health_matchesTheProtocolBytes() {
    MemberHealth member =
        new MemberHealth(
            new Member(A, "h:1", true),
            Condition.LAGGING,
            4,
            Optional.of(Duration.ofSeconds(1, 2)),
            Optional.empty(),
            Optional.of(REPORTED));
    ClusterHealth health =
        new ClusterHealth(A, Optional.of(A), new Term(3), Optional.empty(), List.of(member));

    byte[] bytes = HealthCodec.encode(health);
    assertThat(HexFormat.of().formatHex(bytes))
        .isEqualTo("920161e3540161" + "91" + "016103683a3154" + "91e454e1924654" + REPORT);
    assertThat(HealthCodec.decodeHealth(bytes)).isEqualTo(health);
  }

  private static ReportResponse stalledWith(Alarm... alarms) {
    MemberReport report =
        new MemberReport(
            Role.FOLLOWER,
            new Term(3),
            9,
            8,
            Revision.of(7),
            6,
            OptionalLong.of(5),
            Set.of(alarms),
            Optional.of("x"));
    return new ReportResponse(report, true, true, Optional.of(MemberState.STALLED));
  }

  @Test
  void encode_hasTheStateAndAllAlarms() {
    ReportResponse response = stalledWith(Alarm.values());

    assertThat(HealthCodec.decodeResponse(HealthCodec.encode(response))).isEqualTo(response);
  }

  @Test
  void decodeResponse_namesOfALaterRelease_areSkipped() {
    byte[] known = HealthCodec.encode(stalledWith(Alarm.NO_SPACE, Alarm.NO_BACKUP));
    String later =
        new String(known, ISO_8859_1).replace("STALLED", "UNKNOWN").replace("BACKUP", "FUTURE");

    ReportResponse read = HealthCodec.decodeResponse(later.getBytes(ISO_8859_1));
    assertThat(read).isEqualTo(new ReportResponse(REPORTED, true, true, Optional.empty()));
  }
}
