package io.replistore.core.apply;

import io.replistore.api.Header;
import io.replistore.api.Result;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.WriteCondition;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.ConditionFailedException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.MembershipChangeInProgressException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.QuorumAtRiskException;
import io.replistore.api.error.RequestException;
import io.replistore.api.kv.CompactResult;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseRevoked;
import io.replistore.core.command.Command;
import io.replistore.core.command.Outcome;
import io.replistore.core.mvcc.MvccWriter;
import io.replistore.core.mvcc.read.CompareEvaluator;
import java.time.Duration;

/** Applies one entry of the log. */
final class CommandApplier {
  private final MemberId self;
  private final MvccWriter writer;
  private final LeaseApplier leases;
  private final MemberApplier members;
  private final LogEntry entry;
  private final RequestApplier requests;
  private final QuotaGuard space;

  CommandApplier(
      MemberId self,
      MvccWriter writer,
      LeaseApplier leases,
      MemberApplier members,
      LogEntry entry) {
    this.self = self;
    this.writer = writer;
    this.leases = leases;
    this.members = members;
    this.entry = entry;
    this.requests =
        new RequestApplier(
            writer, leases.ofPuts(writer, entry.index()), this::header, entry.awaited());
    this.space = new QuotaGuard(writer);
    writer.whenDetached(leases::onDetached);
  }

  Outcome apply() {
    try {
      Result result = apply(entry.command());
      leases.endOrphans(writer);
      space.clearAlarmIfSpace();
      return new Outcome.Done(entry.awaited() ? result : acknowledged());
    } catch (RequestException
        | NoSpaceException
        | MembershipChangeInProgressException
        | QuorumAtRiskException e) {
      // All checks precede the first change, so there is nothing to roll back.
      return new Outcome.Rejected(e);
    }
  }

  private Outcome.Acknowledged acknowledged() {
    return new Outcome.Acknowledged(header());
  }

  private Header header() {
    return header(writer.revision());
  }

  private Header header(long revision) {
    return new Header(self, Revision.of(revision), new Term(entry.term()));
  }

  private Result apply(Command command) {
    if (command instanceof Command.Conditional conditional) {
      check(conditional.condition());
      return apply(conditional.write());
    }
    if (command instanceof Command.Put put) {
      space.admit(put, put.quotaBytes());
      return requests.put(put.op());
    }
    if (command instanceof Command.Txn txn) {
      space.admit(txn, txn.quotaBytes());
      return requests.txn(txn.request(), txn.responseBytesMax());
    }
    if (command instanceof Command.Delete delete) {
      return requests.delete(delete.op(), delete.responseBytesMax());
    }
    if (command instanceof Command.Compact compact) {
      return compact(compact.revision());
    }
    if (command instanceof Command.BeginMemberChange begin) {
      members.begin(begin.number(), begin.change());
      return acknowledged();
    }
    if (command instanceof Command.SettleMemberChange settle) {
      members.settle(settle.number(), settle.done());
      return acknowledged();
    }
    return applyLease(command);
  }

  private void check(WriteCondition condition) {
    if (!CompareEvaluator.allHold(writer, condition.compares())
        || condition.leases().stream().anyMatch(id -> leases.hasKeyIn(id, condition.excluded()))) {
      throw new ConditionFailedException();
    }
  }

  private Result applyLease(Command command) {
    if (command instanceof Command.LeaseGrant grant) {
      space.admit(grant, grant.quotaBytes());
      leases.grant(writer, entry.index(), grant.id(), grant.ttlMillis());
      return new Lease(header(), grant.id(), Duration.ofMillis(grant.ttlMillis()));
    }
    if (command instanceof Command.LeaseRevoke revoke) {
      leases.revoke(writer, revoke.id(), revoke.within());
      return new LeaseRevoked(header(), revoke.id());
    }
    if (command instanceof Command.LeaseExpire expire) {
      leases.expire(writer, expire.leases());
      return acknowledged();
    }
    if (command instanceof Command.LeaseCheckpoint checkpoint) {
      leases.checkpoint(writer, checkpoint.entries());
      return acknowledged();
    }
    throw new IllegalStateException("unknown command");
  }

  private CompactResult compact(long revision) {
    if (revision <= writer.compactRevision()) {
      throw new CompactedException(Revision.of(revision), Revision.of(writer.compactRevision()));
    }
    if (revision > writer.revision()) {
      throw new FutureRevisionException(Revision.of(revision), Revision.of(writer.revision()));
    }
    writer.compact(revision);
    return new CompactResult(header());
  }
}
