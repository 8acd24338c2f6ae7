package io.replistore.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Result;
import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.mvcc.StateCopy;
import io.replistore.core.internal.store.mvcc.StoreHasher;
import io.replistore.core.internal.store.mvcc.StoredLeases;
import io.replistore.core.internal.store.mvcc.read.ResponseSize;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The invariants that every member must satisfy after every step. */
final class Invariants {
  private final Truth truth;

  /** The first hash that any member computed, by applied and compacted revision. */
  private final Map<List<Long>, Long> hashes = new HashMap<>();

  /** The message of the first member that rejected each command. */
  private final Map<Long, String> rejections = new HashMap<>();

  Invariants(Truth truth) {
    this.truth = truth;
  }

  /** The outcomes of {@code commands} match the model and the other members. */
  void checkOutcomes(Replica replica, List<Slot> commands, List<Outcome> outcomes) {
    assertThat(outcomes).as("one outcome for each command").hasSameSizeAs(commands);
    for (int i = 0; i < outcomes.size(); i++) {
      Slot slot = commands.get(i);
      check(slot, replica.isAwaited(slot), outcomes.get(i));
    }
  }

  private void check(Slot slot, boolean awaited, Outcome outcome) {
    Result expected = NormalizedOutcomes.comparable(truth.outcome(slot.index()));
    if (expected != null && !awaited) {
      expected = new Outcome.Acknowledged(expected.header());
    }
    Result result = NormalizedOutcomes.comparable(outcome);
    assertThat(result).as("outcome of %s", slot).isEqualTo(expected);
    if (result == null) {
      String first =
          rejections.computeIfAbsent(slot.index(), i -> NormalizedOutcomes.rejection(outcome));
      assertThat(NormalizedOutcomes.rejection(outcome))
          .as("rejection of %s", slot)
          .isEqualTo(first);
    } else {
      assertThat(((Outcome.Done) outcome).result().term().value()).isEqualTo(slot.term());
    }
  }

  /** The whole state of {@code replica} matches the model at its log index. */
  void check(Replica replica) {
    Truth.State expected = truth.stateAt(replica.appliedIndex());
    assertThat(replica.revision()).as("revision").isEqualTo(expected.revision());
    assertThat(replica.compactRevision())
        .as("compact revision")
        .isEqualTo(expected.compactRevision());
    assertThat(replica.state().store().meta().size()).as("size").isEqualTo(expected.size());
    assertThat(replica.leases()).as("leases").isEqualTo(expected.leases());
    assertThat(replica.state().leases().size())
        .as("lease count")
        .isEqualTo(expected.leases().size());
    assertThat(replica.state().leases().clock().nanos())
        .as("clock")
        .isEqualTo(expected.clockNanos());
    checkEntries(replica, expected);
    try (ReadView view = replica.state().store().read()) {
      checkAttachments(view, expected);
    }
    try (StateCopy copy = replica.state().store().copy()) {
      checkHash(copy);
    }
  }

  private static void checkEntries(Replica replica, Truth.State expected) {
    assertThat(range(replica, expected.revision()))
        .as("entries at the newest revision")
        .containsExactlyElementsOf(expected.entries().values());
    for (Bytes key : SimulatedRequests.KEYS) {
      assertThat(replica.engine().kv().get(key, o -> o.serializable()).keyValue())
          .as("newest version of %s", key)
          .isEqualTo(expected.entries().get(key));
    }
  }

  private static List<KeyValue> range(Replica replica, long revision) {
    RangeResult result =
        replica
            .engine()
            .kv()
            .range(KeyRange.all(), o -> o.serializable().atRevision(Revision.of(revision)));
    assertThat(result.count()).isEqualTo(result.keyValues().size());
    return result.keyValues();
  }

  private static void checkAttachments(ReadView view, Truth.State expected) {
    for (LeaseId lease : expected.leases().keySet()) {
      assertThat(StoredLeases.keys(view, lease, ResponseSize.unlimited()))
          .as("keys on lease %s", lease)
          .containsExactlyElementsOf(
              expected.entries().values().stream()
                  .filter(entry -> entry.lease().equals(lease))
                  .map(KeyValue::key)
                  .toList());
    }
  }

  private void checkHash(StateCopy copy) {
    long revision = copy.meta().revision();
    long hash = StoreHasher.hash(copy, revision, () -> {});
    List<Long> at = List.of(revision, copy.meta().compactRevision());
    assertThat(hash)
        .as("hash at revision and compact revision %s", at)
        .isEqualTo(hashes.computeIfAbsent(at, a -> hash));
  }

  /**
   * A new leader continues the stored clock, and gives each tracked lease its checkpointed
   * remaining TTL plus the extension.
   */
  void checkPromoted(Replica replica) {
    Truth.State state = truth.stateAt(replica.appliedIndex());
    state
        .leases()
        .forEach((id, lease) ->
            assertThat(replica.remaining(id))
                .as("remaining TTL of lease %s", id)
                .isEqualTo(inheritedTtl(lease, state.clockNanos())));
  }

  private static Duration inheritedTtl(LeaseCodec.Entry lease, long clockNanos) {
    if (lease.isScheduled()) {
      return Duration.ofMillis(
          (long) Math.ceil(Math.max(0, lease.deadlineNanos() - clockNanos) / 1e6));
    }
    return Replica.EXTENSION.plusMillis(
        lease.remainingMillis() > 0 ? lease.remainingMillis() : lease.ttlMillis());
  }

  /** A historical read matches the model, or is rejected for the correct reason. */
  void checkPast(Replica replica, long revision) {
    if (revision > replica.revision()) {
      assertThatThrownBy(() -> range(replica, revision))
          .isInstanceOf(FutureRevisionException.class);
    } else if (revision < replica.compactRevision()) {
      assertThatThrownBy(() -> range(replica, revision)).isInstanceOf(CompactedException.class);
    } else {
      assertThat(range(replica, revision))
          .as("entries at revision %s", revision)
          .containsExactlyElementsOf(truth.entriesAt(revision).values());
    }
  }
}
