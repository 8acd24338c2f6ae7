package io.replistore.core.internal.frontend.scope;

import io.replistore.api.Revision;
import io.replistore.api.backup.BackupOptions;
import io.replistore.api.backup.BackupResult;
import io.replistore.api.backup.BackupSchedule;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.backup.ScheduledBackups;
import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.HealthListener;
import io.replistore.api.cluster.LeadershipListener;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Membership;
import io.replistore.api.cluster.MembershipListener;
import io.replistore.api.cluster.RollbackWindow;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.internal.ClusterExtensions;
import io.replistore.api.internal.LocalData;
import io.replistore.api.maintenance.Maintenance;
import io.replistore.api.maintenance.StoreHash;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Rejects calls that are not allowed in a scope.
 *
 * @param scope the kind of scope, for the error message
 * @param isReadOnly whether all writes are rejected
 */
public record Restriction(String scope, boolean isReadOnly) {
  void checkChange(String operation) {
    if (isReadOnly) {
      throw rejection(operation);
    }
  }

  <T> CompletableFuture<T> change(String operation, Supplier<CompletableFuture<T>> call) {
    return isReadOnly ? rejected(operation) : call.get();
  }

  public NotPermittedException rejection(String operation) {
    return new NotPermittedException(operation, scope);
  }

  <T> CompletableFuture<T> rejected(String operation) {
    return CompletableFuture.failedFuture(rejection(operation));
  }

  /** A view of the cluster that cannot change its leader or members. */
  Cluster of(Cluster cluster) {
    return new WatchedCluster(cluster, this);
  }

  /** A membership that can only be read. */
  public Membership listing(Supplier<List<Member>> members, Supplier<AutopilotStatus> status) {
    return new ListedMembership(members, status, this);
  }

  /** Rejects all maintenance calls, because they concern the whole store. */
  public Maintenance noMaintenance() {
    return new NoMaintenance(this);
  }

  private record NoMaintenance(Restriction restriction) implements Maintenance {
    @Override
    public StoreHash hash(Revision revision) {
      throw restriction.rejection("hash");
    }

    @Override
    public BackupResult backup(Path file, UnaryOperator<BackupOptions> options) {
      throw restriction.rejection("backup");
    }

    @Override
    public BackupResult backup(OutputStream out, UnaryOperator<BackupOptions> options) {
      throw restriction.rejection("backup");
    }

    @Override
    public ScheduledBackups scheduleBackups(
        BackupTarget target, UnaryOperator<BackupSchedule> schedule) {
      throw restriction.rejection("scheduleBackups");
    }
  }

  private record WatchedCluster(Cluster cluster, Restriction restriction)
      implements Cluster, ClusterExtensions {
    @Override
    public String name() {
      return cluster.name();
    }

    @Override
    public MemberId self() {
      return cluster.self();
    }

    @Override
    public List<Member> members() {
      return cluster.members();
    }

    @Override
    public Map<String, String> attributes(MemberId member) {
      return ClusterExtensions.of(cluster).attributes(member);
    }

    @Override
    public LocalData localData() {
      return ClusterExtensions.of(cluster).localData();
    }

    @Override
    public void setAttribute(String name, String value) {
      throw restriction.rejection("setAttribute");
    }

    @Override
    public Optional<MemberId> leader() {
      return cluster.leader();
    }

    @Override
    public void transferLeadership(MemberId target) {
      throw restriction.rejection("transferLeadership");
    }

    @Override
    public Membership membership() {
      Membership whole = cluster.membership();
      return restriction.listing(whole::list, whole::autopilotStatus);
    }

    @Override
    public ClusterHealth health() {
      return cluster.health();
    }

    @Override
    public boolean isReady() {
      return cluster.isReady();
    }

    @Override
    public LocalHealth localHealth() {
      return cluster.localHealth();
    }

    @Override
    public Optional<RollbackWindow> rollbackWindow() {
      return cluster.rollbackWindow();
    }

    @Override
    public void finalizeUpgrade() {
      throw restriction.rejection("finalizeUpgrade");
    }

    @Override
    public void awaitReady(Duration timeout) {
      cluster.awaitReady(timeout);
    }

    @Override
    public Subscription addMembershipListener(MembershipListener listener) {
      return cluster.addMembershipListener(listener);
    }

    @Override
    public Subscription addHealthListener(HealthListener listener) {
      return cluster.addHealthListener(listener);
    }

    @Override
    public Subscription addListener(LeadershipListener listener) {
      return cluster.addListener(listener);
    }
  }

  private record ListedMembership(
      Supplier<List<Member>> members, Supplier<AutopilotStatus> status, Restriction restriction)
      implements Membership {
    @Override
    public List<Member> list() {
      return members.get();
    }

    @Override
    public List<Member> addLearner(MemberId id, String address) {
      throw restriction.rejection("addLearner");
    }

    @Override
    public List<Member> promote(MemberId id) {
      throw restriction.rejection("promote");
    }

    @Override
    public List<Member> add(MemberId id, String address, Duration timeout) {
      throw restriction.rejection("add");
    }

    @Override
    public List<Member> remove(MemberId id) {
      throw restriction.rejection("remove");
    }

    @Override
    public List<Member> forget(MemberId id) {
      throw restriction.rejection("forget");
    }

    @Override
    public List<Member> replace(MemberId lost, MemberId id, String address, Duration timeout) {
      throw restriction.rejection("replace");
    }

    @Override
    public List<Member> changeAddress(MemberId id, String address) {
      throw restriction.rejection("changeAddress");
    }

    @Override
    public AutopilotStatus autopilotStatus() {
      return status.get();
    }

    @Override
    public List<Member> pauseAutopilot() {
      throw restriction.rejection("pauseAutopilot");
    }

    @Override
    public List<Member> resumeAutopilot() {
      throw restriction.rejection("resumeAutopilot");
    }

    @Override
    public void leave(Duration timeout) {
      throw restriction.rejection("leave");
    }
  }
}
