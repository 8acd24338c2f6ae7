package io.replistore.core.internal.store.apply;

import io.replistore.api.Header;
import io.replistore.api.Result;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.RequestException;
import io.replistore.api.kv.CompactResult;
import io.replistore.api.kv.PutResult;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseRevoked;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.codec.RememberedOutcome;
import io.replistore.core.internal.store.codec.RememberedOutcome.Kind;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.mvcc.DryRun;
import io.replistore.core.internal.store.mvcc.MvccStore;
import java.time.Duration;
import java.util.function.Function;

/**
 * Rebuilds the response for a duplicate command. Responses are not stored, because a response
 * follows from the command and the history, unless the history was compacted. If the response
 * contains keys, the command is replayed on the state before the original, and the replay's changes
 * are discarded. Apply thread only; all earlier changes must be committed.
 */
record ResponseReplayer(MemberId self, MvccStore store) {
  /** The replayer whose headers name the responder of {@code copy}. */
  ResponseReplayer responding(LogEntry copy) {
    return new ResponseReplayer(copy.responderOr(self), store);
  }

  /** The outcome of {@code copy}, whose original had the outcome {@code then}. */
  Outcome replay(LogEntry copy, RememberedOutcome then) {
    // The missing key is not remembered, so only a replay can name the key.
    if (copy.awaited() && (then.kind().isDone() || then.kind() == Kind.KEY_NOT_FOUND)) {
      return respond(copy.command(), then);
    }
    return done(new Outcome.Acknowledged(header(then.revision(), then)), then);
  }

  private Outcome respond(Command command, RememberedOutcome then) {
    Header header = header(then.revision(), then);
    return switch (command) {
      case Command.Conditional conditional -> respond(conditional.write(), then);
      case Command.Put(var put, _) ->
          then.kind().isDone() && !put.options().previous()
              ? done(new PutResult(header, null), then)
              : dryRun(requests -> requests.put(put), then);
      case Command.Delete(var delete, long bytesMax) ->
          dryRun(requests -> requests.delete(delete, bytesMax), then);
      case Command.Txn(var txn, long bytesMax, _) ->
          dryRun(requests -> requests.txn(txn, bytesMax, FormerRules.NONE), then);
      case Command.Compact _ -> done(new CompactResult(header), then);
      case Command.LeaseGrant grant ->
          done(new Lease(header, grant.id(), Duration.ofMillis(grant.ttlMillis())), then);
      case Command.LeaseRevoke revoke -> done(new LeaseRevoked(header, revoke.id()), then);
      // A log of 0.5.0 can repeat an empty checkpoint, which was its no-op.
      case Command.LeaderCommand _ -> done(new Outcome.Acknowledged(header), then);
    };
  }

  /** Replays {@code request} on the preceding state, unless that state is compacted. */
  private Outcome dryRun(Function<RequestApplier, Result> request, RememberedOutcome then) {
    long before = then.kind() == Kind.CHANGED ? then.revision() - 1 : then.revision();
    try (DryRun past = store.dryRun(before)) {
      RequestApplier requests =
          new RequestApplier(
              past, ttlMillis -> past.leaseOfNextPut(), revision -> header(revision, then), true);
      return done(request.apply(requests), then);
    } catch (KeyNotFoundException e) {
      return new Outcome.Rejected(e);
    } catch (RequestException e) {
      return unlessRejected(new Outcome.ResponseLost(header(then.revision(), then)), then);
    }
  }

  private static Outcome done(Result result, RememberedOutcome then) {
    return unlessRejected(new Outcome.Done(result), then);
  }

  private static Outcome unlessRejected(Outcome outcome, RememberedOutcome then) {
    return then.kind().isDone() ? outcome : new Outcome.Rejected(RejectionCodec.reason(then));
  }

  private Header header(long revision, RememberedOutcome then) {
    return new Header(self, Revision.of(revision), new Term(then.term()));
  }
}
