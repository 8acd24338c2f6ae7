package io.replistore.raft.internal.founding;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.members.Incarnation;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.founding.Bootstrap.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BootstrapTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");
  private static final MemberId C = MemberId.of("c");
  private static final int SILENCES = 3;

  private static final MessageHeader NEW = new MessageHeader(new Founding(5, false), false, 0, 0);
  private static final MessageHeader FOUNDED = new MessageHeader(new Founding(5, true), true, 1, 0);
  private static final MessageHeader BACK = new MessageHeader(new Founding(0, false), false, 77, 0);

  private final List<Integer> decisions = new ArrayList<>();

  private Bootstrap bootstrap(Rule rule, long base) {
    Members members = new Members("test", A, Map.of(A, "h:1", B, "h:2", C, "h:3"));
    return new Bootstrap(members, rule, base, decisions::add);
  }

  private static void miss(Bootstrap bootstrap, MemberId id) {
    for (int i = 0; i < SILENCES; i++) {
      bootstrap.onSilence(id);
    }
  }

  @Test
  void onHeader_allAreNew_founds() {
    Bootstrap bootstrap = bootstrap(Rule.ALL, 0);
    bootstrap.onHeader(B, NEW);
    assertThat(decisions).isEmpty();
    assertThat(bootstrap.reason()).get().asString().contains("[c]");

    bootstrap.onHeader(C, NEW);
    assertThat(decisions).containsExactly(Incarnation.FIRST);
    assertThat(bootstrap.reason()).isEmpty();
  }

  @Test
  void onSilence_oneIsMissing_dependsOnTheRule() {
    for (Rule rule : Rule.values()) {
      decisions.clear();
      Bootstrap bootstrap = bootstrap(rule, 0);
      bootstrap.onHeader(B, NEW);
      miss(bootstrap, C);
      assertThat(decisions).as("during the grace period").isEmpty();
      bootstrap.endGracePeriod();
      assertThat(decisions.size()).as("%s", rule).isEqualTo(rule == Rule.MAJORITY ? 1 : 0);
    }
  }

  @Test
  void onSilence_nobodyAnswers_neverFounds() {
    Bootstrap bootstrap = bootstrap(Rule.MAJORITY, 0);
    miss(bootstrap, B);
    miss(bootstrap, C);
    bootstrap.endGracePeriod();
    assertThat(decisions).isEmpty();
  }

  @Test
  void reason_mayNotFound_namesTheOptionWhenAllFoundersAreNew() {
    Bootstrap bootstrap = bootstrap(Rule.NEVER, 0);
    bootstrap.onHeader(B, NEW);
    assertThat(bootstrap.reason()).get().asString().contains("[c]").doesNotContain("neverFounds");

    bootstrap.onHeader(C, NEW);
    assertThat(decisions).isEmpty();
    assertThat(bootstrap.reason()).get().asString().contains("neverFounds()");
  }

  @Test
  void onHeader_aClusterExists_isAnotherIncarnation() {
    for (MessageHeader known : List.of(FOUNDED, BACK)) {
      decisions.clear();
      Bootstrap bootstrap = bootstrap(Rule.MAJORITY, 0);
      bootstrap.onHeader(B, known);
      bootstrap.onHeader(C, NEW);
      assertThat(decisions).singleElement().matches(one -> one > Incarnation.FIRST);
    }
  }

  @Test
  void onOlderRelease_beginsAsThatExpects() {
    Bootstrap bootstrap = bootstrap(Rule.ALL, 0);
    bootstrap.onOlderRelease();
    assertThat(decisions).containsExactly(Incarnation.FIRST);
  }

  /** They know it from before it lost its disk; alone, it would be a quorum. */
  @Test
  void onOlderRelease_loneFounder_joinsThem() {
    Members members = new Members("test", A, Map.of(A, "h:1"));
    new Bootstrap(members, Rule.ALONE, 0, decisions::add).onOlderRelease();
    assertThat(decisions).containsExactly(Incarnation.FIRST);
    assertThat(members.founders()).isEmpty();
    assertThat(members.isVoter()).isFalse();
  }

  @Test
  void onHeader_othersHaveAnotherBackupOrNone_waits() {
    Bootstrap bootstrap = bootstrap(Rule.MAJORITY, 8);
    bootstrap.onHeader(B, NEW);
    bootstrap.onHeader(C, FOUNDED);
    assertThat(decisions).isEmpty();
    assertThat(bootstrap.reason()).get().asString().contains("different backup", "[b, c]");

    bootstrap.onHeader(B, new MessageHeader(new Founding(5, false), false, 0, 8));
    bootstrap.onHeader(C, new MessageHeader(new Founding(5, false), false, 0, 8));
    assertThat(decisions).containsExactly(Incarnation.FIRST);
  }

  @Test
  void onHeader_emptyMemberOfARestoredCluster_joins() {
    Bootstrap bootstrap = bootstrap(Rule.ALL, 0);
    bootstrap.onHeader(B, new MessageHeader(new Founding(5, true), true, 1, 8));
    assertThat(decisions).singleElement().matches(one -> one > Incarnation.FIRST);
  }
}
