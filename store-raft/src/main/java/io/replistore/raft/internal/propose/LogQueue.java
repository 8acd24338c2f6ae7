package io.replistore.raft.internal.propose;

import io.replistore.api.error.StoreException;
import io.replistore.core.command.Outcome;
import io.replistore.core.threads.ListenerCall;
import io.replistore.raft.internal.context.RaftPort;
import io.replistore.raft.internal.context.Timing;
import io.replistore.raft.internal.wire.CommandCodec;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Commands on their way into the log of this member; those that go together are one entry. */
final class LogQueue {
  private final RaftPort port;
  private final Batcher<Waiting> batcher;

  /** Is told what has become of a command, by one call. */
  interface Listener {
    /**
     * Whether it tells a caller of this member, who may come back at once with the next command.
     */
    boolean isForCaller();

    /** This member has applied the command. */
    void onApplied(Outcome outcome);

    /**
     * The command is certainly not in the log.
     *
     * @param failure the failure to report; null if the proposal should be repeated, because the
     *     leader is changing
     */
    void onNotProposed(@Nullable StoreException failure);

    /** The command may be in a log, and it is not known whether it will be applied. */
    void onUnknown(String reason);
  }

  private static final class Waiting implements Batcher.Item<Waiting> {
    final byte[] command;
    final long term;
    final Listener listener;

    Waiting(byte[] command, long term, Listener listener) {
      this.command = command;
      this.term = term;
      this.listener = listener;
    }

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
  LogQueue(RaftPort port, Timing timing, Executor executor) {
    this.port = port;
    // Each entry costs all members a sync and two messages. Only if it spends most of its time on
    // the network, there is time left for others.
    this.batcher =
        new Batcher<>(
            () -> Batcher.Room.on(timing.distance()),
            executor,
            this::propose,
            timing.ticker()::nanos);
  }

  /** Hands a command that has an origin to the log, perhaps a little later and with others. */
  void add(byte[] command, long term, Listener listener) {
    batcher.add(new Waiting(command, term, listener));
  }

  /** The commands that {@code adds} adds become as few entries as possible. */
  void addTogether(Runnable adds) {
    batcher.addTogether(adds);
  }

  /** Hands a command to the log now, as an entry of its own. */
  void addAlone(byte[] command, long term, Listener listener) {
    propose(List.of(new Waiting(command, term, listener)), () -> {});
  }

  private void propose(List<Waiting> batch, Batcher.Trip trip) {
    byte[] entry = CommandCodec.join(batch.stream().map(one -> one.command).toList());
    int callers = (int) batch.stream().filter(one -> one.listener.isForCaller()).count();
    port.propose(entry, batch.get(0).term, new Entry(batch, callers, trip));
  }

  /**
   * An entry on its way. Whoever tells what has become of it may have others to tell of, so it
   * throws nothing.
   *
   * @param callers how many of the commands are those of callers
   */
  private record Entry(List<Waiting> commands, int callers, Batcher.Trip trip)
      implements RaftPort.EntryListener {
    @Override
    public void onApplied(List<Outcome> outcomes) {
      Iterator<Outcome> next = outcomes.iterator();
      trip.expect(callers);
      tell(listener -> listener.onApplied(next.next()));
    }

    /**
     * Only to a caller of this member. The answer to another one has to be encoded, however long it
     * is, and what follows a command of the member itself may wait for the node.
     */
    @Override
    public boolean onAppliedAtOnce(List<Outcome> outcomes) {
      boolean isAlone = callers == 1 && trip.endIfAlone();
      if (isAlone) {
        tellListeners(listener -> listener.onApplied(outcomes.get(0)));
      }
      return isAlone;
    }

    @Override
    public void onNotProposed(@Nullable StoreException failure) {
      tell(listener -> listener.onNotProposed(failure));
    }

    @Override
    public void onUnknown(String reason) {
      tell(listener -> listener.onUnknown(reason));
    }

    private void tell(Consumer<Listener> result) {
      tellListeners(result);
      ListenerCall.run("the next entry of the log", trip::end);
    }

    private void tellListeners(Consumer<Listener> result) {
      for (Waiting one : commands) {
        ListenerCall.run("the listener of a change", () -> result.accept(one.listener));
      }
    }
  }
}
