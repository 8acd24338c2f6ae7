package io.replistore.raft.internal.control.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.wire.CheckCodec;
import io.replistore.raft.internal.common.wire.CheckCodec.Result;
import io.replistore.raft.internal.common.wire.CheckCodec.Round;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerdictTest {
  /** Members are letters. The hashes are those of a, b, c and so on; a dot is a missing one. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # voters | hashes | suspects | verdict  | members
          abc   | 111   | ''  | CONSISTENT       | ''
          abc   | 11.   | ''  | CONSISTENT       | ''
          abc   | 111   | c   | CONSISTENT       | ''
          abc   | 11.   | c   | CONSISTENT       | ''
          abc   | 1..   | ''  | INCONCLUSIVE     | ''
          abc   | 1..11 | ''  | INCONCLUSIVE     | ''
          abc   | ...   | abc | INCONCLUSIVE     | ''
          abc   | 112   | ''  | UNCONFIRMED      | c
          abc   | 112   | b   | UNCONFIRMED      | c
          abc   | 112   | c   | MINORITY_DIFFERS | c
          abc   | 211   | a   | MINORITY_DIFFERS | a
          abc   | 1112  | d   | MINORITY_DIFFERS | d
          abc   | 11222 | cde | MINORITY_DIFFERS | cde
          abc   | 1122  | c   | UNCONFIRMED      | cd
          abcde | 11123 | de  | MINORITY_DIFFERS | de
          abc   | 123   | ''  | UNCONFIRMED      | abc
          abc   | 123   | abc | DISPUTED         | abc
          abc   | 12.   | ab  | DISPUTED         | ab
          abc   | 12.11 | b   | DISPUTED         | abde
          abcd  | 1122  | cd  | DISPUTED         | abcd
          abcde | 112.. | c   | DISPUTED         | abc
          ab    | 12    | ab  | DISPUTED         | ab
          a     | 1.    | ''  | INCONCLUSIVE     | ''
          a     | 12    | ab  | DISPUTED         | ab
          a     | 122   | abc | DISPUTED         | abc
          a     | 112   | c   | MINORITY_DIFFERS | c
          """)
  void of_followsTheTable(
      String voters, String hashes, String suspects, Verdict.Kind kind, String members) {
    Result sent = result(voters, hashes, suspects, "");

    assertThat(CheckCodec.decode(CheckCodec.encode(sent))).isEqualTo(sent);
    assertThat(Verdict.of(sent)).isEqualTo(new Verdict(kind, ids(members)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # voters | hashes | copies | verdict
          abc   | 121   | c   | DISPUTED
          abc   | 1.1   | c   | INCONCLUSIVE
          abc   | 112   | c   | MINORITY_DIFFERS
          abc   | 111   | abc | CONSISTENT
          abc   | 1112  | bc  | DISPUTED
          abcde | 12211 | de  | DISPUTED
          abcde | 12111 | de  | DISPUTED
          abcde | 12111 | e   | MINORITY_DIFFERS
          a     | 121   | c   | DISPUTED
          """)
  void of_copiesDoNotCount_unlessAllAgree(
      String voters, String hashes, String copies, Verdict.Kind kind) {
    Result result = Verdict.acceptIfUnanimous(result(voters, hashes, "abcde", copies), ids(voters));

    assertThat(Verdict.of(result).kind()).isEqualTo(kind);
  }

  private static Result result(String voters, String hashes, String suspects, String copies) {
    Map<MemberId, Long> byMember = new HashMap<>();
    for (int i = 0; i < hashes.length(); i++) {
      if (hashes.charAt(i) != '.') {
        byMember.put(MemberId.of(Character.toString('a' + i)), (long) hashes.charAt(i));
      }
    }
    Set<MemberId> witnesses = new HashSet<>(byMember.keySet());
    witnesses.removeAll(ids(copies));
    return new Result(new Round(-7, 9, 5, -1, ids(suspects)), ids(voters), byMember, witnesses);
  }

  private static Set<MemberId> ids(String letters) {
    return letters
        .chars()
        .mapToObj(letter -> MemberId.of(Character.toString(letter)))
        .collect(Collectors.toSet());
  }
}
