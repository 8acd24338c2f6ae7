package io.replistore.raft.internal.data.propose;

import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.threads.ListenerCall;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.lease.CatchUp;
import io.replistore.core.internal.store.lease.EntryClock;
import io.replistore.core.internal.store.lease.EntryTime;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.RaftPort;
import io.replistore.raft.internal.common.wire.CommandCodec;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Proposes commands to this member's log, batching concurrent commands into one entry. */
final class LogQueue {
  private final RaftPort port;
  private final EntryClock clock;
  private final Batcher<Waiting> batcher;

  /** Notified of a command's outcome by exactly one call. */
  interface Listener extends RaftPort.FailureListener {
    /**
     * Whether this listener notifies a local caller, which may submit its next command immediately.
     */
    boolean isForCaller();

    /** Whether the command may grant, renew or checkpoint a lease. */
    boolean setsDeadlines();

    /** Whether another member has forwarded the command. */
    default boolean isForwarded() {
      return false;
    }

    /** Whether {@link #onApplied} would neither block nor take long. */
    boolean isQuick(Outcome outcome);

    /** This member has applied the command. */
    void onApplied(Outcome outcome);
  }

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Waiting(byte[] command, long term, Listener listener)
      implements Batcher.Item<Waiting> {
    @Override
    public int length() {
      return command.length;
    }

    @Override
    public boolean goesWith(Waiting first) {
      return term == first.term;
    }
  }

  /** Proposes to {@code port}, on the threads of callers and of {@code executor}. */
  LogQueue(RaftPort port, EntryClock clock, MemberClock timing, Executor executor) {
    this.port = port;
    this.clock = clock;
    // Each entry costs every member an fsync and two messages. Pipelining only pays off if an entry
    // spends most of its time on the network.
    this.batcher =
        new Batcher<>(
            () ->
                clock.needsDrain()
                    ? Batcher.PipelineDepth.SINGLE
                    : Batcher.PipelineDepth.on(timing.rtt()),
            executor,
            this::propose,
            timing.ticker()::nanos);
  }

  /** Proposes a command that has a request ID, possibly slightly later in a batch. */
  void add(byte[] command, long term, Listener listener) {
    batcher.add(new Waiting(command, term, listener));
  }

  /** The commands that {@code adds} adds become as few entries as possible. */
  void addTogether(Runnable adds) {
    batcher.addTogether(adds);
  }

  /** Proposes a command immediately, as its own entry. */
  void addAlone(byte[] command, long term, Listener listener) {
    propose(List.of(new Waiting(command, term, listener)), () -> {});
  }

  private void propose(List<Waiting> batch, Batcher.InFlightBatch inFlight) {
    long term = batch.getFirst().term;
    List<byte[]> commands = new ArrayList<>(batch.size());
    int callers = 0;
    boolean setsDeadlines = false;
    for (Waiting waiting : batch) {
      commands.add(waiting.command);
      callers += waiting.listener.isForCaller() ? 1 : 0;
      setsDeadlines |= waiting.listener.setsDeadlines();
    }
    EntryTime time = timeOfEntry(term, setsDeadlines);
    try {
      byte[] entry = CommandCodec.join(commands, time.nanos());
      port.propose(entry, term, new Entry(batch, callers, inFlight, time));
    } finally {
      time.onProposed();
    }
  }

  /**
   * Synchronized, so that an entry that gets its time after a catch-up follows the catch-up in the
   * log.
   */
  private synchronized EntryTime timeOfEntry(long term, boolean setsDeadlines) {
    clock.catchUp(term).ifPresent(catchUp -> proposeCatchUp(catchUp, term));
    return clock.timeOfEntry(term, setsDeadlines);
  }

  private void proposeCatchUp(CatchUp catchUp, long term) {
    EntryTime time = catchUp.time();
    try {
      byte[] entry =
          CommandCodec.join(List.of(CommandCodec.encode(catchUp.command())), time.nanos());
      port.propose(entry, term, new Entry(List.of(), 0, () -> {}, time));
    } finally {
      time.onProposed();
    }
  }

  /**
   * An entry in flight. Its methods never throw, because the notifying thread may have other
   * entries to report.
   *
   * @param callers how many of the commands come from local callers
   */
  private record Entry(
      List<Waiting> commands, int callers, Batcher.InFlightBatch inFlight, EntryTime time)
      implements RaftPort.EntryListener {
    @Override
    public boolean wantsEarlyCommit() {
      return commands.stream().anyMatch(one -> one.listener.isForwarded());
    }

    @Override
    public void onApplied(List<Outcome> outcomes) {
      time.onApplied();
      Iterator<Outcome> next = outcomes.iterator();
      inFlight.expect(callers);
      report(listener -> listener.onApplied(next.next()));
    }

    @Override
    public boolean onAppliedInline(List<Outcome> outcomes) {
      boolean isAlone =
          !commands.isEmpty()
              && commands.getFirst().listener.isQuick(outcomes.getFirst())
              && inFlight.endIfAlone();
      if (isAlone) {
        time.onApplied();
        notifyListeners(listener -> listener.onApplied(outcomes.getFirst()));
      }
      return isAlone;
    }

    @Override
    public void onNotProposed(@Nullable StoreException failure) {
      time.onNotProposed();
      report(listener -> listener.onNotProposed(failure));
    }

    @Override
    public void onUnknown(String reason) {
      report(listener -> listener.onUnknown(reason));
    }

    private void report(Consumer<Listener> result) {
      notifyListeners(result);
      ListenerCall.run("proposing the next log entry", inFlight::end);
    }

    private void notifyListeners(Consumer<Listener> result) {
      for (Waiting one : commands) {
        ListenerCall.run("a write listener", () -> result.accept(one.listener));
      }
    }
  }
}
