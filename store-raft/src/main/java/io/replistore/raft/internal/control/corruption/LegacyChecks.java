package io.replistore.raft.internal.control.corruption;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.wire.CheckCodec.Legacy;
import io.replistore.raft.internal.common.wire.CheckCodec.Message;
import io.replistore.raft.internal.common.wire.CheckCodec.Result;
import io.replistore.raft.internal.common.wire.CheckCodec.Round;
import java.util.Set;

/** Checks that are shared with members of release 0.3.0, which count every voter as a witness. */
final class LegacyChecks {
  private LegacyChecks() {}

  /** {@code message} for such a member. It finds no majority in a result without voters. */
  static Legacy outgoing(Message message) {
    return new Legacy(
        message instanceof Result result && !Verdict.of(result).isConclusive()
            ? new Result(result.round(), Set.of(), result.hashes(), Set.of())
            : message);
  }

  /** Whether such a leader could use the hash of {@code self} to outvote another member. */
  static boolean mayOutvoteOthers(Round round, MemberId self) {
    return round.suspects().stream().anyMatch(id -> !id.equals(self));
  }

  /**
   * The result of such a leader, as {@code self} evaluates it. The majority may consist of copies,
   * so it neither outvotes this member nor verifies a copy. A witness that belongs to it accepts
   * it, because an alarm would block the repair of a member that has already stopped.
   */
  static Result incoming(Result result, MemberId self, boolean isWitness) {
    Result trusted = result.withWitnesses(result.hashes().keySet());
    return isWitness && !Verdict.of(trusted).members().contains(self)
        ? trusted
        : Verdict.acceptIfUnanimous(result, result.voters());
  }
}
