package io.replistore.server.ctl;

import io.replistore.core.internal.store.backup.BackupFile;
import io.replistore.gateway.shaded.etcd.ClusterGrpc;
import io.replistore.gateway.shaded.etcd.ClusterGrpc.ClusterBlockingStub;
import io.replistore.gateway.shaded.etcd.ClusterPb.Member;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberAddRequest;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberListRequest;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberPromoteRequest;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberRemoveRequest;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb.CompactionRequest;
import io.replistore.gateway.shaded.etcd.MaintenanceGrpc;
import io.replistore.gateway.shaded.etcd.MaintenanceGrpc.MaintenanceBlockingStub;
import io.replistore.gateway.shaded.etcd.MaintenancePb.AlarmMember;
import io.replistore.gateway.shaded.etcd.MaintenancePb.AlarmRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.DowngradeRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.MoveLeaderRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.SnapshotRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.SnapshotResponse;
import io.replistore.gateway.shaded.etcd.MaintenancePb.StatusRequest;
import io.replistore.gateway.shaded.etcd.MaintenancePb.StatusResponse;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import io.replistore.gateway.translate.Wire;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Iterator;

/** Membership and maintenance commands. */
final class MemberCommands {
  private final Arguments arguments;
  private final PrintStream out;

  MemberCommands(Arguments arguments, PrintStream out) {
    this.arguments = arguments;
    this.out = out;
  }

  /** Reports on each endpoint; returns whether all of them respond. */
  boolean endpoints() {
    String what = arguments.word(1, "health or status");
    if (!what.equals("health") && !what.equals("status")) {
      throw new CtlException("unknown endpoint command; see --help");
    }
    boolean isHealthy = true;
    for (String address : Endpoint.addresses(arguments)) {
      try (Endpoint endpoint = Endpoint.open(address, arguments)) {
        StatusResponse status = maintenance(endpoint).status(StatusRequest.getDefaultInstance());
        out.println(what.equals("health") ? health(address, status) : status(address, status));
        isHealthy &= status.getLeader() != 0;
      } catch (StatusRuntimeException e) {
        isHealthy = false;
        out.println(address + " is unhealthy: " + e.getStatus().getCode());
      }
    }
    return isHealthy;
  }

  private static String health(String address, StatusResponse status) {
    return address + (status.getLeader() == 0 ? " is unhealthy: no leader" : " is healthy");
  }

  private static String status(String address, StatusResponse status) {
    return String.join(
        ", ",
        address,
        Long.toHexString(status.getHeader().getMemberId()),
        status.getVersion(),
        status.getDbSize() + " B",
        Boolean.toString(status.getLeader() == status.getHeader().getMemberId()),
        Boolean.toString(status.getIsLearner()),
        Long.toString(status.getRaftTerm()),
        Long.toString(status.getRaftIndex()),
        Long.toString(status.getRaftAppliedIndex()),
        String.join(" ", status.getErrorsList()));
  }

  private MaintenanceBlockingStub maintenance(Endpoint endpoint) {
    return Timeouts.limited(MaintenanceGrpc.newBlockingStub(endpoint.channel()), arguments);
  }

  void run(String command, Endpoint endpoint) {
    switch (command) {
      case "member" -> members(endpoint);
      case "alarm" -> alarms(endpoint);
      case "compact" -> compact(endpoint);
      case "move-leader" -> moveLeader(endpoint);
      case "finalize-upgrade" -> finalizeUpgrade(endpoint);
      default -> snapshot(endpoint);
    }
  }

  private void compact(Endpoint endpoint) {
    long revision =
        arguments.has(1)
            ? Arguments.number(arguments.word(1, "the revision"), "the revision", 10)
            : maintenance(endpoint)
                .status(StatusRequest.getDefaultInstance())
                .getHeader()
                .getRevision();
    try {
      Timeouts.limited(KVGrpc.newBlockingStub(endpoint.channel()), arguments)
          .compact(CompactionRequest.newBuilder().setRevision(revision).build());
    } catch (StatusRuntimeException e) {
      // Near the quota, automatic compaction may already have discarded all history.
      if (arguments.has(1) || e.getStatus().getCode() != Status.Code.OUT_OF_RANGE) {
        throw e;
      }
    }
    out.println("compacted revision " + revision);
  }

  private void finalizeUpgrade(Endpoint endpoint) {
    DowngradeRequest request =
        DowngradeRequest.newBuilder()
            .setAction(DowngradeRequest.DowngradeAction.CANCEL)
            .setVersion(Wire.FINALIZE_UPGRADE)
            .build();
    if (!maintenance(endpoint).downgrade(request).getVersion().equals(Wire.FINALIZE_UPGRADE)) {
      throw new CtlException(
          "the upgrade was not finalized, because "
              + endpoint.address()
              + " is not a gateway of Replistore");
    }
    out.println("Upgrade finalized");
  }

  private void alarms(Endpoint endpoint) {
    if (!arguments.word(1, "list").equals("list")) {
      throw new CtlException("alarms can only be listed: they clear automatically");
    }
    for (AlarmMember alarm :
        maintenance(endpoint).alarm(AlarmRequest.getDefaultInstance()).getAlarmsList()) {
      out.println(
          "memberID:" + Long.toUnsignedString(alarm.getMemberID()) + " alarm:" + alarm.getAlarm());
    }
  }

  private void moveLeader(Endpoint endpoint) {
    long target = id(1);
    maintenance(endpoint).moveLeader(MoveLeaderRequest.newBuilder().setTargetID(target).build());
    out.println("Leadership transferred to " + Long.toHexString(target));
  }

  private long id(int index) {
    return Arguments.number(arguments.word(index, "the member ID"), "the member ID", 16);
  }

  private void members(Endpoint endpoint) {
    ClusterBlockingStub cluster =
        Timeouts.limited(ClusterGrpc.newBlockingStub(endpoint.channel()), arguments);
    switch (arguments.word(1, "list, add, promote or remove")) {
      case "list" ->
          cluster
              .memberList(MemberListRequest.newBuilder().setLinearizable(true).build())
              .getMembersList()
              .forEach(this::print);
      case "add" -> {
        MemberAddRequest request =
            MemberAddRequest.newBuilder()
                .addPeerURLs(arguments.text("peer-urls", ""))
                .setIsLearner(arguments.isOn("learner"))
                .build();
        out.println(
            "Member "
                + Long.toHexString(cluster.memberAdd(request).getMember().getID())
                + " added");
      }
      case "promote" -> {
        cluster.memberPromote(MemberPromoteRequest.newBuilder().setID(id(2)).build());
        out.println("Member " + Long.toHexString(id(2)) + " promoted");
      }
      case "remove" -> {
        cluster.memberRemove(MemberRemoveRequest.newBuilder().setID(id(2)).build());
        out.println("Member " + Long.toHexString(id(2)) + " removed");
      }
      default -> throw new CtlException("unknown member command; see --help");
    }
  }

  private void print(Member member) {
    out.println(
        String.join(
            ", ",
            Long.toHexString(member.getID()),
            member.getName().isEmpty() ? "unstarted" : "started",
            member.getName(),
            String.join(",", member.getPeerURLsList()),
            String.join(",", member.getClientURLsList()),
            Boolean.toString(member.getIsLearner())));
  }

  private void snapshot(Endpoint endpoint) {
    if (!arguments.word(1, "save").equals("save")) {
      throw new CtlException("a snapshot can only be saved; see --help");
    }
    Path file = Path.of(arguments.word(2, "the file"));
    Iterator<SnapshotResponse> blobs =
        MaintenanceGrpc.newBlockingStub(endpoint.channel())
            .snapshot(SnapshotRequest.getDefaultInstance());
    try {
      BackupFile.write(
          file,
          target -> {
            while (blobs.hasNext()) {
              blobs.next().getBlob().writeTo(target);
            }
            return file;
          });
    } catch (IOException e) {
      throw new CtlException("cannot write the snapshot: " + e);
    }
    out.println("Snapshot saved at " + file);
  }
}
