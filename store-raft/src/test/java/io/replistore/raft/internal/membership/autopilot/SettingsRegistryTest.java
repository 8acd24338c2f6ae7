package io.replistore.raft.internal.membership.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.members.MemberChange;
import io.replistore.core.members.MemberEntry;
import io.replistore.core.members.MemberTable;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.wire.MemberSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SettingsRegistryTest {
  private static final MemberTable TABLE =
      MemberTable.EMPTY.begin(
          1,
          new MemberChange.Bootstrap(
              List.of(
                  new MemberEntry(MemberId.of("a"), "a:1", true),
                  new MemberEntry(MemberId.of("gone"), "gone:1", true)),
              7));

  private final ManualTicker ticker = new ManualTicker();
  private final SettingsRegistry holder = new SettingsRegistry(ticker, Duration.ofSeconds(8));

  private static MemberSettings settings(String name, String address) {
    return new MemberSettings(
        MemberId.of(name), address, "", 3, Duration.ofMinutes(15), false, false);
  }

  private void come(String... names) {
    List.of(names).forEach(name -> holder.put(settings(name, name + ":1"), TABLE));
  }

  private List<String> newcomers(MemberTable table) {
    return holder.newcomers(table).stream().map(one -> one.member().name()).toList();
  }

  @Test
  void newcomers_membersAndRemovedOnes_areNone() {
    come("a", "c", "gone", "b");

    MemberTable removed =
        TABLE.begin(2, new MemberChange.Remove(MemberId.of("gone"))).settle(2, true);
    assertThat(newcomers(removed)).containsExactly("c", "b");
  }

  @Test
  void newcomers_forgottenMember_isOneWhenItReportsAgain() {
    come("gone", "b");
    MemberTable table =
        TABLE.begin(2, new MemberChange.Forget(MemberId.of("gone"))).settle(2, true);

    assertThat(newcomers(table)).as("it may be closed").containsExactly("b");
    holder.put(settings("gone", "gone:1"), table);
    assertThat(newcomers(table)).containsExactly("gone", "b");
  }

  @Test
  void newcomers_oneThatWasAdmittedAndForgotten_isNone() {
    come("b");
    MemberTable with =
        TABLE.begin(2, new MemberChange.AddLearner(MemberId.of("b"), "b:1")).settle(2, true);
    holder.check(with);

    assertThat(newcomers(with.begin(3, new MemberChange.Forget(MemberId.of("b"))).settle(3, true)))
        .isEmpty();
  }

  @Test
  void newcomers_oneThatReportsNothingMore_isForgotten() {
    come("a", "b");
    ticker.advance(Duration.ofSeconds(9));
    come("c");

    assertThat(newcomers(TABLE)).containsExactly("c");
    assertThat(holder.of(MemberId.of("a"))).as("a member").isPresent();
  }

  @Test
  void onTried_notReached_isNewsOnceAndComesLast() {
    come("b", "c");
    MemberSettings b = settings("b", "b:1");

    assertThat(holder.onTried(b, false)).isTrue();
    assertThat(holder.onTried(b, false)).isFalse();
    assertThat(newcomers(TABLE)).containsExactly("c", "b");

    assertThat(holder.onTried(b, true)).isTrue();
    assertThat(holder.isReached(b.member())).isTrue();
    holder.put(settings("b", "elsewhere:1"), TABLE);
    assertThat(holder.isReached(b.member())).isFalse();
  }
}
