package io.replistore.core.internal.store.command;

import io.replistore.api.KeyRange;
import io.replistore.api.internal.WriteCondition;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.members.MemberChange;
import java.util.List;

/**
 * A write as it is stored in the log. A command has been validated as far as possible without the
 * state, and carries every input that is not a function of the state: the proposer chooses IDs,
 * times and the state-dependent limits, so members with different configurations compute the same
 * result. Constructors reject any value that could not be decoded from the log, because such an
 * entry would stop every member at every start.
 */
public sealed interface Command {
  /** A command that any member may propose and retry. */
  sealed interface ClientWrite extends Command {}

  /** A command that only the leader proposes, and only once. */
  sealed interface LeaderCommand extends Command {}

  /**
   * A command without effect. The log has no code for such a command. An empty transaction is a
   * {@link ClientWrite}, so the no-op may be retried.
   */
  static Command noOp() {
    return new Txn(TxnRequest.when(), Integer.MAX_VALUE, 0);
  }

  /** The quota that this command enforces; 0 for none. */
  default long quotaBytes() {
    return 0;
  }

  /** This command without its condition, if it has one. */
  default Command unconditional() {
    return this;
  }

  /**
   * Applies a client's write only if a condition holds.
   *
   * @param condition checked first
   * @param write a put, delete, transaction, compaction, lease grant or revocation
   */
  record Conditional(WriteCondition condition, Command write) implements ClientWrite {
    public Conditional {
      require(
          write instanceof ClientWrite && !(write instanceof Conditional),
          "only a client's write can be conditional");
    }

    @Override
    public Command unconditional() {
      return write;
    }
  }

  /**
   * Puts a key.
   *
   * @param op the operation
   * @param quotaBytes the quota to enforce; 0 for none
   */
  record Put(Op.Put op, long quotaBytes) implements ClientWrite {
    public Put {
      requireQuota(quotaBytes);
    }
  }

  /**
   * Deletes a range.
   *
   * @param op the operation
   * @param responseBytesMax the size limit of the deleted entries, if they are requested; positive
   */
  record Delete(Op.Delete op, long responseBytesMax) implements ClientWrite {
    public Delete {
      require(responseBytesMax > 0, "responseBytesMax must be positive");
    }
  }

  /**
   * Executes a transaction with a write in at least one branch, or the {@link #noOp}.
   *
   * @param request the transaction
   * @param responseBytesMax the response size limit; positive
   * @param quotaBytes the quota to enforce; 0 for none
   */
  record Txn(TxnRequest request, long responseBytesMax, long quotaBytes) implements ClientWrite {
    public Txn {
      requireQuota(quotaBytes);
      require(responseBytesMax > 0, "responseBytesMax must be positive");
    }
  }

  /**
   * Discards the history below a revision.
   *
   * @param revision not negative
   */
  record Compact(long revision) implements ClientWrite {
    public Compact {
      require(revision >= 0, "the compact revision must not be negative");
    }
  }

  /**
   * Grants a lease.
   *
   * @param id not {@link LeaseId#NONE}
   * @param ttlMillis positive
   * @param quotaBytes the quota to enforce; 0 for none
   * @param isOfSession whether the lease will be renewed, so that the leader tracks the lease from
   *     the start. Since format 5
   */
  record LeaseGrant(LeaseId id, long ttlMillis, long quotaBytes, boolean isOfSession)
      implements ClientWrite {
    public LeaseGrant {
      requireQuota(quotaBytes);
      require(!id.isNone(), "the lease ID must not be NONE");
      require(ttlMillis > 0, "the TTL must be positive");
    }

    public LeaseGrant(LeaseId id, long ttlMillis, long quotaBytes) {
      this(id, ttlMillis, quotaBytes, false);
    }
  }

  /**
   * Revokes a lease.
   *
   * @param id not {@link LeaseId#NONE}
   * @param within the range that must contain all keys attached to the lease when the command is
   *     applied
   */
  record LeaseRevoke(LeaseId id, KeyRange within) implements ClientWrite {
    public LeaseRevoke {
      require(!id.isNone(), "the lease ID must not be NONE");
    }

    /** Revokes the lease regardless of where its keys are. */
    public LeaseRevoke(LeaseId id) {
      this(id, KeyRange.all());
    }
  }

  /**
   * Identifies one grant of a lease. An ID can be granted again after its lease has ended, and a
   * command for the earlier lease must not affect the later lease.
   *
   * @param id not {@link LeaseId#NONE}
   * @param grantedIndex the index of the log entry that granted the lease. If that entry granted
   *     the ID several times, this record denotes the last grant: the earlier leases ended within
   *     the entry and were never reported to a listener
   */
  record GrantedLease(LeaseId id, long grantedIndex) {
    public GrantedLease {
      require(!id.isNone(), "the lease ID must not be NONE");
      require(grantedIndex >= 0, "grantedIndex must not be negative");
    }
  }

  /**
   * Expires leases whose TTL has elapsed. Leases that no longer exist are skipped.
   *
   * @param leases each lease gets its own revision if it has keys
   */
  record LeaseExpire(List<GrantedLease> leases) implements LeaderCommand {
    public LeaseExpire {
      leases = List.copyOf(leases);
    }
  }

  /**
   * Records the remaining TTL of leases, so that a new leader does not reset them to their full
   * TTL. Since format 5, a checkpoint schedules the leases on the replicated clock, and a
   * checkpoint with the full TTL returns them to the leader. Leases that no longer exist are
   * skipped.
   *
   * @param entries the leases and their remaining TTLs
   */
  record LeaseCheckpoint(List<Remaining> entries) implements LeaderCommand {
    public LeaseCheckpoint {
      entries = List.copyOf(entries);
    }
  }

  /**
   * The remaining TTL of a lease.
   *
   * @param lease the lease
   * @param remainingMillis zero means the full TTL
   */
  record Remaining(GrantedLease lease, long remainingMillis) {
    public Remaining {
      require(remainingMillis >= 0, "the remaining TTL must not be negative");
    }
  }

  /**
   * Renews leases that are scheduled on the replicated clock, and expires the listed leases that
   * are due. Other leases are skipped. Since format 5.
   *
   * @param ids the leases
   * @param dueNanos the latest deadline that is due
   * @param mayTrack whether the leader has the memory to track the leases, which spares further
   *     writes
   */
  record LeaseRenew(List<LeaseId> ids, long dueNanos, boolean mayTrack) implements LeaderCommand {
    public LeaseRenew {
      ids = List.copyOf(ids);
      require(!ids.contains(LeaseId.NONE), "the lease ID must not be NONE");
    }
  }

  /**
   * Advances the replicated clock to the time of its log entry, and expires leases that are due.
   * Since format 5.
   *
   * @param dueNanos the latest deadline that is due
   * @param leasesMax how many leases the tick expires at most; positive
   * @param lookaheadMillis how far to search for the next deadline; positive
   */
  record LeaseTick(long dueNanos, int leasesMax, long lookaheadMillis) implements LeaderCommand {
    public LeaseTick {
      require(leasesMax > 0 && lookaheadMillis > 0, "the bounds of a tick must be positive");
    }
  }

  /**
   * Begins a membership change. A change that needs no further step is completed at once.
   *
   * @param number the random number of the change
   * @param change what to change
   */
  record BeginMemberChange(long number, MemberChange change) implements LeaderCommand {}

  /**
   * Settles the pending membership change. Ignored if a different change is pending.
   *
   * @param number the number of the change
   * @param done true if the change was completed, false if the change is rolled back
   */
  record SettleMemberChange(long number, boolean done) implements LeaderCommand {}

  private static void requireQuota(long quotaBytes) {
    require(quotaBytes >= 0, "the quota must not be negative");
  }

  private static void require(boolean holds, String what) {
    if (!holds) {
      throw new IllegalArgumentException(what);
    }
  }
}
