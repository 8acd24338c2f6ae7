package io.replistore.gateway.service.admin;

import io.replistore.api.Revision;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.maintenance.StoreHash;
import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.GatewayContext;
import io.replistore.gateway.service.Versions;
import io.replistore.gateway.shaded.etcd.MaintenanceGrpc;
import io.replistore.gateway.shaded.etcd.MaintenancePb.AlarmMember;
import io.replistore.gateway.shaded.etcd.MaintenancePb.AlarmRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.AlarmRequest.AlarmAction;
import io.replistore.gateway.shaded.etcd.MaintenancePb.AlarmResponse;
import io.replistore.gateway.shaded.etcd.MaintenancePb.AlarmType;
import io.replistore.gateway.shaded.etcd.MaintenancePb.DefragmentRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.DefragmentResponse;
import io.replistore.gateway.shaded.etcd.MaintenancePb.DowngradeRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.DowngradeRequest.DowngradeAction;
import io.replistore.gateway.shaded.etcd.MaintenancePb.DowngradeResponse;
import io.replistore.gateway.shaded.etcd.MaintenancePb.HashKVRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.HashKVResponse;
import io.replistore.gateway.shaded.etcd.MaintenancePb.HashRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.HashResponse;
import io.replistore.gateway.shaded.etcd.MaintenancePb.MoveLeaderRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.MoveLeaderResponse;
import io.replistore.gateway.shaded.etcd.MaintenancePb.StatusRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.StatusResponse;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.translate.EtcdStatus;
import io.replistore.gateway.translate.Wire;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** The Maintenance service of this member. */
public final class MaintenanceCalls {
  /** Clients treat 0 as an unknown size. */
  private static final long SIZE_MIN = 4096;

  private static final long NEVER = -1;

  private final GatewayContext context;

  /** The revision at which a NOSPACE alarm was last reported. */
  private final AtomicLong fullAt = new AtomicLong(NEVER);

  public MaintenanceCalls(GatewayContext context) {
    this.context = context;
  }

  public List<Call<?, ?>> all() {
    return List.of(
        new Call.Single<>(MaintenanceGrpc.getAlarmMethod(), this::alarm),
        new Call.Single<>(MaintenanceGrpc.getStatusMethod(), this::status),
        new Call.Single<>(MaintenanceGrpc.getDefragmentMethod(), this::defragment),
        new Call.Single<>(MaintenanceGrpc.getHashMethod(), this::hash),
        new Call.Single<>(MaintenanceGrpc.getHashKVMethod(), this::hashKeyValues),
        new Call.Streamed<>(
            MaintenanceGrpc.getSnapshotMethod(),
            (responses, caller) -> new SnapshotStream(context, responses, caller)),
        new Call.Single<>(MaintenanceGrpc.getMoveLeaderMethod(), this::moveLeader),
        new Call.Single<>(MaintenanceGrpc.getDowngradeMethod(), this::downgrade));
  }

  /**
   * Alarms clear automatically. But a client that disarms one lists the alarms first, after freeing
   * space; so a reported alarm stays listed until the next write.
   */
  private CompletableFuture<AlarmResponse> alarm(AlarmRequest request, Caller caller) {
    if (request.getAction() == AlarmAction.ACTIVATE) {
      throw Status.UNIMPLEMENTED
          .withDescription("alarms are raised and cleared automatically by the store")
          .asRuntimeException();
    }
    AlarmResponse.Builder response = AlarmResponse.newBuilder().setHeader(context.header(caller));
    StoreStatus status = caller.store().status();
    long revision = status.revision().value();
    boolean isFull = status.alarms().contains(Alarm.NO_SPACE);
    if ((isFull || fullAt.get() == revision) && request.getAlarm() != AlarmType.CORRUPT) {
      response.addAlarms(
          AlarmMember.newBuilder()
              .setMemberID(context.identity().selfId())
              .setAlarm(AlarmType.NOSPACE));
      fullAt.set(request.getAction() == AlarmAction.GET ? revision : NEVER);
    }
    if (status.alarms().contains(Alarm.CORRUPT) && request.getAlarm() != AlarmType.NOSPACE) {
      response.addAlarms(
          AlarmMember.newBuilder()
              .setMemberID(context.identity().selfId())
              .setAlarm(AlarmType.CORRUPT));
    }
    return CompletableFuture.completedFuture(response.build());
  }

  private CompletableFuture<StatusResponse> status(StatusRequest request, Caller caller) {
    return context.blocking(() -> status(caller.store().status(), caller.store().metrics()));
  }

  private StatusResponse status(StoreStatus status, StoreMetrics metrics) {
    long inUse = Math.max(SIZE_MIN, status.liveBytes());
    long applied = Math.max(1, status.appliedIndex());
    return StatusResponse.newBuilder()
        .setHeader(context.identity().header(status.revision(), status.term()))
        .setVersion(Versions.SERVER)
        .setStorageVersion(Versions.CLUSTER)
        // Tools compare it with the quota, and defragment while it exceeds the size in use.
        .setDbSize(inUse)
        .setDbSizeInUse(inUse)
        .setDbSizeQuota(status.quotaBytes())
        .setLeader(status.leader().map(context.identity()::id).orElse(0L))
        // Read at different moments.
        .setRaftIndex(Math.max(applied, metrics.commitIndex()))
        .setRaftAppliedIndex(applied)
        .setRaftTerm(status.term().value())
        .setIsLearner(status.role() == Role.LEARNER)
        .addAllErrors(errors(status))
        .build();
  }

  private static List<String> errors(StoreStatus status) {
    List<String> errors = new ArrayList<>();
    if (status.leader().isEmpty()) {
      errors.add("etcdserver: no leader");
    }
    if (status.alarms().contains(Alarm.NO_SPACE)) {
      errors.add("alarm:NOSPACE");
    }
    if (status.alarms().contains(Alarm.CORRUPT)) {
      errors.add("alarm:CORRUPT");
    }
    return errors;
  }

  /** A no-op; many clusters run a job that calls it. */
  private CompletableFuture<DefragmentResponse> defragment(
      DefragmentRequest request, Caller caller) {
    return CompletableFuture.completedFuture(DefragmentResponse.getDefaultInstance());
  }

  private CompletableFuture<HashResponse> hash(HashRequest request, Caller caller) {
    return context.blocking(() -> {
      StoreHash hash = hash(caller, 0);
      return HashResponse.newBuilder()
          .setHeader(context.header(hash.header()))
          .setHash(Long.hashCode(hash.hash()))
          .build();
    });
  }

  private CompletableFuture<HashKVResponse> hashKeyValues(HashKVRequest request, Caller caller) {
    return context.blocking(() -> {
      StoreHash hash = hash(caller, request.getRevision());
      return HashKVResponse.newBuilder()
          .setHeader(context.header(hash.header()))
          .setHash(Long.hashCode(hash.hash()))
          .setCompactRevision(hash.compactRevision().map(Revision::value).orElse(-1L))
          .setHashRevision(hash.at().value())
          .build();
    });
  }

  private static StoreHash hash(Caller caller, long revision) {
    Revision at = revision > 0 ? Wire.revision(revision) : caller.store().status().revision();
    return caller.store().maintenance().hash(at);
  }

  private CompletableFuture<MoveLeaderResponse> moveLeader(
      MoveLeaderRequest request, Caller caller) {
    return context.blocking(() -> {
      MemberId target =
          caller.store().cluster().members().stream()
              .map(Member::id)
              .filter(member -> context.identity().id(member) == request.getTargetID())
              .findFirst()
              .orElseThrow(EtcdStatus.BAD_LEADER::exception);
      caller.store().cluster().transferLeadership(target);
      return MoveLeaderResponse.getDefaultInstance();
    });
  }

  /** As in etcd, cancelling succeeds even if there is nothing to cancel. */
  private CompletableFuture<DowngradeResponse> downgrade(DowngradeRequest request, Caller caller) {
    if (request.getAction() != DowngradeAction.CANCEL) {
      throw EtcdStatus.DOWNGRADE_INVALID.exception();
    }
    if (request.getVersion().equals(Wire.FINALIZE_UPGRADE)) {
      return context.blocking(() -> finalizeUpgrade(caller));
    }
    return CompletableFuture.completedFuture(
        DowngradeResponse.newBuilder()
            .setHeader(context.header(caller))
            .setVersion(Versions.CLUSTER_MINOR)
            .build());
  }

  private DowngradeResponse finalizeUpgrade(Caller caller) {
    try {
      caller.store().cluster().finalizeUpgrade();
    } catch (UnavailableException e) {
      // etcd's texts cannot name the members that must be upgraded first.
      throw Status.UNAVAILABLE.withDescription(e.getMessage()).asRuntimeException();
    }
    return DowngradeResponse.newBuilder()
        .setHeader(context.header(caller))
        .setVersion(Wire.FINALIZE_UPGRADE)
        .build();
  }
}
