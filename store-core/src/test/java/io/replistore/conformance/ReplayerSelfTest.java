package io.replistore.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.DuplicateKeyException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The replayer detects wrong responses and wrong errors, and reports the step. */
class ReplayerSelfTest {
  @ParameterizedTest
  @MethodSource("io.replistore.conformance.Mutations#all")
  void replay_wrongResponse_differsAtThisStep(Mutation mutation) {
    Transcript wrong = mutation.apply();
    Step last = wrong.steps().get(wrong.steps().size() - 1);
    assertThatThrownBy(() -> new TranscriptReplayer(ModelStore::new).replay(wrong))
        .isInstanceOf(Divergence.class)
        .hasMessageStartingWith(wrong.name() + ".jsonl.gz, line " + last.line() + ": ")
        .hasMessageContaining(last.json().toString());
  }

  static List<RuntimeException> wrongErrors() {
    return List.of(
        new KeyNotFoundException(Bytes.utf8("no such key in any recording")),
        new LeaseNotFoundException(LeaseId.of(-1)),
        new CompactedException(Revision.of(1), Revision.of(1_000_000)),
        new FutureRevisionException(Revision.of(1_000_000), Revision.of(1)),
        new DuplicateKeyException(Bytes.utf8("no such key in any recording")),
        new LimitExceededException("txnOpsMax", 129, 128),
        new UnavailableException("made up"),
        new IllegalStateException("made up"));
  }

  @ParameterizedTest
  @MethodSource("wrongErrors")
  void replay_wrongErrorOfPut_differs(RuntimeException error) {
    assertDiffers("lease-1", "put", error);
  }

  @ParameterizedTest
  @MethodSource("wrongErrors")
  void replay_wrongErrorOfRange_differs(RuntimeException error) {
    assertDiffers("compact-1", "range", error);
  }

  @ParameterizedTest
  @MethodSource("wrongErrors")
  void replay_wrongErrorOfTxn_differs(RuntimeException error) {
    assertDiffers("txn-1", "txn", error);
  }

  @ParameterizedTest
  @MethodSource("wrongErrors")
  void replay_wrongErrorOfRevoke_differs(RuntimeException error) {
    assertDiffers("lease-1", "revoke", error);
  }

  private static void assertDiffers(String transcript, String method, RuntimeException error) {
    TranscriptReplayer replayer =
        new TranscriptReplayer(
            limits -> Saboteur.throwing(new ModelStore(limits), method, e -> error));
    assertThatThrownBy(() -> replayer.replay(Transcript.load(transcript)))
        .isInstanceOf(Divergence.class);
  }

  @Test
  void difference_tiesNotInKeyOrder_isReported() {
    Step step =
        new Step(
            2,
            Transcript.json(
                """
                {"op":{"type":"range","key":"a","end":"z","sortTarget":"VERSION"},
                 "res":{"rev":3,"count":2,"ties":true,
                        "kvs":[{"key":"b","version":1},{"key":"a","version":1}]}}\
                """));
    String inOrder = "{'rev':3,'count':2,'kvs':[{'key':'a','version':1},{'key':'b','version':1}]}";
    String outOfOrder =
        "{'rev':3,'count':2,'kvs':[{'key':'b','version':1},{'key':'a','version':1}]}";
    assertThat(
            ResponseComparison.difference(step, Transcript.json(inOrder.replace('\'', '"')), true))
        .isEmpty();
    assertThat(
            ResponseComparison.difference(
                step, Transcript.json(outOfOrder.replace('\'', '"')), true))
        .isPresent();
  }
}
