package io.replistore.raft.internal.io.jraft.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.shaded.alipay.sofa.jraft.conf.Configuration;
import io.replistore.raft.shaded.alipay.sofa.jraft.conf.ConfigurationEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlyCommitTest {
  private static final long CONFIGURATION_INDEX = 5;

  /** The leader is a, and a capital letter is another incarnation of that member. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "three voters,                 abc,  '', '',  5, bc",
    "two voters,                   ab,   '', '',  5, b",
    "a learner,                    abc,  d,  '',  5, bc",
    "one voter,                    a,    b,  '',  5, ''",
    "four voters,                  abcd, '', '',  5, ''",
    "a joint configuration,        abd,  '', abc, 5, ''",
    "an uncommitted configuration, abc,  '', '',  4, ''",
    "a leader that is removed,     bc,   '', '',  5, ''",
    "a leader that is a learner,   bc,   a,  '',  5, ''",
    "another incarnation,          Abc,  '', '',  5, ''",
  })
  void followers(
      String name,
      String voters,
      String learners,
      String oldVoters,
      long applied,
      String expected) {
    ConfigurationEntry configuration =
        new ConfigurationEntry(
            new LogId(CONFIGURATION_INDEX, 1),
            new Configuration(peers(voters), peers(learners)),
            new Configuration(peers(oldVoters)));

    assertThat(EarlyCommit.followers(peers("a").get(0), configuration, applied))
        .isEqualTo(peers(expected));
  }

  /** The promise is for index 7 in term 3. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the entry is acknowledged,          7, 3, true",
    "a later entry is acknowledged,      8, 3, true",
    "the entry is not acknowledged yet,  6, 3, false",
    "acknowledged to an earlier leader,  9, 2, false",
    "acknowledged to a later leader,     9, 4, false",
  })
  void commits(String name, long index, long term, boolean expected) {
    assertThat(EarlyCommit.commits(new LogId(7, 3), new LogId(index, term))).isEqualTo(expected);
  }

  private static List<PeerId> peers(String names) {
    return names
        .chars()
        .mapToObj(name ->
            new PeerId(
                Character.toString(Character.toLowerCase(name)),
                Character.isUpperCase(name) ? 2 : 1))
        .toList();
  }
}
