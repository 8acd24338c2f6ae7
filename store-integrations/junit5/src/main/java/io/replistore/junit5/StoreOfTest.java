package io.replistore.junit5;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryOptions;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.common.util.FailedAssertions;
import io.replistore.core.internal.recipes.session.SessionSource;
import io.replistore.core.testing.TestInstance;
import io.replistore.core.testing.TestStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The store of a test, with its clock and its {@link TestStore} if it has them. */
final class StoreOfTest implements TestObject {
  private final ReplicatedStore store;
  private final @Nullable ManualTicker clock;
  private final @Nullable TestStore test;
  private final boolean isBean;
  private final FailedAssertions assertions;

  private StoreOfTest(
      ReplicatedStore store,
      @Nullable ManualTicker clock,
      @Nullable TestStore test,
      boolean isBean) {
    this.store = store;
    this.clock = clock;
    this.test = test;
    this.isBean = isBean;
    this.assertions =
        store.coordination() instanceof SessionSource.Provider own
            ? own.sessions().registry().assertions()
            : new FailedAssertions();
  }

  /** A new in-memory store. */
  static StoreOfTest create(UnaryOperator<InMemoryOptions> options, boolean manualClock) {
    ManualTicker ticker = manualClock ? new ManualTicker() : null;
    ReplicatedStore store =
        InMemoryStore.create(
            o -> ticker == null ? options.apply(o) : options.apply(o).ticker(ticker));
    return new StoreOfTest(store, ticker, null, false);
  }

  /** A new {@link TestStore}. */
  static StoreOfTest createWithFaults(UnaryOperator<InMemoryOptions> options) {
    TestStore test = TestStore.open(o -> options.apply(o).ticker(new ManualTicker()));
    return new StoreOfTest(test.store(), test.clock(), test, false);
  }

  /** The store of a Spring context, which other tests share and Spring closes. */
  static Optional<StoreOfTest> ofBeans(ExtensionContext context) {
    Optional<TestStore> test = SpringContext.bean(context, TestStore.class);
    return SpringContext.bean(context, ReplicatedStore.class)
        .or(() -> test.map(TestStore::store))
        .map(store -> {
          Optional<TestStore> source = test.filter(bean -> isSourceOf(bean, store));
          Optional<ManualTicker> clock =
              source
                  .map(TestStore::clock)
                  .or(() -> SpringContext.bean(context, ManualTicker.class));
          return new StoreOfTest(store, clock.orElse(null), source.orElse(null), true);
        });
  }

  /**
   * Without a store bean of its own, the starter opens a store that the faults would not reach. The
   * cluster's name is compared, because the bean may be a namespace or a proxy.
   */
  private static boolean isSourceOf(TestStore test, ReplicatedStore store) {
    return test.instances().stream()
        .filter(TestInstance::isUp)
        .allMatch(instance -> instance.store().cluster().name().equals(store.cluster().name()));
  }

  /** Returns the closed store while its instance is down, so that {@code @AfterEach} still runs. */
  ReplicatedStore get() {
    return test != null && !isBean && test.instance("a").isUp() ? test.store() : store;
  }

  TestStore test() {
    if (test == null) {
      throw new IllegalStateException(
          isBean
              ? "the store of the Spring context is not from a TestStore; declare a TestStore bean,"
                  + " and a ReplicatedStore bean that returns its store()"
              : "the test already has a plain in-memory store; add a TestStore parameter to the"
                  + " method or constructor that has requested it");
    }
    return test;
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
  public String report() {
    String time = clock == null ? "" : "clock: " + Duration.ofNanos(clock.nanos()) + "\n";
    return time + (test == null ? StoreReport.of(store) : reportOf(test));
  }

  private static String reportOf(TestStore test) {
    StringBuilder text = new StringBuilder();
    for (TestInstance instance : test.instances()) {
      text.append("instance ").append(instance.name());
      text.append(instance.isUp() ? "\n" + StoreReport.of(instance.store()) : " is down\n");
    }
    return text.toString();
  }

  @Override
  public void throwFailedAssertion() {
    assertions.throwFirst();
  }

  @Override
  public void close() {
    if (isBean) {
      return;
    }
    if (test == null) {
      store.close();
      throwFailedAssertion();
    } else {
      test.close();
    }
  }
}
