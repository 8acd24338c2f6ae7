package io.replistore.raft.internal.control.bootstrap;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.peers.PeerTable;
import io.replistore.raft.internal.common.peers.Responses;
import io.replistore.raft.internal.control.bootstrap.BootstrapPolicy.Observation;
import io.replistore.raft.internal.control.bootstrap.BootstrapPolicy.Seed;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The table of peers as the input of {@link BootstrapPolicy}.
 *
 * @param base the backup that this member would start from; 0 for none
 */
record Evidence(
    PeerTable table, Members members, BootstrapSettings settings, Seed seed, long base) {
  /** Stands for the sender of a request that carries no member name. */
  private static final String UNNAMED = "another instance";

  /**
   * {@code needsLeader} is about this member's own requests. Those of the other initial members
   * leave it the same time to be contacted, and its application to schedule backups.
   */
  Observation after(Duration waited, boolean needsLeader, Optional<String> ownBackups) {
    // Read first: a result that arrives in between must not look like one without addresses.
    boolean isPending = settings.probesDiscovered() && !members.addresses().hasDiscovered();
    Map<String, BootstrapReport> founders = new HashMap<>();
    Map<String, BootstrapReport> callers = new HashMap<>();
    Map<String, BootstrapReport> discovered = new HashMap<>();
    settings.founders().forEach(id -> founders.put(id.name(), report(responses(id))));
    table.names().forEach(id -> callers.put(id.name(), report(responses(id))));
    callers.keySet().removeAll(founders.keySet());
    callers.put(UNNAMED, report(table.unnamed()));
    discovered().forEach(address -> discovered.put(address, report(table.at(address))));
    return new Observation(
        settings.rule(),
        seed,
        new BootstrapPolicy.Peers(founders, callers, discovered, isPending),
        waited,
        settings.listening().period(),
        needsLeader
            || (waited.compareTo(settings.listening().shortest()) >= 0
                && settings.founders().stream().anyMatch(id -> responses(id).needsLeader())),
        ownBackups);
  }

  List<String> discovered() {
    return settings.probesDiscovered()
        ? members.addresses().discovered().stream()
            .filter(address -> !address.equals(members.selfAddress()))
            .toList()
        : List.of();
  }

  /** Whether an instance has an earlier cluster that would change the decision to bootstrap. */
  boolean contradictsBootstrap() {
    return contradictsBootstrap(table.unnamed(), false)
        || table.names().stream()
            .anyMatch(id -> contradictsBootstrap(responses(id), settings.founders().contains(id)));
  }

  /**
   * A restored member cannot join that cluster, and waits only for initial members that respond.
   * For any other instance it would stop and bootstrap again, without end.
   */
  private boolean contradictsBootstrap(Responses peer, boolean isFounder) {
    BootstrapReport report = report(peer);
    return peer.hasEarlierCluster()
        && (report == BootstrapReport.IN_CLUSTER
            || (report == BootstrapReport.OTHER_BACKUP && isFounder));
  }

  private Responses responses(MemberId id) {
    return table.get(id).responses();
  }

  private BootstrapReport report(Responses peer) {
    return BootstrapReport.of(peer, base, seed.isBound());
  }
}
