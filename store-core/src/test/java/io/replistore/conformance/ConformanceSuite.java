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
 * A store behaves as etcd does: all recordings of etcd are replayed against it.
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
   * Opens an empty store with these limits. It is closed by the suite. Its leases must live for the
   * time of a test, so either its time stands still, or it is the real one.
   */
  protected abstract ReplicatedStore open(StoreLimits limits);

  /** Which recordings to replay; all, unless a store is too slow to open for that. */
  protected List<String> transcripts() {
    return Transcript.names();
  }

  /** Which recordings to replay once more through the futures: two of each kind. */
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

  /** Tells how much was compared, and what was skipped for which reason. */
  @AfterAll
  void report(TestReporter reporter) {
    reporter.publishEntry("conformance", total.toString());
  }

  private Stream<DynamicTest> replays(
      List<String> names, Function<StoreLimits, StoreUnderTest> factory) {
    TranscriptReplayer replayer = new TranscriptReplayer(factory);
    return names.stream()
        .map(name -> dynamicTest(name, () -> total.add(replayer.replay(Transcript.load(name)))));
  }
}
