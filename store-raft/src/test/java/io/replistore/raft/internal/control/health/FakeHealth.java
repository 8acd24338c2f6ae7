package io.replistore.raft.internal.control.health;

import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.common.wire.MessageHeader;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The health of a member that has no information about its peers. */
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

  /** A prober whose peers all have their data. */
  public static Prober prober(MemberContext context, LongSupplier committed) {
    return prober(context, committed, id -> true);
  }

  public static Prober prober(
      MemberContext context, LongSupplier committed, Predicate<MemberId> hasData) {
    return prober(
        context, () -> report(committed.getAsLong(), committed.getAsLong()), committed, hasData);
  }

  static Prober prober(
      MemberContext context,
      Supplier<MemberReport> own,
      LongSupplier committed,
      Predicate<MemberId> hasData) {
    KnownPeers known =
        new KnownPeers(context.members(), () -> header(true), () -> {}, context.ticker());
    Stream.of("b", "c", "d", "e")
        .map(MemberId::of)
        .forEach(id -> known.onHeader(id, header(hasData.test(id)), Optional.empty()));
    return new Prober(
        context,
        known,
        new Prober.Self() {
          @Override
          public MemberReport report() {
            return own.get();
          }

          @Override
          public long committedIndex() {
            return committed.getAsLong();
          }

          @Override
          public void onRemoved() {}

          @Override
          public void onReplaced() {}
        });
  }

  /** The header of an initial member, or of one that has lost its data. */
  public static MessageHeader header(boolean hasData) {
    return new MessageHeader(ClusterId.NONE, hasData, hasData ? Incarnation.FIRST : 77, 0);
  }

  public static HealthView view(MemberContext context) {
    return view(context, prober(context, () -> 0));
  }

  static HealthView view(MemberContext context, Prober prober) {
    return new HealthView(
        context, prober, new Readiness(context, prober, new Sources()), () -> null, id -> false);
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
    boolean isBlocked;
    long applySteps;
    long appliedElsewhere;
    CompletableFuture<AutopilotStatus> autopilotStatus = new CompletableFuture<>();

    @Override
    public @Nullable StoreException failure() {
      return failure;
    }

    @Override
    public boolean isRepairing() {
      return false;
    }

    @Override
    public boolean isSuspended() {
      return false;
    }

    @Override
    public LocalHealth explained(LocalHealth health) {
      return health;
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
    public long applySteps() {
      return applySteps;
    }

    @Override
    public long appliedElsewhere() {
      return appliedElsewhere;
    }

    @Override
    public long lastIndex() {
      return lastIndex;
    }

    @Override
    public boolean leadsWithoutQuorumFor(Duration duration) {
      return isBlocked;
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
    public CompletableFuture<AutopilotStatus> autopilotStatus() {
      return autopilotStatus;
    }
  }
}
