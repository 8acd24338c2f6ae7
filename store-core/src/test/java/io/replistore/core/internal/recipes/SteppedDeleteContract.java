package io.replistore.core.internal.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The guarantees of a delete in steps, on any store. */
public abstract class SteppedDeleteContract extends RecipeContract {
  protected static final KeyRange RANGE = KeyRange.prefix("k/");

  /** How many keys each step has deleted. */
  protected final List<Long> steps = new ArrayList<>();

  private final List<Bytes> valuesRead = new ArrayList<>();

  protected final void putHundreds(String prefix, int hundreds) {
    for (int from = 0; from < 100 * hundreds; from += 100) {
      store()
          .txn()
          .then(
              IntStream.range(from, from + 100)
                  .mapToObj(i -> Op.put(prefix + (10_000 + i), ""))
                  .toArray(Op[]::new))
          .commit();
    }
  }

  protected final long count(String prefix) {
    return store().kv().range(KeyRange.prefix(prefix), RangeOptions::countOnly).count();
  }

  protected final DeleteResult deleteInSteps(Runnable afterStep) {
    InvocationHandler handler =
        (self, method, args) -> {
          if (method.isDefault()) {
            return InvocationHandler.invokeDefault(self, method, args);
          }
          Object result = Proxies.call(store().kv(), method, args);
          if (result instanceof DeleteResult step && step.deleted() > 0) {
            steps.add(step.deleted());
            afterStep.run();
          }
          return result instanceof Stream<?> entries
              ? entries.peek(entry -> valuesRead.add(((KeyValue) entry).value()))
              : result;
        };
    Class<?>[] types = {KeyValueStore.class};
    return ((KeyValueStore) Proxy.newProxyInstance(types[0].getClassLoader(), types, handler))
        .deleteInSteps(RANGE);
  }

  @Test
  void deletesExactlyTheRange_S4_5() {
    List.of("k", "k/", "k0").forEach(key -> store().kv().put(key, ""));
    putHundreds("k/", 45);

    DeleteResult result = deleteInSteps(() -> {});

    assertThat(result.deleted()).isEqualTo(4_501);
    assertThat(steps).containsExactly(1L, 1_000L, 1_000L, 1_000L, 1_000L, 500L);
    assertThat(store().kv().range(RANGE, o -> o.atRevision(result.revision())).count()).isZero();
    assertThat(store().kv().deleteInSteps(RANGE).deleted()).isZero();

    assertThat(store().kv().deleteInSteps(KeyRange.all()).deleted()).isEqualTo(2);
  }

  /** A client cannot limit the bytes of a page, so the values might not fit into its heap. */
  @Test
  void values_areNotRead() {
    store().kv().put("k/1", "value");

    deleteInSteps(() -> {});

    assertThat(steps).containsExactly(1L);
    assertThat(valuesRead).containsOnly(Bytes.empty());
  }

  @Test
  void fasterWriter_neitherEnlargesStepsNorPreventsTheEnd_S4_5() {
    putHundreds("k/a", 11);

    // First between the remaining keys, then behind them.
    deleteInSteps(() -> putHundreds(steps.size() == 1 ? "k/a11050/" : "k/b" + steps.size(), 11));

    assertThat(count("k/a")).isZero();
    assertThat(steps).containsExactly(1_000L, 1_000L, 200L);
  }

  @Test
  void interrupt_stopsItAndReportsTheProgress_S4_6() {
    putHundreds("k/", 11);
    try {
      assertThatThrownBy(() -> deleteInSteps(Thread.currentThread()::interrupt))
          .isInstanceOf(IndeterminateException.class)
          .hasMessageContainingAll("after deleting 1000 keys", "[k/1099:, k0)")
          .hasCauseInstanceOf(UnavailableException.class);
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }

    assertThat(store().kv().deleteInSteps(RANGE).deleted()).isEqualTo(100);
  }

  @Test
  void invalidRange_deletesNothing_S4_6() {
    store().kv().put("k", "");

    assertThatThrownBy(
            () -> store().kv().deleteInSteps(KeyRange.closedOpen("k", "z".repeat(100_000))))
        .isInstanceOf(LimitExceededException.class);

    assertThat(count("k")).isOne();
  }
}
