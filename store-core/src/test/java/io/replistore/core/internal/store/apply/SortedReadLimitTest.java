package io.replistore.core.internal.store.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.Sort;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whether a write with a sorted read is rejected depends only on the log. */
class SortedReadLimitTest {
  private static final long QUOTA = 1 << 30;
  private static final int RESPONSE_BYTES_MAX = 1_000;

  @ParameterizedTest
  @EnumSource(Sort.Target.class)
  void txn_thatAnOlderReleaseMayApply_countsAllMatches(Sort.Target target) {
    Op best = Op.range(KeyRange.prefix("k"), o -> o.sort(Sort.descending(target)).limit(1));
    Command sorted = txn(Op.put("x", ""), best);
    try (OneMember member = new OneMember(new InMemoryStorage())) {
      member.apply(
          txn(IntStream.range(0, 20).mapToObj(i -> Op.put("k" + i, "")).toArray(Op[]::new)));

      assertThat(member.apply(sorted)).isInstanceOf(Outcome.Rejected.class);
      LogEntry timed = new LogEntry(3, 1, sorted, null, true, OptionalLong.of(1));
      assertThat(member.machine.apply(List.of(timed)))
          .singleElement()
          .isInstanceOf(Outcome.Done.class);
    }
  }

  private static Command txn(Op... ops) {
    return new Command.Txn(TxnRequest.when().then(ops), RESPONSE_BYTES_MAX, QUOTA);
  }
}
