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
  private final boolean isBean;

  private StoreOfTest(
      String owner, ReplicatedStore store, @Nullable ManualTicker clock, boolean isBean) {
    this.owner = owner;
    this.store = store;
    this.clock = clock;
    this.isBean = isBean;
  }

  /** A new in-memory store. */
  static StoreOfTest create(
      String owner, UnaryOperator<InMemoryOptions> options, boolean manualClock) {
    ManualTicker ticker = manualClock ? new ManualTicker() : null;
    ReplicatedStore store =
        InMemoryStore.create(
            o -> ticker == null ? options.apply(o) : options.apply(o).ticker(ticker));
    return new StoreOfTest(owner, store, ticker, false);
  }

  /** The store of a Spring context, which other tests share and Spring closes. */
  static StoreOfTest ofBean(String owner, ReplicatedStore store, @Nullable ManualTicker clock) {
    return new StoreOfTest(owner, store, clock, true);
  }

  ReplicatedStore get() {
    return store;
  }

  ManualTicker clock() {
    if (clock == null) {
      throw new IllegalStateException(
          isBean
              ? "the store of the Spring context has no manual clock; declare a ManualTicker bean,"
                  + " and a ReplicatedStore bean that uses it"
              : "@BeforeAll has already created a store with the system clock;"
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
    if (!isBean) {
      store.close();
    }
  }
}
