package io.replistore.raft.internal.control.corruption;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.wire.CheckCodec.Progress;
import io.replistore.raft.internal.common.wire.CheckCodec.Result;
import io.replistore.raft.internal.common.wire.CheckCodec.Round;
import io.replistore.raft.internal.common.wire.CheckCodec.Stage;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs this member's {@link HashScan} for the latest round, one scan at a time. Thread-safe. */
final class LocalScans implements AutoCloseable {
  private final MemberContext context;
  private final Ticker ticker;
  private final LocalState state;
  private final CheckSchedule schedule;
  private final ScanPace pace;
  private final Consumer<Throwable> onFailure;

  private volatile boolean isRoundUrgent;

  @GuardedBy("this")
  private @Nullable HashScan scan;

  @GuardedBy("this")
  private long polledNanos;

  @GuardedBy("this")
  private boolean isClosed;

  /** Scans are not throttled while {@code isHurried} returns true. */
  LocalScans(
      MemberContext context,
      LocalState state,
      CheckSchedule schedule,
      BooleanSupplier isHurried,
      Consumer<Throwable> onFailure) {
    this.context = context;
    this.ticker = context.ticker();
    this.state = state;
    this.schedule = schedule;
    this.onFailure = onFailure;
    this.pace =
        new ScanPace(ticker, () -> isHurried.getAsBoolean() || isRoundUrgent || holdsNeededSpace());
  }

  /** The space of compacted versions cannot be freed before a scan has ended. */
  private boolean holdsNeededSpace() {
    return state.host().isDiskTight() && state.store().pinnedBytes() > 0;
  }

  /** Starts the scan for {@code round} on the first call, and cancels that of another round. */
  Progress progressOf(Round round) {
    HashScan replaced;
    HashScan started;
    synchronized (this) {
      if (isClosed || !context.lifecycle().isActive()) {
        return Progress.UNABLE;
      }
      polledNanos = ticker.nanos();
      if (scan != null && scan.round().equals(round)) {
        return scan.progress();
      }
      replaced = scan;
      started =
          new HashScan(round, state.store(), ticker, state.threads().background(), pace, onFailure);
      scan = started;
    }
    cancel(replaced);
    schedule.onScan(!round.suspects().isEmpty());
    isRoundUrgent = round.isUrgent();
    started.start();
    return started.progress();
  }

  /**
   * Ends the scan for the round of {@code result}. Returns the applied index of the hashed data, if
   * {@code result} has the hash of the data that this member holds now.
   */
  OptionalLong finish(Result result) {
    HashScan finished;
    synchronized (this) {
      finished = scan;
      if (finished == null || !finished.round().equals(result.round())) {
        return OptionalLong.empty();
      }
      scan = null;
    }
    Progress own = finished.progress();
    finished.cancel();
    Long reported = result.hashes().get(context.members().self());
    return reported != null && own.equals(new Progress(Stage.DONE, reported))
        ? OptionalLong.of(finished.appliedIndex())
        : OptionalLong.empty();
  }

  /** A recent round whose result this member has not received. */
  synchronized Optional<Round> unfinished() {
    return Optional.ofNullable(scan)
        .filter(last -> ticker.nanos() - polledNanos < CheckSchedule.RETRY_DELAY.toNanos())
        .filter(last -> last.progress().stage() != Stage.UNABLE)
        .map(HashScan::round);
  }

  /** Releases the storage snapshot of a running scan. */
  @Override
  public void close() {
    HashScan running;
    synchronized (this) {
      isClosed = true;
      running = scan;
      scan = null;
    }
    cancel(running);
  }

  private static void cancel(@Nullable HashScan scan) {
    if (scan != null) {
      scan.cancel();
    }
  }
}
