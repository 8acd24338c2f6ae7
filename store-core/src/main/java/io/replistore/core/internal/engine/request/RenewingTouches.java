package io.replistore.core.internal.engine.request;

import io.replistore.api.Bytes;
import io.replistore.api.Result;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.frontend.Touches;
import io.replistore.core.internal.frontend.Touches.OwnLease;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.mvcc.StoredLeases;
import io.replistore.core.internal.store.mvcc.read.ResponseSize;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Resolves {@link Touches} from this member's data. */
record RenewingTouches(LocalState state, Proposer proposer, ReadBarrier barrier)
    implements Proposer {
  @Override
  public CompletableFuture<Outcome> propose(Proposal proposal) {
    if (proposal.command() instanceof Command.Put(var put, long quota) && Touches.renews(put)) {
      Command txn =
          new Command.Txn(TxnRequest.when().then(put), state.responses().changeBytesMax(), quota);
      return propose(proposal.withCommand(txn))
          .thenApply(outcome -> map(outcome, result -> result.results().getFirst()));
    }
    if (!(proposal.command() instanceof Command.Txn(var request, long bytesMax, long quota))) {
      return proposer.propose(proposal);
    }
    List<Bytes> keys = Touches.keys(request);
    if (keys.isEmpty()) {
      return proposer.propose(proposal);
    }
    Deadline deadline = Deadline.after(proposal.timeout(), state.ticker());
    CompletableFuture<Void> current = barrier.await(proposal.timeout());
    // The thread that ends a wait must not read from the disk.
    Executor reader = current.isDone() ? Runnable::run : state.threads().dispatcher();
    return current
        .thenApplyAsync(_ -> state.store().read(view -> ownLeases(view, keys)), reader)
        .thenApply(leases -> new Command.Txn(Touches.resolve(request, leases), bytesMax, quota))
        .thenCompose(txn -> proposer.propose(new Proposal(txn, proposal.id(), deadline.left())))
        .thenApply(outcome -> map(outcome, result -> Touches.result(request, result)));
  }

  private static Map<Bytes, OwnLease> ownLeases(ReadView view, List<Bytes> keys) {
    Map<Bytes, OwnLease> own = new HashMap<>();
    for (Bytes key : keys) {
      IndexEntry entry = view.latest(key);
      if (entry != null && entry.lease() != 0) {
        LeaseId id = LeaseId.of(entry.lease());
        LeaseCodec.Entry lease = StoredLeases.find(view, id);
        if (lease != null && (lease.isOfKey() || isOwnById(view, id, entry))) {
          own.put(key, new OwnLease(id, Duration.ofMillis(lease.ttlMillis())));
        }
      }
    }
    return own;
  }

  private static boolean isOwnById(ReadView view, LeaseId id, IndexEntry entry) {
    return Touches.isSubstitute(id)
        || (Touches.isGrantedBetween(id, entry.create(), entry.mod())
            && StoredLeases.keys(view, id, ResponseSize.unlimited()).size() == 1);
  }

  private static Outcome map(Outcome outcome, Function<TxnResult, Result> change) {
    return outcome instanceof Outcome.Done(TxnResult result)
        ? new Outcome.Done(change.apply(result))
        : outcome;
  }
}
