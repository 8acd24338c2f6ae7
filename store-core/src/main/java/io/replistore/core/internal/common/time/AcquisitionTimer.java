package io.replistore.core.internal.common.time;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The measurement of one acquisition, which has begun. */
@FunctionalInterface
public interface AcquisitionTimer {
  /** For a store without listeners. */
  AcquisitionTimer NONE = (acquired, failure) -> {};

  /** Called once. */
  void end(boolean acquired, @Nullable Throwable failure);

  /** Ends with {@code call}, which acquires or throws. */
  default <T> T measure(Supplier<T> call) {
    return endWith(call, held -> true);
  }

  /** Ends with {@code call}, whose result is empty if the recipe is busy. */
  default <T> Optional<T> measureTry(Supplier<Optional<T>> call) {
    return endWith(call, Optional::isPresent);
  }

  private <T> T endWith(Supplier<T> call, Predicate<T> isAcquired) {
    T result;
    try {
      result = call.get();
    } catch (RuntimeException | Error e) {
      end(false, e);
      throw e;
    }
    end(isAcquired.test(result), null);
    return result;
  }
}
