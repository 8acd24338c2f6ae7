package io.replistore.raft.internal.control.membership.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScaleDownTest {
  /** A star marks a voter. */
  private static boolean needsHandover(String closing, String names) {
    List<Member> members =
        Stream.of(names.split(" "))
            .map(one -> new Member(MemberId.of(one.replace("*", "")), "h:1", one.endsWith("*")))
            .toList();
    return ScaleDown.needsHandover(MemberId.of(closing), members, 3);
  }

  @Test
  void needsHandover_highOrdinalsCanBlockTheQuorum_isTrue() {
    assertThat(needsHandover("n-3", "n-0* n-1 n-2 n-3* n-4*")).isTrue();
    assertThat(needsHandover("n-3", "n-0* n-1* n-2 n-3* n-4*")).isTrue();
  }

  @Test
  void needsHandover_anyOtherClose_isFalse() {
    assertThat(needsHandover("n-0", "n-0* n-1 n-3* n-4*")).as("low ordinal").isFalse();
    assertThat(needsHandover("n-5", "n-0* n-1 n-3* n-4* n-5")).as("learner").isFalse();
    assertThat(needsHandover("n-3", "n-0* n-1* n-2 n-3*")).as("minority").isFalse();
    assertThat(needsHandover("n-3", "n-0* n-3* n-4* n-5")).as("no low learner").isFalse();
    assertThat(needsHandover("n-3", "n-1* n-2 n-3* n-4*")).as("not from 0").isFalse();
    assertThat(needsHandover("c", "a* b* c* d")).as("not numbered").isFalse();
  }
}
