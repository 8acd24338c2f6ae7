package io.replistore.junit5;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryOptions;
import io.replistore.core.testing.TestStore;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.testing.TestClusterOptions;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.opentest4j.TestAbortedException;

/**
 * The extension behind {@link ReplistoreTest}. Register it directly to set options.
 *
 * <pre>{@code
 * @RegisterExtension
 * static final ReplistoreExtension REPLISTORE =
 *     ReplistoreExtension.builder()
 *         .store(o -> o.limits(StoreLimits.builder().quotaBytes(10_000).build()))
 *         .cluster(o -> o.size(5))
 *         .build();
 *
 * @Test
 * void put_fullStore_isRejected(ReplicatedStore store) { ... }
 * }</pre>
 *
 * <p>Needs JUnit 6. Immutable.
 */
public final class ReplistoreExtension implements ParameterResolver, AfterEachCallback {
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(ReplistoreExtension.class);

  private final Builder options;

  /** The extension with the default options; JUnit calls this for {@link ReplistoreTest}. */
  public ReplistoreExtension() {
    this(builder());
  }

  private ReplistoreExtension(Builder options) {
    this.options = options;
  }

  /** A builder with the default options. */
  public static Builder builder() {
    // No lambdas: one for clusters would need store-raft.
    return new Builder(UnaryOperator.identity(), UnaryOperator.identity());
  }

  /** Constructor parameters belong to one test, not to the class. */
  @Override
  public ExtensionContextScope getTestInstantiationExtensionContextScope(
      ExtensionContext rootContext) {
    return ExtensionContextScope.TEST_METHOD;
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    // Compared by name, because store-raft is optional.
    boolean isOwnType =
        type == ReplicatedStore.class
            || type == ManualTicker.class
            || type == TestStore.class
            || type == EtcdEndpoint.class
            || type.getName().equals("io.replistore.raft.testing.TestCluster");
    return isOwnType && !SpringContext.resolves(parameter, context);
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    if (type == ReplicatedStore.class) {
      return storeOf(context).get();
    }
    if (type == TestStore.class) {
      return storeOf(context).test();
    }
    if (type == EtcdEndpoint.class) {
      return gatewayOf(context).get();
    }
    return type == ManualTicker.class ? storeOf(context).clock() : clusterOf(context).get();
  }

  private StoreOfTest storeOf(ExtensionContext context) {
    return findOrCreate(context, StoreOfTest.class, () -> newStore(context));
  }

  private StoreOfTest newStore(ExtensionContext context) {
    return StoreOfTest.ofBeans(context)
        .orElseGet(() ->
            Requests.hasTestStore(context)
                ? StoreOfTest.createWithFaults(options.store)
                : StoreOfTest.create(options.store, Requests.hasClock(context)));
  }

  private GatewayOfTest gatewayOf(ExtensionContext context) {
    ReplicatedStore store = storeOf(context).get();
    return findOrCreate(context, GatewayOfTest.class, () -> new GatewayOfTest(store));
  }

  private ClusterOfTest clusterOf(ExtensionContext context) {
    return findOrCreate(context, ClusterOfTest.class, () -> new ClusterOfTest(options.cluster));
  }

  /** The object of this test, or that of its class if {@code @BeforeAll} has requested one. */
  private static <T extends TestObject> T findOrCreate(
      ExtensionContext context, Class<T> type, Supplier<T> factory) {
    return context.getStore(NAMESPACE).computeIfAbsent(type, _ -> factory.get(), type);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    List<TestObject> objects = objectsOf(context);
    try {
      objects.forEach(TestObject::throwFailedAssertion);
    } catch (AssertionError e) {
      report(context, objects);
      throw e;
    }
    if (context.getExecutionException().filter(ReplistoreExtension::isFailure).isPresent()) {
      report(context, objects);
    }
  }

  private static void report(ExtensionContext context, List<TestObject> objects) {
    if (!objects.isEmpty()) {
      // In one call, so that the reports of parallel tests do not mix.
      System.err.println(
          context.getDisplayName()
              + " failed\n"
              + objects.stream().map(TestObject::report).collect(Collectors.joining()));
    }
  }

  /** A failed assumption also ends a test, but needs no report. */
  private static boolean isFailure(Throwable end) {
    return !(end instanceof TestAbortedException);
  }

  /** The objects of this test, and those that it shares with its class. */
  private static List<TestObject> objectsOf(ExtensionContext context) {
    return Stream.of(GatewayOfTest.class, StoreOfTest.class, ClusterOfTest.class)
        .map(type -> (TestObject) context.getStore(NAMESPACE).get(type))
        .filter(Objects::nonNull)
        .toList();
  }

  /** A builder for the extension. Immutable: each call returns a new builder. */
  public static final class Builder {
    final UnaryOperator<InMemoryOptions> store;
    final UnaryOperator<TestClusterOptions> cluster;

    private Builder(
        UnaryOperator<InMemoryOptions> store, UnaryOperator<TestClusterOptions> cluster) {
      this.store = Objects.requireNonNull(store, "store");
      this.cluster = Objects.requireNonNull(cluster, "cluster");
    }

    /**
     * Sets the options of in-memory stores, including a {@link TestStore}. A test that requests a
     * {@link ManualTicker} or a {@code TestStore} gets a new clock instead of the one in these
     * options.
     */
    public Builder store(UnaryOperator<InMemoryOptions> options) {
      return new Builder(options, cluster);
    }

    /** Sets the options of clusters. */
    public Builder cluster(UnaryOperator<TestClusterOptions> options) {
      return new Builder(store, options);
    }

    /** The extension with these options. */
    public ReplistoreExtension build() {
      return new ReplistoreExtension(this);
    }
  }
}
