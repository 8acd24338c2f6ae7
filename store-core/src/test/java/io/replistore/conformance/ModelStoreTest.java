package io.replistore.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsManySeeds;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays etcd's recordings against the model, which checks both the model and the replayer. */
@NeedsManySeeds
class ModelStoreTest {
  // All steps, except those that the API cannot express (609) and those after a transaction that
  // etcd accepts and a store rejects (1721, all in the quirk profile).
  private static final int COMPARED_MIN = 42_700;
  private static final ReplaySummary TOTAL = new ReplaySummary();

  @ParameterizedTest
  @MethodSource("io.replistore.conformance.Transcript#names")
  void replay_everyTranscript_respondsAsRecorded(String name) {
    TOTAL.add(new TranscriptReplayer(ModelStore::new).replay(Transcript.load(name)));
  }

  @AfterAll
  static void replay_allTranscripts_comparesAlmostAllSteps() {
    assertThat(TOTAL.compared()).as(TOTAL.toString()).isGreaterThan(COMPARED_MIN);
  }
}
