package io.replistore.api.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Header;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import java.util.List;
import org.junit.jupiter.api.Test;

class TxnResultTest {
  private static final Header HEADER = new Header(MemberId.of("a"), Revision.of(2), new Term(1));
  private static final RangeResult READ = new RangeResult(HEADER, List.of(), false, 0);

  @Test
  void range_emptyBranch_namesTheBranchAndKeepsTheExceptionType() {
    TxnResult result = new TxnResult(HEADER, false, List.of());

    assertThatThrownBy(() -> result.range(0))
        .isInstanceOf(ArrayIndexOutOfBoundsException.class)
        .hasMessage(
            "no result at index 0: the \"orElse\" branch ran, and has 0 results; check succeeded() first");
  }

  @Test
  void range_outsideTheBranch_countsItsResults() {
    TxnResult result = new TxnResult(HEADER, true, List.of(READ));

    assertThat(result.range(0)).isSameAs(READ);
    for (int index : new int[] {-1, 1}) {
      assertThatThrownBy(() -> result.range(index))
          .isInstanceOf(IndexOutOfBoundsException.class)
          .hasMessageContaining("the \"then\" branch ran, and has 1 result;");
    }
  }

  @Test
  void range_ofAPut_namesTheBranchAndTheType() {
    TxnResult result = new TxnResult(HEADER, true, List.of(new PutResult(HEADER, null)));

    assertThatThrownBy(() -> result.range(0))
        .isInstanceOf(ClassCastException.class)
        .hasMessageContaining("index 0 is a PutResult, not a RangeResult: the \"then\" branch ran");
  }
}
