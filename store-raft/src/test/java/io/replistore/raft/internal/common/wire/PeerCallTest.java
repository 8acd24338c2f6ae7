package io.replistore.raft.internal.common.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class PeerCallTest {
  /** Members of all releases exchange these numbers. */
  @Test
  void numbers_matchThoseOfAllReleases() {
    List<PeerCall<?, ?>> released =
        List.of(
            PeerCall.PROPOSE,
            PeerCall.KEEP_ALIVE,
            PeerCall.TIME_TO_LIVE,
            PeerCall.TRANSFER_LEADERSHIP,
            PeerCall.CHANGE_MEMBERS,
            PeerCall.REPORT,
            PeerCall.HEALTH,
            PeerCall.RELEASE,
            PeerCall.PROPOSE_ALL,
            PeerCall.MOVED,
            PeerCall.ANNOUNCE,
            PeerCall.AUTOPILOT_STATUS,
            PeerCall.ATTRIBUTES,
            PeerCall.KEEP_ALIVE_ALL,
            PeerCall.CORRUPTION_CHECK,
            PeerCall.ADDRESS,
            PeerCall.UPGRADE_PROGRESS,
            PeerCall.FINALIZE_UPGRADE,
            PeerCall.SPACE,
            PeerCall.TIME_TO_LIVE_WITHOUT_KEYS);

    for (int number = 0; number < released.size(); number++) {
      assertThat(PeerCall.of(number, false)).isSameAs(released.get(number));
    }
    assertThatThrownBy(() -> PeerCall.of(released.size(), false))
        .isInstanceOf(MalformedMessageException.class);
  }

  @Test
  void of_sharedNumber_theMarkerDecides() {
    assertThat(PeerCall.of(PeerCall.HEALTH.number(), true)).isSameAs(PeerCall.RELAYED_HEALTH);
    assertThat(PeerCall.of(PeerCall.ATTRIBUTES.number(), true)).isSameAs(PeerCall.REVISION_AGES);
    assertThat(PeerCall.REVISION_AGES.encodeRequest(PeerCall.Empty.VALUE)).containsExactly(1);
  }
}
