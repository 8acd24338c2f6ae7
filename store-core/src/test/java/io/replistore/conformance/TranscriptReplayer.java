package io.replistore.conformance;

import io.replistore.api.StoreLimits;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Sends the requests of a transcript to a store and compares each response with the recorded one.
 * Stops at the first difference, because all later steps would differ too.
 */
final class TranscriptReplayer {
  private final Function<StoreLimits, StoreUnderTest> factory;
  private final boolean breaksTiesByKey;

  /**
   * Creates a replayer.
   *
   * @param factory opens an empty store, which is closed at the end of the transcript
   */
  TranscriptReplayer(Function<StoreLimits, StoreUnderTest> factory) {
    this(factory, true);
  }

  TranscriptReplayer(Function<StoreLimits, StoreUnderTest> factory, boolean breaksTiesByKey) {
    this.factory = factory;
    this.breaksTiesByKey = breaksTiesByKey;
  }

  /**
   * Replays {@code transcript}.
   *
   * @throws Divergence at the first step that differs from the recording
   */
  ReplaySummary replay(Transcript transcript) {
    ReplaySummary summary = new ReplaySummary();
    try (StoreUnderTest store = factory.apply(transcript.limits())) {
      StepRunner runner = new StepRunner(store, transcript.limits(), summary, breaksTiesByKey);
      for (int i = 0; i < transcript.steps().size(); i++) {
        Step step = transcript.steps().get(i);
        Optional<String> difference = difference(() -> runner.run(step));
        if (difference.isPresent()) {
          throw new Divergence(transcript, i, difference.get());
        }
        if (runner.isDiverging(step)) {
          summary.countNotReached(transcript.name(), transcript.steps().size() - i);
          break;
        }
      }
      runner.close();
    }
    return summary;
  }

  /** An unexpected exception during a step also counts as a difference. */
  private static Optional<String> difference(Supplier<Optional<String>> run) {
    try {
      return run.get();
    } catch (RuntimeException | AssertionError e) {
      StringWriter trace = new StringWriter();
      e.printStackTrace(new PrintWriter(trace));
      return Optional.of("threw " + trace);
    }
  }
}
