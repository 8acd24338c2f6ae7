package io.replistore.core.internal.engine.standalone;

import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.request.Proposal;
import io.replistore.core.internal.engine.request.Proposer;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.frontend.InFlightLimit;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.apply.StateMachine;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.RequestId;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Applies the commands of a store without replication one after the other, in the order of the
 * calls.
 */
final class LocalLog implements Proposer {
  private static final Log log = Slf4jLog.of(LocalLog.class);

  /** There are no elections, so there is one term. */
  static final long TERM = 1;

  private final LocalState state;
  private final LongFunction<OptionalLong> timeOfTerm;
  private final CallerRunsDispatcher inline;
  private final InFlightLimit pending;

  LocalLog(LocalState state, LongFunction<OptionalLong> timeOfTerm, CallerRunsDispatcher inline) {
    this.state = state;
    this.timeOfTerm = timeOfTerm;
    this.inline = inline;
    this.pending = new InFlightLimit("pendingRequestsMax", state.limits().pendingRequestsMax());
  }

  @Override
  public CompletableFuture<Outcome> propose(Proposal proposal) {
    return pending.admit(() -> {
      CompletableFuture<Outcome> outcome = proposeQuietly(proposal.command(), proposal.id());
      state.threads().dispatcher().settle();
      return outcome;
    });
  }

  /** Applies a command. The caller must settle the dispatcher afterwards. */
  CompletableFuture<Outcome> proposeQuietly(Command command, @Nullable RequestId id) {
    try {
      return CompletableFuture.completedFuture(inline.locked(() -> apply(command, id)));
    } catch (StoreException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private Outcome apply(Command command, @Nullable RequestId id) {
    state.serving().check();
    StateMachine machine = state.machine();
    LogEntry entry =
        new LogEntry(machine.appliedIndex() + 1, TERM, command, id, true, timeOfTerm.apply(TERM));
    try {
      return machine.apply(List.of(entry)).getFirst();
    } catch (RuntimeException | Error e) {
      // Catch errors too: the state may be partly changed, so nothing more may be applied to it.
      log.error("failed to apply a command; stopping the store", e);
      StoreException cause = StoreException.unexpected("a command cannot be applied", e);
      state.fail(cause);
      throw cause;
    }
  }

  int pendingCount() {
    return pending.count();
  }

  /** Waits for the current command to be applied, and rejects all later ones. */
  void stop() {
    boolean _ =
        inline.locked(() -> {
          state.host().onClosed();
          return true;
        });
  }
}
