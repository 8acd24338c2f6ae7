package io.replistore.core.internal.recipes.runtime;

import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.WatchSource;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** Converts the signals of {@code source}, on the reader's thread. */
public record MappedSource<S>(WatchSource<WatchSignal> source, Function<WatchSignal, S> conversion)
    implements WatchSource<S> {
  @Override
  public Optional<S> next(Duration timeout) {
    Optional<WatchSignal> signal = source.next(timeout);
    try {
      return signal.map(conversion);
    } catch (RuntimeException | Error e) {
      close(); // The signal is lost, and a watch must not continue with a gap.
      throw e;
    }
  }

  @Override
  public void close() {
    source.close();
  }
}
