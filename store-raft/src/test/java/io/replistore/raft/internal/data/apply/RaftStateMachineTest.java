package io.replistore.raft.internal.data.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Header;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.InternalErrorException;
import io.replistore.api.error.MemoryExhaustedException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.apply.StateMachine;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.RequestId;
import io.replistore.raft.internal.common.context.AwaitedWrites;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.RaftPort;
import io.replistore.raft.internal.common.wire.CommandCodec;
import io.replistore.raft.internal.data.snapshot.SnapshotCounts;
import io.replistore.raft.internal.data.snapshot.SnapshotReads;
import io.replistore.raft.internal.io.jraft.Divergence;
import io.replistore.raft.internal.io.jraft.node.JRaftPort;
import io.replistore.raft.shaded.alipay.sofa.jraft.Closure;
import io.replistore.raft.shaded.alipay.sofa.jraft.Iterator;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class RaftStateMachineTest {
  private static final MemberId SELF = MemberId.of("a");

  private final LeaderTracker leadership = new LeaderTracker(SELF);
  private final FakeMachine machine = new FakeMachine();
  private final List<StoreException> failures = new ArrayList<>();
  private final RaftStateMachine adapter =
      new RaftStateMachine(
          machine,
          leadership,
          new AwaitedWrites(),
          Runnable::run,
          new SnapshotReads(Runnable::run),
          new SnapshotCounts(0),
          new TimingListener() {},
          failures::add);
  private final JRaftPort port = new JRaftPort(Runnable::run, Runnable::run, 1);

  /** Records its input. */
  private static final class FakeMachine implements StateMachine {
    final List<List<LogEntry>> batches = new ArrayList<>();
    Predicate<LogEntry> breaksAt = entry -> false;
    long applied;
    long term = 1;

    @Override
    public long appliedIndex() {
      return applied;
    }

    @Override
    public long appliedTerm() {
      return term;
    }

    @Override
    public List<Outcome> apply(List<LogEntry> entries) {
      if (entries.stream().anyMatch(breaksAt)) {
        throw new CorruptionException("the disk is gone");
      }
      batches.add(entries);
      applied = entries.get(entries.size() - 1).index();
      return entries.stream()
          .map(e -> outcome(e.requestId() == null ? e.index() : e.requestId().sequence()))
          .toList();
    }

    @Override
    public void skip(long index, long term) {
      applied = index;
    }

    @Override
    public void flush() {}

    @Override
    public void saveSnapshot(Path directory) {}

    @Override
    public void loadSnapshot(Path directory) {}
  }

  private static Outcome outcome(long revision) {
    return new Outcome.Done(
        new Outcome.Acknowledged(new Header(SELF, Revision.of(revision), new Term(1))));
  }

  /** Entries as jraft delivers them. */
  private static final class FakeIterator implements Iterator {
    private final long first;
    private final List<byte[]> entries;
    private final List<Closure> closures;
    private int at;
    long committed;
    long rolledBack;

    FakeIterator(long first, List<byte[]> entries, List<Closure> closures) {
      this.first = first;
      this.entries = entries;
      this.closures = closures;
    }

    @Override
    public boolean hasNext() {
      return at < entries.size() && rolledBack == 0;
    }

    @Override
    public ByteBuffer next() {
      ByteBuffer data = getData();
      at++;
      return data;
    }

    @Override
    public ByteBuffer getData() {
      return ByteBuffer.wrap(entries.get(at));
    }

    @Override
    public long getIndex() {
      return first + at;
    }

    @Override
    public long getTerm() {
      return 1;
    }

    @Override
    public Closure done() {
      return at < closures.size() ? closures.get(at) : null;
    }

    @Override
    public boolean commit() {
      committed = getIndex();
      return true;
    }

    @Override
    public void setErrorAndRollback(long count, Status status) {
      rolledBack = count;
    }

    @Override
    public void setAutoCommitPerLog(boolean status) {}

    @Override
    public void commitAndSnapshotSync(Closure done) {
      throw new UnsupportedOperationException();
    }
  }

  private static List<byte[]> commands(int count) {
    List<byte[]> commands = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      commands.add(CommandCodec.encode(new Command.Compact(i)));
    }
    return commands;
  }

  private final class Listener implements RaftPort.EntryListener {
    final List<String> received = new ArrayList<>();

    @Override
    public void onApplied(List<Outcome> outcomes) {
      outcomes.forEach(
          outcome -> received.add("applied " + ((Outcome.Done) outcome).result().revision()));
    }

    @Override
    public void onNotProposed(StoreException failure) {
      received.add("not proposed");
    }

    @Override
    public void onUnknown(String reason) {
      received.add("unknown");
    }

    Closure closure(byte[] entry) {
      return port.new ProposalClosure(ByteBuffer.wrap(entry), this);
    }
  }

  @Test
  void onApply_entries_areOneBatchAndProposersReceiveTheirOutcomes() {
    Listener first = new Listener();
    Listener second = new Listener();
    List<byte[]> entries = commands(3);
    List<Closure> closures = List.of(first.closure(entries.get(0)), second.closure(entries.get(1)));
    adapter.onApply(new FakeIterator(5, entries, closures));

    assertThat(machine.batches).hasSize(1);
    assertThat(machine.batches.get(0)).extracting(LogEntry::index).containsExactly(5L, 6L, 7L);
    assertThat(machine.batches.get(0))
        .extracting(LogEntry::command)
        .containsExactly(new Command.Compact(0), new Command.Compact(1), new Command.Compact(2));
    assertThat(machine.batches.get(0))
        .extracting(LogEntry::awaited)
        .containsExactly(true, true, false);
    assertThat(first.received).containsExactly("applied 5");
    assertThat(second.received).containsExactly("applied 6");
  }

  /** Otherwise the caller would see success for a write that is in no log. */
  @Test
  void onApply_nodeHasLostAProposal_deliversNoMismatchedOutcome() {
    Listener lost = new Listener();
    Listener next = new Listener();
    List<byte[]> entries = commands(3);
    List<Closure> closures = List.of(lost.closure(entries.get(1)), next.closure(entries.get(2)));
    FakeIterator iterator = new FakeIterator(5, entries, closures);
    adapter.onApply(iterator);

    assertThat(failures).hasSize(1);
    assertThat(iterator.rolledBack).isEqualTo(1);
    assertThat(machine.batches).isEmpty();
    assertThat(lost.received).isEmpty();
    assertThat(next.received).isEmpty();
  }

  @Test
  void onApply_severalCommandsInOneEntry_shareItsIndexAndHaveOwnOutcomes() {
    Listener listener = new Listener();
    byte[] both = CommandCodec.join(List.of(withOrigin(1), withOrigin(2)), OptionalLong.empty());
    List<byte[]> entries = List.of(both, commands(1).get(0), both);
    adapter.onApply(new FakeIterator(5, entries, List.of(listener.closure(both))));

    assertThat(machine.batches.get(0))
        .extracting(LogEntry::index)
        .containsExactly(5L, 5L, 6L, 7L, 7L);
    assertThat(machine.batches.get(0))
        .extracting(LogEntry::awaited)
        .containsExactly(true, true, false, false, false);
    assertThat(listener.received).containsExactly("applied 1", "applied 2");
  }

  private static byte[] withOrigin(long sequence) {
    return CommandCodec.encode(
        new CommandCodec.Proposed(new Command.Compact(sequence), new RequestId(1, sequence, 0)));
  }

  @Test
  void onApply_afterARestart_skipsAppliedEntries() {
    machine.applied = 6;
    adapter.onApply(new FakeIterator(5, commands(4), List.of()));

    assertThat(machine.batches.get(0)).extracting(LogEntry::index).containsExactly(7L, 8L);
  }

  @Test
  void onApply_skippedEntryHasAnotherTermThanTheData_stops() {
    machine.applied = 6;
    machine.term = 2;
    adapter.onApply(new FakeIterator(5, commands(4), List.of()));

    assertThat(machine.batches).isEmpty();
    assertThat(failures).singleElement().matches(Divergence::isCauseOf);
    assertThat(failures.get(0)).hasMessageContainingAll("term 1 at index 6", "with term 2");
  }

  @Test
  void onApply_allIsApplied_appliesNothing() {
    machine.applied = 100;
    adapter.onApply(new FakeIterator(5, commands(4), List.of()));

    assertThat(machine.batches).isEmpty();
  }

  @Test
  void onApply_manyEntries_areCommittedInSeveralBatches() {
    FakeIterator iterator = new FakeIterator(1, commands(2_500), List.of());
    adapter.onApply(iterator);

    assertThat(machine.batches).hasSize(3);
    assertThat(machine.batches).extracting(List::size).containsExactly(1_024, 1_024, 452);
    assertThat(iterator.committed).isEqualTo(2_048);
  }

  @Test
  void onApply_machineHasABug_isNotCorruption() {
    machine.breaksAt =
        entry -> {
          throw new IllegalStateException("on purpose");
        };
    adapter.onApply(new FakeIterator(5, commands(1), List.of()));

    assertThat(failures).singleElement().isInstanceOf(InternalErrorException.class);
  }

  @Test
  void onApply_machineFails_stopsWithTheBatchUnapplied() {
    machine.breaksAt = entry -> entry.index() == 7;
    FakeIterator iterator = new FakeIterator(5, commands(4), List.of());
    leadership.lead(1);
    adapter.onApply(iterator);

    assertThat(failures).singleElement().isInstanceOf(CorruptionException.class);
    assertThat(iterator.rolledBack).isEqualTo(4);
    assertThat(leadership.view().isLeading()).isFalse();
  }

  @Test
  void onApply_machineFailsInALaterBatch_keepsTheEarlierOnes() {
    machine.breaksAt = entry -> entry.index() == 1_500;
    FakeIterator iterator = new FakeIterator(1, commands(2_500), List.of());
    adapter.onApply(iterator);

    assertThat(machine.applied).isEqualTo(1_024);
    assertThat(iterator.rolledBack).isEqualTo(1_024);
  }

  @Test
  void onError_ofTheLog_isAStorageFailure() {
    adapter.onError(new RaftException(ErrorType.ERROR_TYPE_LOG));
    adapter.onError(new RaftException(ErrorType.ERROR_TYPE_STATE_MACHINE));

    assertThat(failures.get(0)).isInstanceOf(StorageException.class);
    assertThat(failures.get(1)).isInstanceOf(InternalErrorException.class);
  }

  @Test
  void onError_outOfMemory_isReported() {
    RaftException error =
        new RaftException(ErrorType.ERROR_TYPE_LOG, RaftError.EIO, "Fail to append log entries");
    error.initCause(new OutOfMemoryError("Java heap space"));
    adapter.onError(error);

    assertThat(failures.get(0))
        .isInstanceOf(MemoryExhaustedException.class)
        .hasMessageStartingWith(
            "the Raft node has stopped: Fail to append log entries: not enough memory");
  }

  @Test
  void onApply_unreadableEntry_stops() {
    List<byte[]> entries = new ArrayList<>(commands(2));
    entries.add(new byte[] {1, 2, 3});
    FakeIterator iterator = new FakeIterator(5, entries, List.of());
    adapter.onApply(iterator);

    assertThat(failures).singleElement().isInstanceOf(InternalErrorException.class);
    assertThat(iterator.rolledBack).isEqualTo(3);
    assertThat(machine.batches).isEmpty();
  }
}
