package io.replistore.raft.testing;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.raft.RaftStoreConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The options of a test cluster. Immutable.
 *
 * <pre>{@code
 * TestCluster.open(o -> o.size(5).seed(42).config(c -> c.snapshotEntries(50)));
 * }</pre>
 */
public final class TestClusterOptions {
  /** The maximum number of members. */
  public static final int SIZE_MAX = 7;

  /**
   * Three members in memory, with a request timeout of 20 s. All other options of the members are
   * the defaults of {@link RaftStoreConfig}.
   */
  public static final TestClusterOptions DEFAULT =
      new TestClusterOptions(3, Optional.empty(), 0, Duration.ofSeconds(30), config -> config);

  private final int size;
  private final Optional<Path> directory;
  private final long seed;
  private final Duration awaitTimeout;
  private final UnaryOperator<RaftStoreConfig.Builder> config;

  private TestClusterOptions(
      int size,
      Optional<Path> directory,
      long seed,
      Duration awaitTimeout,
      UnaryOperator<RaftStoreConfig.Builder> config) {
    this.size = size;
    this.directory = directory;
    this.seed = seed;
    this.awaitTimeout = awaitTimeout;
    this.config = config;
  }

  /**
   * Sets the number of members. They are named {@code a}, {@code b} and so on.
   *
   * @throws InvalidArgumentException if it is not from 1 to {@link #SIZE_MAX}
   */
  public TestClusterOptions size(int members) {
    if (members < 1 || members > SIZE_MAX) {
      throw new InvalidArgumentException(
          "size", Integer.toString(members), "must be from 1 to " + SIZE_MAX);
    }
    return new TestClusterOptions(members, directory, seed, awaitTimeout, config);
  }

  /**
   * Keeps all data on disk below {@code root}, as in production, instead of in memory. The
   * directory is created if it does not exist, and is not removed at the end. A later cluster of
   * the same size can continue with its data.
   */
  public TestClusterOptions directory(Path root) {
    return new TestClusterOptions(size, Optional.of(root), seed, awaitTimeout, config);
  }

  /**
   * Sets the seed of all random decisions: which messages the network drops or delays, and which
   * member campaigns first. Default 0. Two runs with the same seed are similar but not identical,
   * because thread scheduling is not deterministic.
   */
  public TestClusterOptions seed(long number) {
    return new TestClusterOptions(size, directory, number, awaitTimeout, config);
  }

  /**
   * Sets the timeout of calls such as {@link TestCluster#leader}, after which they fail the test.
   * Default 30 s.
   *
   * @throws InvalidArgumentException if it is not positive
   */
  public TestClusterOptions awaitTimeout(Duration duration) {
    if (duration.isNegative() || duration.isZero()) {
      throw new InvalidArgumentException("awaitTimeout", duration.toString(), "must be positive");
    }
    return new TestClusterOptions(size, directory, seed, duration, config);
  }

  /**
   * Sets options of all members, for example limits or a shorter election timeout. Names, addresses
   * and the directory are set by the cluster itself. A second call adds to the first one.
   */
  public TestClusterOptions config(UnaryOperator<RaftStoreConfig.Builder> options) {
    Objects.requireNonNull(options, "options");
    UnaryOperator<RaftStoreConfig.Builder> before = config;
    return new TestClusterOptions(
        size, directory, seed, awaitTimeout, builder -> options.apply(before.apply(builder)));
  }

  /** All options but those of the members, for logs. */
  @Override
  public String toString() {
    return "TestClusterOptions["
        + String.join(
            ", ",
            "size=" + size,
            "directory=" + directory,
            "seed=" + seed,
            "awaitTimeout=" + awaitTimeout)
        + "]";
  }

  int size() {
    return size;
  }

  Optional<Path> directory() {
    return directory;
  }

  long seed() {
    return seed;
  }

  Duration awaitTimeout() {
    return awaitTimeout;
  }

  UnaryOperator<RaftStoreConfig.Builder> config() {
    return config;
  }
}
