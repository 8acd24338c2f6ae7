package io.replistore.core.internal.store.mvcc.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Compare.Operator;
import io.replistore.api.kv.Compare.Target;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.mvcc.MvccWriter;
import io.replistore.core.internal.store.mvcc.NoCommitListener;
import io.replistore.core.internal.store.mvcc.StepCounter;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A condition on a range reads only the keys that can decide it. */
class CompareEvaluatorTest {
  private static final KeyRange KEYS = KeyRange.prefix("k");

  private final StepCounter counter = new StepCounter();

  @AutoClose
  private final MvccStore store =
      new MvccStore(
          counter.counting(new InMemoryStorage()), new NoCommitListener(), 1, Long.MAX_VALUE);

  private long index;

  private void put(int number, LeaseId lease) {
    try (MvccWriter writer = store.newWriter()) {
      Bytes key = Bytes.utf8("k" + number);
      writer.put(key, Bytes.empty(), lease, writer.latest(key));
      writer.endRequest();
      writer.commit(++index, 1);
    }
  }

  private boolean holds(Compare compare) {
    return store.read(view -> CompareEvaluator.allHold(view, List.of(compare)));
  }

  @Test
  void existence_ofALargeRange_isDecidedByItsFirstKey() {
    assertThat(holds(Compare.exists(KEYS))).isFalse();
    IntStream.range(0, 500).forEach(number -> put(number, LeaseId.NONE));
    long before = counter.steps();

    assertThat(holds(Compare.exists(KEYS))).isTrue();
    assertThat(holds(Compare.createRevision(KEYS).isGreaterThan(0))).isTrue();
    assertThat(holds(Compare.modRevision(KEYS).isNotEqualTo(0))).isTrue();

    assertThat(counter.steps() - before).isLessThan(10);
  }

  @Test
  void anyNumber_ofARange_holdsIfItHoldsForEachKey() {
    put(0, LeaseId.NONE);
    put(0, LeaseId.of(1));
    put(1, LeaseId.NONE);
    for (Target target : Target.values()) {
      for (Operator operator : Operator.values()) {
        for (long operand = -1; operand <= 5; operand++) {
          boolean each =
              holds(new Compare.OfNumber(KeyRange.single("k0"), target, operator, operand))
                  && holds(new Compare.OfNumber(KeyRange.single("k1"), target, operator, operand));
          Compare all = new Compare.OfNumber(KEYS, target, operator, operand);
          assertThat(holds(all)).as("%s", all).isEqualTo(each);
        }
      }
    }
  }
}
