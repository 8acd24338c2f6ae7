package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The work for a transaction is at most linear in its size, regardless of nesting. Work is measured
 * as allocation: with a manual clock the store runs entirely on the caller's thread, and every
 * visit, copy or response allocates.
 */
class NestedTxnWorkTest {
  private static final int DEEPEST = 256;
  private static final int FEW = 1_000;
  private static final int TIMES = 8;

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /** How the operations are nested. */
  enum Shape {
    /** All in the innermost transaction, at the maximum depth. */
    AT_THE_BOTTOM {
      @Override
      TxnRequest of(List<Op> ops) {
        TxnRequest request = request(ops);
        for (int depth = 1; depth < DEEPEST; depth++) {
          request = request(List.of(Op.nested(request)));
        }
        return request;
      }
    },

    /** Some at each depth, next to the transaction that holds the rest. */
    AT_EACH_DEPTH {
      @Override
      TxnRequest of(List<Op> ops) {
        int each = ops.size() / DEEPEST + 1;
        TxnRequest request = request(List.of());
        for (int from = 0; from < ops.size(); from += each) {
          List<Op> here = new ArrayList<>(ops.subList(from, Math.min(from + each, ops.size())));
          here.add(Op.nested(request));
          request = request(here);
        }
        return request;
      }
    },

    /** Each in its own transaction. */
    SIDE_BY_SIDE {
      @Override
      TxnRequest of(List<Op> ops) {
        return request(ops.stream().map(op -> Op.nested(request(List.of(op)))).toList());
      }
    };

    abstract TxnRequest of(List<Op> ops);

    static TxnRequest request(List<Op> ops) {
      return TxnRequest.when().then(ops.toArray(Op[]::new));
    }
  }

  private static long work(TxnRequest request) {
    StoreLimits limits =
        StoreLimits.builder().txnOpsMax(1_000_000).requestBytesMax(16 << 20).build();
    try (ReplicatedStore store =
        InMemoryStore.create(o -> o.ticker(new ManualTicker()).limits(limits))) {
      long before = THREADS.getCurrentThreadAllocatedBytes();
      store.async().txn(request, o -> o).join();
      return THREADS.getCurrentThreadAllocatedBytes() - before;
    }
  }

  private static List<Op> ops(int count, IntFunction<Op> one) {
    List<Op> ops = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      ops.add(one.apply(i));
    }
    return ops;
  }

  private static void assertGrowsWithSize(Shape shape, IntFunction<Op> op) {
    work(shape.of(ops(FEW, op))); // loads classes
    long few = work(shape.of(ops(FEW, op)));
    long many = work(shape.of(ops(FEW * TIMES, op)));
    long apart = work(Shape.SIDE_BY_SIDE.of(ops(FEW * TIMES, op)));

    assertThat(many).isLessThan(few * TIMES * 3 / 2);
    assertThat(many).isLessThan(apart * 2); // no level processes all operations below it
  }

  @ParameterizedTest
  @EnumSource
  void puts(Shape shape) {
    assertGrowsWithSize(shape, i -> Op.put("k" + i, "v"));
  }

  @ParameterizedTest
  @EnumSource
  void deletes(Shape shape) {
    assertGrowsWithSize(shape, i -> Op.delete(KeyRange.closedOpen("k" + i, "k" + i + "!")));
  }

  @ParameterizedTest
  @EnumSource
  void gets(Shape shape) {
    assertGrowsWithSize(shape, i -> Op.get("k" + i));
  }
}
