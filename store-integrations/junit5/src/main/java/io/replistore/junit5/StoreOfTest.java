package io.replistore.junit5;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryOptions;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The store of a test, with its clock. */
final class StoreOfTest implements TestObject {
  private final String owner;
  private final @Nullable ManualTicker clock;
  private final ReplicatedStore store;

  StoreOfTest(String owner, UnaryOperator<InMemoryOptions> options, boolean manualClock) {
    this.owner = owner;
    ManualTicker ticker = manualClock ? new ManualTicker() : null;
    this.clock = ticker;
    this.store =
        InMemoryStore.create(
            o -> ticker == null ? options.apply(o) : options.apply(o).ticker(ticker));
  }

  ReplicatedStore get() {
    return store;
  }

  ManualTicker clock() {
    if (clock == null) {
      throw new IllegalStateException(
          "@BeforeAll has already created a store with the system clock;"
              + " add a ManualTicker parameter to it");
    }
    return clock;
  }

  @Override
  public String owner() {
    return owner;
  }

  @Override
  public String report() {
    String time = clock == null ? "" : "clock: " + Duration.ofNanos(clock.nanos()) + "\n";
    return time + StoreReport.of(store);
  }

  @Override
  public void close() {
    store.close();
  }
}
