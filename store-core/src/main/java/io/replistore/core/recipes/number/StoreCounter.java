package io.replistore.core.recipes.number;

import io.replistore.api.coordination.CounterSwap;
import io.replistore.api.coordination.CounterValue;
import io.replistore.api.coordination.SharedCounter;
import io.replistore.core.recipes.number.NumberCell.Outcome;
import io.replistore.core.recipes.number.NumberCell.Seen;
import io.replistore.core.recipes.request.ConflictRetry;
import io.replistore.core.recipes.session.SessionSource;
import java.util.function.LongUnaryOperator;

/** A counter in a cell. */
public final class StoreCounter implements SharedCounter {
  private final NumberCell cell;
  private final SessionSource sessions;

  public StoreCounter(SessionSource sessions, String name) {
    this.cell = new NumberCell(sessions, "counter", name);
    this.sessions = sessions;
  }

  @Override
  public CounterValue get() {
    return value(cell.read());
  }

  @Override
  public CounterValue updateAndGet(LongUnaryOperator update) {
    sessions.checkPermitted("updateAndGet");
    return value(cell.update(seen -> update.applyAsLong(seen.number())));
  }

  @Override
  public CounterSwap compareAndSet(long expected, long update) {
    sessions.checkPermitted("compareAndSet");
    ConflictRetry retry = new ConflictRetry();
    Seen seen = cell.read();
    while (seen.number() == expected) {
      Outcome outcome = cell.replace(seen, update);
      if (outcome.done()) {
        return new CounterSwap(true, value(outcome));
      }
      retry.failed();
      seen = cell.next(outcome, retry);
    }
    return new CounterSwap(false, value(seen));
  }

  @Override
  public CounterSwap compareAndSet(CounterValue expected, long update) {
    sessions.checkPermitted("compareAndSet");
    Seen seen = cell.read();
    if (!seen.revision().equals(expected.revision())) {
      return new CounterSwap(false, value(seen));
    }
    Outcome outcome = cell.replace(seen, update);
    return new CounterSwap(outcome.done(), value(outcome));
  }

  private static CounterValue value(Seen seen) {
    return new CounterValue(seen.number(), seen.revision());
  }

  private static CounterValue value(Outcome outcome) {
    return new CounterValue(outcome.number(), outcome.revision());
  }
}
