package io.replistore.conformance;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestReporter;

/**
 * Checks that a store behaves like etcd by replaying all recordings of etcd against it.
 *
 * <pre>{@code
 * class InMemoryConformanceTest extends ConformanceSuite {
 *   @Override
 *   protected ReplicatedStore open(StoreLimits limits) { ... }
 * }
 * }</pre>
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class ConformanceSuite {
  private final ReplaySummary total = new ReplaySummary();

  /**
   * Opens an empty store with these limits; the suite closes it. Leases must outlive a test, so the
   * store needs a stopped clock or the system clock.
   */
  protected abstract ReplicatedStore open(StoreLimits limits);

  /** False if entries with the same sort field come in any order, as they do from etcd itself. */
  protected boolean breaksTiesByKey() {
    return true;
  }

  /** The recordings to replay: all by default. Override for stores that are slow to open. */
  protected List<String> transcripts() {
    return Transcript.names();
  }

  /** One recording with all kinds of requests, for the default build. */
  protected static List<String> sample() {
    return List.of("mixed-1");
  }

  /** For a suite that runs beside one that replays the {@link #sample}. */
  protected static List<String> withoutSample(List<String> names) {
    return names.stream().filter(name -> !sample().contains(name)).toList();
  }

  /** The recordings to replay through the asynchronous API as well: two of each kind. */
  protected List<String> asyncTranscripts() {
    return transcripts().stream().filter(name -> name.matches(".*-[12]")).toList();
  }

  @TestFactory
  Stream<DynamicTest> replay_blockingCalls_responseAsEtcd() {
    return replays(transcripts(), limits -> new ApiStore(open(limits)));
  }

  @TestFactory
  Stream<DynamicTest> replay_futures_responseAsEtcd() {
    return replays(asyncTranscripts(), limits -> new AsyncApiStore(open(limits)));
  }

  /** Prints how many steps were compared, and how many were skipped for each reason. */
  @AfterAll
  void report(TestReporter reporter) {
    reporter.publishEntry("conformance", total.toString());
  }

  private Stream<DynamicTest> replays(
      List<String> names, Function<StoreLimits, StoreUnderTest> factory) {
    TranscriptReplayer replayer = new TranscriptReplayer(factory, breaksTiesByKey());
    return names.stream()
        .map(name -> dynamicTest(name, () -> total.add(replayer.replay(Transcript.load(name)))));
  }
}
