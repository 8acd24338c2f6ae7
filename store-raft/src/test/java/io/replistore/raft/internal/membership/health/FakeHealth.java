package io.replistore.raft.internal.membership.health;

import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.Arrangement;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.StoreException;
import io.replistore.raft.internal.context.MemberContext;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The health of a member of which nothing is known but itself. */
public final class FakeHealth {
  private FakeHealth() {}

  public static MemberReport report(long committedIndex, long appliedIndex) {
    return report(Role.FOLLOWER, committedIndex, appliedIndex);
  }

  public static MemberReport report(Role role, long committedIndex, long appliedIndex) {
    return new MemberReport(
        role,
        new Term(1),
        committedIndex,
        appliedIndex,
        Revision.of(1),
        0,
        OptionalLong.empty(),
        Set.of(),
        Optional.empty());
  }

  /**
   * What members tell each other, all of which have their data.
   *
   * @param committed how far this one is
   */
  public static MemberReports reports(MemberContext context, LongSupplier committed) {
    return reports(context, committed, Set.of());
  }

  /**
   * The same.
   *
   * @param withoutData those that have lost their data
   */
  public static MemberReports reports(
      MemberContext context, LongSupplier committed, Set<MemberId> withoutData) {
    return new MemberReports(
        context,
        () -> report(committed.getAsLong(), committed.getAsLong()),
        committed,
        id -> !withoutData.contains(id),
        () -> {},
        () -> {});
  }

  public static HealthView view(MemberContext context) {
    MemberReports reports = reports(context, () -> 0);
    Readiness readiness = new Readiness(context, reports, new Sources());
    HealthMonitor monitor =
        new HealthMonitor(
            context, reports, () -> null, readiness::state, id -> false, Set::of, () -> {});
    return new HealthView(context, monitor, reports, readiness);
  }

  /** What {@link Readiness} observes, for a test to set. */
  static final class Sources implements Readiness.Sources {
    @Nullable StoreException failure;
    Set<Alarm> alarms = Set.of();
    long appliedIndex;
    long lastIndex;
    boolean isWaiting;
    Set<MemberId> withData = Set.of();
    boolean isRejected;
    CompletableFuture<Arrangement> arrangement = new CompletableFuture<>();

    @Override
    public @Nullable StoreException failure() {
      return failure;
    }

    @Override
    public Set<Alarm> alarms() {
      return alarms;
    }

    @Override
    public long appliedIndex() {
      return appliedIndex;
    }

    @Override
    public long lastIndex() {
      return lastIndex;
    }

    @Override
    public boolean isWaiting() {
      return isWaiting;
    }

    @Override
    public Set<MemberId> withData() {
      return withData;
    }

    @Override
    public boolean isRejected() {
      return isRejected;
    }

    @Override
    public CompletableFuture<Arrangement> arrangement() {
      return arrangement;
    }
  }
}
