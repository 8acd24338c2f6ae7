package io.replistore.raft.internal.control.bootstrap;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.PeerCalls;
import io.replistore.raft.internal.common.peers.HeaderProbe;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.peers.PeerTable;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.common.wire.PeerCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Contacts instances that could bootstrap a second cluster, which the regular polls do not reach
 * because they are not members.
 *
 * <p>Configured initial members that the cluster has forgotten are probed continuously. If they
 * return empty, they learn of this cluster within their listening period. Discovered addresses are
 * probed rarely, only to detect a second cluster: an empty instance there asks by itself.
 */
public record SplitBrainGuard(MemberContext context, KnownPeers peers) {
  private static final Duration DISCOVERED_INTERVAL = Duration.ofMinutes(1);

  /** Whether an instance with a different cluster ID is running. */
  public boolean isAlarming() {
    return isOnDuty() && !conflicts().isEmpty();
  }

  /** The addresses that the control loop should probe now, the most urgent first. */
  public List<HeaderProbe> probes() {
    if (!isOnDuty()) {
      return List.of();
    }
    Members members = context.members();
    RaftStoreConfig config = context.config();
    List<HeaderProbe> probes = new ArrayList<>();
    (config.peers().isEmpty() ? config.contacts() : config.peers())
        .forEach((id, address) -> {
          if (!address.isEmpty()
              && !members.contains(id)
              && !members.table().removed().contains(id)) {
            probes.add(probe(address, id, HeaderProbe.INTERVAL));
          }
        });
    for (String address : conflicts()) {
      probes.add(probe(address, HeaderProbe.ANY, HeaderProbe.INTERVAL));
    }
    for (String address : members.addresses().discovered()) {
      probes.add(probe(address, HeaderProbe.ANY, DISCOVERED_INTERVAL));
    }
    probes.removeIf(probe -> probe.address().equals(members.selfAddress()));
    return List.copyOf(probes);
  }

  /** The voters are; without a leader the learners are too, since they may have the last copy. */
  private boolean isOnDuty() {
    return context.lifecycle().isActive()
        && peers.own().clusterId().isCertain()
        && (context.members().isVoter() || context.leadership().view().leader() == null);
  }

  private List<String> conflicts() {
    PeerTable table = peers.table();
    return table.addresses().stream()
        .filter(address ->
            table.at(address).current().filter(peers.own()::isOtherClusterThan).isPresent())
        .toList();
  }

  private HeaderProbe probe(String address, MemberId target, Duration interval) {
    return new HeaderProbe(address, target, interval, header -> onHeader(address, target, header));
  }

  private void onHeader(String address, MemberId target, MessageHeader header) {
    if (peers.own().isOtherClusterThan(header)) {
      peers.logMismatch(address, header);
    } else if (!target.equals(HeaderProbe.ANY)) {
      // An initial member may know only the other initial members, and none that can admit it.
      Members members = context.members();
      var _ =
          context
              .calls()
              .call(
                  PeerCalls.Target.at(target, address),
                  PeerCall.MOVED,
                  Map.entry(members.self(), members.selfAddress()),
                  HeaderProbe.INTERVAL);
    }
  }
}
