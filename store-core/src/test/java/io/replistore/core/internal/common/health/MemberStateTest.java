package io.replistore.core.internal.common.health;

import static io.replistore.core.internal.common.health.Fact.BEHIND;
import static io.replistore.core.internal.common.health.Fact.FAILED;
import static io.replistore.core.internal.common.health.Fact.HANDSHAKE_FAILS;
import static io.replistore.core.internal.common.health.Fact.HAS_LEADER;
import static io.replistore.core.internal.common.health.Fact.JUST_LOST_LEADER;
import static io.replistore.core.internal.common.health.Fact.LEADER_OUT_OF_REACH;
import static io.replistore.core.internal.common.health.Fact.NEEDED_AS_VOTER;
import static io.replistore.core.internal.common.health.Fact.NOT_ADMITTED;
import static io.replistore.core.internal.common.health.Fact.NO_PROGRESS;
import static io.replistore.core.internal.common.health.Fact.QUORUM_RESPONDS;
import static io.replistore.core.internal.common.health.Fact.VOTERS_NOT_STARTED;
import static io.replistore.core.internal.common.health.Fact.VOTER_TO_REPLACE;
import static java.util.Collections.disjoint;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.LocalHealth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MemberStateTest {
  private static final List<Set<Fact>> ALL_COMBINATIONS =
      IntStream.range(0, 1 << Fact.values().length).mapToObj(MemberStateTest::facts).toList();

  private static Set<Fact> facts(int bits) {
    List<Fact> all = List.of(Fact.values());
    return all.stream().filter(f -> (bits >> all.indexOf(f) & 1) == 1).collect(Collectors.toSet());
  }

  @Test
  void of_anyFacts_isReadyOnlyForOneOfThreeReasons() {
    for (Set<Fact> facts : ALL_COMBINATIONS) {
      boolean isMember = disjoint(facts, Set.of(FAILED, Fact.REPLACING_DATA, NOT_ADMITTED));
      boolean serves =
          disjoint(facts, Set.of(NO_PROGRESS, BEHIND, NEEDED_AS_VOTER, VOTER_TO_REPLACE));
      boolean onlyAStartHelps =
          facts.contains(VOTERS_NOT_STARTED)
              && disjoint(facts, Set.of(HANDSHAKE_FAILS, LEADER_OUT_OF_REACH, QUORUM_RESPONDS));
      boolean expected =
          facts.contains(HAS_LEADER) ? serves : facts.contains(JUST_LOST_LEADER) || onlyAStartHelps;

      assertThat(MemberState.of(facts).isReady()).as("%s", facts).isEqualTo(isMember && expected);
    }
  }

  @Test
  void of_noRowIsHiddenByAnEarlierOne() {
    assertThat(ALL_COMBINATIONS.stream().map(MemberState::of).distinct())
        .containsExactlyInAnyOrder(MemberState.values());
  }

  @Test
  void manual_hasTheSameTables() throws IOException {
    String page = Files.readString(Path.of("../docs/reference/health.md"));
    Stream<String> states = Stream.of(MemberState.values()).map(one -> row(one, one.isReady()));
    Stream<String> alarms = Stream.of(Alarm.values()).map(one -> row(one, one.isCritical()));

    assertThat(
            Pattern.compile("(?m)^\\| `[A-Z_]+` \\| (yes|no) \\|")
                .matcher(page)
                .results()
                .map(MatchResult::group))
        .containsExactlyElementsOf(Stream.concat(states, alarms).toList());
  }

  private static String row(Enum<?> constant, boolean yes) {
    return "| `" + constant + "` | " + (yes ? "yes" : "no") + " |";
  }

  @Test
  void health_onlyServingIsHealthy() {
    assertThat(Stream.of(MemberState.values()))
        .filteredOn(state -> state.health(Set.of(), Optional.empty()).healthy())
        .containsExactly(MemberState.SERVING);
  }

  @Test
  void health_alarms_criticalOnesMakeItUnhealthyButNoneMakesItUnready() {
    for (Alarm alarm : Alarm.values()) {
      LocalHealth health = MemberState.SERVING.health(Set.of(alarm), Optional.empty());

      assertThat(health.ready()).isTrue();
      assertThat(health.healthy()).isEqualTo(!alarm.isCritical());
      assertThat(health.reason().contains(alarm.name())).isEqualTo(alarm.isCritical());
    }
  }
}
