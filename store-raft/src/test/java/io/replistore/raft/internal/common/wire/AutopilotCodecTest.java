package io.replistore.raft.internal.common.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.AutopilotStatus.Action;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class AutopilotCodecTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberSettings SETTINGS =
      new MemberSettings(A, "h:1", "east", 3, Duration.ofMinutes(15), true, false);
  private static final AutopilotStatus AUTOPILOT_STATUS =
      new AutopilotStatus(
          List.of(new Member(A, "h:1", true)),
          OptionalInt.of(3),
          0,
          List.of(MemberId.of("c")),
          Optional.of(A),
          Optional.of(new AutopilotStatus.Step(Action.FORGET, A)),
          "because",
          new AutopilotStatus.Steps(4, 1, Optional.of(Duration.ofSeconds(7))));

  @Test
  void decode_encoded_roundTrips() {
    assertThat(AutopilotCodec.decodeSettings(AutopilotCodec.encode(SETTINGS))).isEqualTo(SETTINGS);
    assertThat(AutopilotCodec.decodeIsMember(AutopilotCodec.encode(true))).isTrue();
    assertThat(AutopilotCodec.decodeAutopilotStatus(AutopilotCodec.encode(AUTOPILOT_STATUS)))
        .isEqualTo(AUTOPILOT_STATUS);
    AutopilotStatus empty =
        new AutopilotStatus(
            List.of(),
            OptionalInt.empty(),
            0,
            List.of(),
            Optional.empty(),
            Optional.empty(),
            "",
            AutopilotStatus.Steps.NONE);
    assertThat(AutopilotCodec.decodeAutopilotStatus(AutopilotCodec.encode(empty))).isEqualTo(empty);
  }

  /** Any client that can reach the port can send this. */
  @Test
  void decode_truncatedOrInvalid_isCorruption() {
    byte[] settings = AutopilotCodec.encode(SETTINGS);
    for (int length = 0; length < settings.length; length++) {
      byte[] cut = Arrays.copyOf(settings, length);
      assertThatThrownBy(() -> AutopilotCodec.decodeSettings(cut))
          .as("length %d", length)
          .isInstanceOf(MalformedMessageException.class);
    }
    MemberSettings many = new MemberSettings(A, "h:1", "", 1_000, Duration.ZERO, false, false);
    MemberSettings elsewhere = new MemberSettings(A, "nowhere", "", 3, Duration.ZERO, false, false);
    MemberSettings longZone =
        new MemberSettings(A, "h:1", "z".repeat(65), 3, Duration.ZERO, false, false);
    for (MemberSettings wrong : List.of(many, elsewhere, longZone)) {
      assertThatThrownBy(() -> AutopilotCodec.decodeSettings(AutopilotCodec.encode(wrong)))
          .isInstanceOf(MalformedMessageException.class);
    }
  }
}
