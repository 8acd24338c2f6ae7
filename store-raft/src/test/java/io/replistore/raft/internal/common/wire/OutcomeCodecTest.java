package io.replistore.raft.internal.common.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.PutResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.Outcome;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutcomeCodecTest {
  private static final Header HEADER =
      new Header(MemberId.of("node-a"), Revision.of(300), new Term(2));

  @Test
  void encode_knownOutcomes_matchesTheFormatBytes() {
    KeyValue previous =
        new KeyValue(
            Bytes.utf8("k"), Bytes.utf8("v"), Revision.of(2), Revision.of(3), 2, LeaseId.NONE);
    assertThat(hex(new Outcome.Done(new PutResult(HEADER, previous))))
        .isEqualTo("9191066e6f64652d61f92ce25491216b912176e2e3e2e0");
    assertThat(hex(new Outcome.Done(new Outcome.Acknowledged(HEADER))))
        .isEqualTo("9199066e6f64652d61f92ce2");
    assertThat(hex(new Outcome.Rejected(new CompactedException(Revision.of(4), Revision.of(9)))))
        .isEqualTo("919093e4e9");
    assertThat(hex(new Outcome.ResponseLost(HEADER))).isEqualTo("919a066e6f64652d61f92ce2");
    assertThat(hex(new Outcome.Forgotten(5))).isEqualTo("919be5");
  }

  private static String hex(Outcome outcome) {
    return HexFormat.of().formatHex(OutcomeCodec.encode(outcome));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void decode_encoded_roundTrips(long seed) {
    RandomValues values = new RandomValues(seed);
    for (int i = 0; i < 2_000; i++) {
      Outcome outcome = values.outcome();
      Outcome decoded = OutcomeCodec.decode(OutcomeCodec.encode(outcome));
      if (outcome instanceof Outcome.Rejected rejected) {
        assertThat(((Outcome.Rejected) decoded).reason())
            .as("seed %d outcome %d", seed, i)
            .hasSameClassAs(rejected.reason())
            .hasMessage(rejected.reason().getMessage());
      } else {
        assertThat(decoded).as("seed %d outcome %d", seed, i).isEqualTo(outcome);
      }
    }
  }

  @Test
  void decode_failureWithoutItsOwnKind_keepsWhetherItWasApplied() {
    assertThat(reasonAfter(new Outcome.Rejected(new CorruptionException("broken"))))
        .isInstanceOf(IndeterminateException.class);
    assertThat(reasonAfter(new Outcome.Rejected(new StorageException("full", null))))
        .isInstanceOf(IndeterminateException.class);
    assertThat(reasonAfter(new Outcome.Rejected(new StoreClosedException())))
        .isInstanceOf(UnavailableException.class);
  }

  private static Throwable reasonAfter(Outcome outcome) {
    return ((Outcome.Rejected) OutcomeCodec.decode(OutcomeCodec.encode(outcome))).reason();
  }

  @Test
  void decode_truncatedOrLonger_isRejected() {
    RandomValues values = new RandomValues(5);
    for (int i = 0; i < 200; i++) {
      byte[] bytes = OutcomeCodec.encode(values.outcome());
      for (int length = 0; length <= Math.min(bytes.length + 1, 400); length++) {
        byte[] cut = Arrays.copyOf(bytes, length);
        if (length != bytes.length) {
          assertThatThrownBy(() -> OutcomeCodec.decode(cut))
              .isInstanceOf(MalformedMessageException.class);
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void decode_mutated_isAnOutcomeOrRejected(long seed) {
    RandomValues values = new RandomValues(seed);
    Random random = new Random(seed);
    for (int i = 0; i < 20_000; i++) {
      byte[] bytes = OutcomeCodec.encode(values.outcome());
      Mutations.mutate(bytes, random);
      try {
        assertThat(OutcomeCodec.decode(bytes)).isNotNull();
      } catch (MalformedMessageException e) {
        assertThat(e).hasMessageStartingWith("malformed");
      } catch (RuntimeException | Error e) {
        throw new AssertionError(
            "seed " + seed + " outcome " + i + ": " + HexFormat.of().formatHex(bytes), e);
      }
    }
  }
}
