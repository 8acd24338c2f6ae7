package io.replistore.core.internal.store.apply;

import io.replistore.api.Header;
import io.replistore.api.Result;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.ConditionFailedException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.MembershipChangeInProgressException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.QuorumAtRiskException;
import io.replistore.api.error.RequestException;
import io.replistore.api.internal.WriteCondition;
import io.replistore.api.kv.CompactResult;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseRevoked;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.mvcc.LeaseTable;
import io.replistore.core.internal.store.mvcc.MvccWriter;
import io.replistore.core.internal.store.mvcc.read.CompareEvaluator;
import java.time.Duration;

/** Applies one entry of the log. */
final class CommandApplier {
  private final MemberId responder;
  private final MvccWriter writer;
  private final LeaseApplier leases;
  private final KeyLeases keyLeases;
  private final MemberApplier members;
  private final LogEntry entry;
  private final FormerRules former;
  private final RequestApplier requests;
  private final QuotaGuard space;

  CommandApplier(
      MemberId self,
      MvccWriter writer,
      LeaseTable table,
      LeaseReports reports,
      MemberApplier members,
      LogEntry entry) {
    this.responder = entry.responderOr(self);
    this.writer = writer;
    this.former =
        new FormerRules(members.version(), entry.timeNanos().isPresent(), table.hasClock());
    this.leases = new LeaseApplier(writer, table, reports, entry, former);
    this.keyLeases = new KeyLeases(writer, table, leases, former);
    this.members = members;
    this.entry = entry;
    this.requests = new RequestApplier(writer, keyLeases, this::header, entry.awaited());
    this.space = new QuotaGuard(writer);
    writer.whenDetached(keyLeases::onDetached);
  }

  Outcome apply() {
    try {
      Result result = apply(entry.command());
      keyLeases.endOrphans();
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
    return new Header(responder, Revision.of(revision), new Term(entry.term()));
  }

  private Result apply(Command command) {
    return switch (command) {
      case Command.Conditional(var condition, var write) -> {
        check(condition);
        yield apply(write);
      }
      case Command.Put put -> put(put);
      case Command.Delete delete -> delete(delete);
      case Command.Txn txn -> txn(txn);
      case Command.Compact(long revision) -> compact(revision);
      case Command.LeaseGrant grant -> grant(grant);
      case Command.LeaseRevoke revoke -> revoke(revoke);
      case Command.LeaderCommand upkeep -> {
        applyUpkeep(upkeep);
        yield acknowledged();
      }
    };
  }

  private void applyUpkeep(Command.LeaderCommand command) {
    switch (command) {
      case Command.LeaseExpire expire -> leases.expire(expire.leases());
      case Command.LeaseCheckpoint checkpoint -> leases.checkpoint(checkpoint.entries());
      case Command.LeaseRenew renew -> leases.renew(renew);
      case Command.LeaseTick tick -> leases.tick(tick);
      case Command.BeginMemberChange(long number, var change) ->
          members.begin(number, change, former);
      case Command.SettleMemberChange(long number, boolean done) -> members.settle(number, done);
    }
  }

  private void check(WriteCondition condition) {
    if (!CompareEvaluator.allHold(writer, condition.compares())
        || condition.leases().stream().anyMatch(id -> leases.hasKeyIn(id, condition.excluded()))) {
      throw new ConditionFailedException();
    }
  }

  private Result put(Command.Put put) {
    space.admit(put, put.quotaBytes());
    return requests.put(put.op());
  }

  private Result delete(Command.Delete delete) {
    return requests.delete(delete.op(), delete.responseBytesMax());
  }

  private Result txn(Command.Txn txn) {
    space.admit(txn, txn.quotaBytes());
    return requests.txn(txn.request(), txn.responseBytesMax(), former);
  }

  private Result grant(Command.LeaseGrant grant) {
    space.admit(grant, grant.quotaBytes());
    leases.grant(grant);
    return new Lease(header(), grant.id(), Duration.ofMillis(grant.ttlMillis()));
  }

  private Result revoke(Command.LeaseRevoke revoke) {
    leases.revoke(revoke.id(), revoke.within());
    return new LeaseRevoked(header(), revoke.id());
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
