package io.replistore.core.internal.recipes.stm;

import io.replistore.api.Header;
import io.replistore.api.error.ConflictException;
import io.replistore.api.stm.Stm;
import io.replistore.api.stm.StmCommit;
import io.replistore.api.stm.StmFunction;
import io.replistore.api.stm.StmOptions;
import io.replistore.api.stm.StmResult;
import io.replistore.core.internal.recipes.runtime.ConflictRetry;
import io.replistore.core.internal.recipes.stm.IsolatedReader.KnownState;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/** Runs functions on a store, retrying on conflict until they commit. */
public final class StoreStm implements Stm {
  private final StmScope scope;
  private final int keysMax;
  private final LongConsumer parking;

  /**
   * Creates an STM in {@code scope}.
   *
   * @param keysMax the maximum number of keys per transaction
   */
  public StoreStm(StmScope scope, int keysMax) {
    this(scope, keysMax, LockSupport::parkNanos);
  }

  StoreStm(StmScope scope, int keysMax, LongConsumer parking) {
    this.scope = scope;
    this.keysMax = keysMax;
    this.parking = parking;
  }

  @Override
  public <T, X extends Exception> StmResult<T> call(
      UnaryOperator<StmOptions> options, StmFunction<T, X> function) throws X {
    StmOptions chosen = options.apply(StmOptions.DEFAULT);
    KnownState known = KnownState.NOTHING;
    ConflictRetry retry = ConflictRetry.ofTransactions(parking);
    for (int number = 1; ; number++) {
      StmTransaction attempt = new StmTransaction(scope, chosen.isolation(), keysMax, known);
      Optional<T> value = runOnce(attempt, function);
      if (value.isPresent()) {
        Optional<Header> done = attempt.commit();
        if (done.isPresent()) {
          return new StmResult<>(value.get(), new StmCommit(done.get(), number));
        }
      }
      if (number == chosen.attemptsMax()) {
        throw new ConflictException(number);
      }
      retry.pause();
      known = retry.isImmediate() ? attempt.learned() : KnownState.NOTHING;
    }
  }

  /**
   * Runs the function once, and returns its result; empty if its revision was compacted while it
   * was reading.
   */
  private static <T, X extends Exception> Optional<T> runOnce(
      StmTransaction attempt, StmFunction<T, X> function) throws X {
    try {
      T value = function.apply(attempt);
      return attempt.isLost() ? Optional.empty() : Optional.of(value);
    } catch (Exception e) {
      if (attempt.isLost()) {
        return Optional.empty();
      }
      throw e;
    } finally {
      attempt.end();
    }
  }
}
