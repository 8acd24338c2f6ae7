package io.replistore.raft.internal.control.corruption;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StorageException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.duty.Duty;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.wire.CheckCodec.Result;
import java.time.Duration;
import java.util.HexFormat;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Acts on the {@link Verdict} of a finished check: marks this member's data as verified, raises the
 * alarm for a dispute, or stops this member if a majority has other data.
 */
final class ResultHandler {
  private static final Log log = Slf4jLog.of(CorruptionCheck.class);

  private static final String REMEDY =
      "start the voters that are down, if they have their data. Otherwise back up each member,"
          + " compare the backups with `replistore diff`, and recover the cluster from the correct"
          + " member. An empty member only copies the leader, and cannot decide";

  private final Members members;
  private final Duration interval;
  private final LocalState state;
  private final Standing standing;
  private final CheckSchedule schedule;
  private final Duty duty;
  private final Executor loop;

  /** The last result without a majority; null if there was none since this member was opened. */
  private volatile @Nullable Result dispute;

  ResultHandler(
      MemberContext context,
      LocalState state,
      Standing standing,
      CheckSchedule schedule,
      Duty duty,
      Executor loop) {
    this.members = context.members();
    this.interval = context.config().corruptionCheckInterval();
    this.state = state;
    this.standing = standing;
    this.schedule = schedule;
    this.duty = duty;
    this.loop = loop;
  }

  /**
   * Throws {@link StorageException} if the member's standing cannot be saved.
   *
   * @param hashedIndex see {@link LocalScans#finish}
   */
  void handle(Result result, OptionalLong hashedIndex) {
    Verdict verdict = Verdict.of(result);
    if (verdict.kind() == Verdict.Kind.DISPUTED) {
      onDispute(result);
    } else if (!verdict.isConclusive()) {
      duty.setReason(
          "too few members delivered a hash: " + result.hashes().keySet() + describeCopies(result));
    } else if (hashedIndex.isEmpty()) {
      duty.setReason("this member was left out, because it lagged or its scan failed");
    } else {
      onMajority(result, verdict, hashedIndex.getAsLong());
    }
  }

  private void onDispute(Result result) {
    Result before = dispute;
    boolean isNews =
        !standing.isDisputed()
            || before == null
            || !before.hashes().keySet().equals(result.hashes().keySet());
    dispute = result;
    if (isNews) {
      log.error(
          "members hold different data and no majority of independent voters agrees: {} store={} member={} revision={} hashes={} unverifiedCopies={}",
          REMEDY,
          members.cluster(),
          members.self(),
          result.round().revision(),
          describe(result),
          copies(result));
    }
    standing.setDisputed(true);
    dueIn(CheckSchedule.RETRY_DELAY);
  }

  private static Set<MemberId> copies(Result result) {
    Set<MemberId> copies = new TreeSet<>(result.hashes().keySet());
    copies.removeAll(result.witnesses());
    return copies;
  }

  private static String describeCopies(Result result) {
    Set<MemberId> copies = copies(result);
    return copies.isEmpty() ? "" : "; " + copies + " may be unverified copies, and do not count";
  }

  private void onMajority(Result result, Verdict verdict, long hashedIndex) {
    boolean isOutvoted = verdict.members().contains(members.self());
    if (!isOutvoted) {
      standing.onVerified(hashedIndex);
      if (standing.isDisputed()) {
        log.info("corruption alarm cleared store={} member={}", members.cluster(), members.self());
      }
    }
    // The mark makes a repair keep the data, even after a restart: a majority can be wrong.
    standing.setDisputed(isOutvoted);
    dueIn(interval);
    loop.execute(() -> onCompared(isOutvoted));
    if (isOutvoted) {
      state.fail(
          new CorruptionException(
              "the data of member "
                  + members.self()
                  + " differs from that of a majority of voters at revision "
                  + result.round().revision()
                  + " (hashes: "
                  + describe(result)
                  + ")"));
    } else if (!verdict.members().isEmpty()) {
      log.warn(
          "members differ from the majority; they stop serving until they are repaired store={} member={} others={} revision={} hashes={}",
          members.cluster(),
          members.self(),
          verdict.members(),
          result.round().revision(),
          describe(result));
    }
  }

  private void onCompared(boolean isOutvoted) {
    schedule.onCompared(isOutvoted);
    duty.onSuccess();
  }

  private void dueIn(Duration delay) {
    loop.execute(() -> schedule.dueIn(delay));
  }

  /** The members, grouped by their hash. */
  static String describe(Result result) {
    return Verdict.groups(result).entrySet().stream()
        .map(group ->
            new TreeSet<>(group.getValue()) + "=" + HexFormat.of().toHexDigits(group.getKey()))
        .sorted()
        .collect(Collectors.joining(", "));
  }

  /** What the dispute is about and what the operator can do. */
  String describeDispute() {
    Result last = dispute;
    String details =
        last == null
            ? ""
            : " at revision "
                + last.round().revision()
                + " ("
                + describe(last)
                + describeCopies(last)
                + ")";
    return "members hold different data" + details + "; " + REMEDY;
  }
}
