package io.replistore.core.apply;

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
import io.replistore.core.codec.RememberedOutcome;
import io.replistore.core.codec.RememberedOutcome.Kind;
import io.replistore.core.command.Command;
import io.replistore.core.command.Outcome;
import io.replistore.core.mvcc.DryRun;
import io.replistore.core.mvcc.MvccStore;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds the response for a duplicate command. Responses are not stored, because the command is
 * available and so is the history, unless it was compacted. If the response contains keys, the
 * command is replayed on the state that preceded it and its changes are discarded. Apply thread
 * only; all earlier changes must be committed.
 */
record ResponseReplayer(MemberId self, MvccStore store) {

  /** The outcome of {@code copy}, whose original had the outcome {@code then}. */
  Outcome replay(LogEntry copy, RememberedOutcome then) {
    Command command = copy.command().unconditional();
    Header header = header(then.revision(), then);
    if (then.kind() == Kind.KEY_NOT_FOUND && copy.awaited()) {
      return dryRun(command, then, new Outcome.Rejected(RejectionCodec.reason(then)));
    }
    if (!then.kind().isDone()) {
      return new Outcome.Rejected(RejectionCodec.reason(then));
    }
    if (!copy.awaited()) {
      return new Outcome.Done(new Outcome.Acknowledged(header));
    }
    Result known = knownResult(command, header);
    return known != null
        ? new Outcome.Done(known)
        : dryRun(command, then, new Outcome.ResponseLost(header));
  }

  private Header header(long revision, RememberedOutcome then) {
    return new Header(self, Revision.of(revision), new Term(then.term()));
  }

  /** The result of a command whose response contains no keys; null for other commands. */
  private static @Nullable Result knownResult(Command command, Header header) {
    return switch (command.kind()) {
      case PUT ->
          ((Command.Put) command).op().options().previous() ? null : new PutResult(header, null);
      case COMPACT -> new CompactResult(header);
      case LEASE_GRANT -> {
        Command.LeaseGrant grant = (Command.LeaseGrant) command;
        yield new Lease(header, grant.id(), Duration.ofMillis(grant.ttlMillis()));
      }
      case LEASE_REVOKE -> new LeaseRevoked(header, ((Command.LeaseRevoke) command).id());
      case CONDITIONAL,
          DELETE,
          TXN,
          LEASE_EXPIRE,
          LEASE_CHECKPOINT,
          LEASE_RENEW,
          LEASE_TICK,
          BEGIN_MEMBER_CHANGE,
          SETTLE_MEMBER_CHANGE ->
          null;
    };
  }

  /** Replays {@code command} on the preceding state; {@code otherwise} if that is compacted. */
  private Outcome dryRun(Command command, RememberedOutcome then, Outcome otherwise) {
    long before = then.kind() == Kind.CHANGED ? then.revision() - 1 : then.revision();
    try (DryRun past = store.dryRun(before)) {

      RequestApplier requests =
          new RequestApplier(
              past, ttlMillis -> past.leaseOfNextPut(), revision -> header(revision, then), true);
      return new Outcome.Done(execute(command, requests));
    } catch (KeyNotFoundException e) {
      return new Outcome.Rejected(e);
    } catch (RequestException e) {
      return otherwise;
    }
  }

  private static Result execute(Command command, RequestApplier requests) {
    return switch (command.kind()) {
      case PUT -> requests.put(((Command.Put) command).op());
      case DELETE -> {
        Command.Delete delete = (Command.Delete) command;
        yield requests.delete(delete.op(), delete.responseBytesMax());
      }
      case TXN -> {
        Command.Txn txn = (Command.Txn) command;
        yield requests.txn(txn.request(), txn.responseBytesMax(), true);
      }
      case CONDITIONAL,
          COMPACT,
          LEASE_GRANT,
          LEASE_REVOKE,
          LEASE_EXPIRE,
          LEASE_CHECKPOINT,
          LEASE_RENEW,
          LEASE_TICK,
          BEGIN_MEMBER_CHANGE,
          SETTLE_MEMBER_CHANGE ->
          throw new IllegalStateException("unexpected duplicate of " + command);
    };
  }
}
