package io.replistore.raft.internal.bootstrap;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.MemberId;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.context.MemberClock;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.context.PeerCalls;
import io.replistore.raft.internal.context.Retries;
import io.replistore.raft.internal.peers.HeaderProbe;
import io.replistore.raft.internal.peers.KnownPeers;
import io.replistore.raft.internal.wire.MessageHeader;
import io.replistore.raft.internal.wire.PeerCall;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Contacts instances that could bootstrap a second cluster, which the regular polls do not reach
 * because they are not members.
 *
 * <p>Configured initial members that the cluster has forgotten are probed continuously. If they
 * return empty, they learn of this cluster within their listening period. Discovered addresses are
 * probed rarely, only to detect a second cluster: an empty instance there asks by itself.
 */
public final class SplitBrainGuard {
  private static final Duration DISCOVERED_INTERVAL = Duration.ofMinutes(1);

  private final Members members;
  private final MemberClock timing;
  private final PeerCalls calls;
  private final Map<MemberId, String> configured;
  private final KnownPeers peers;
  private final HeaderProbe probe;
  private final BooleanSupplier isOnDuty;
  private final Set<String> probing = ConcurrentHashMap.newKeySet();

  /** The addresses of instances with a different cluster ID. */
  private final Set<String> conflicts = ConcurrentHashMap.newKeySet();

  @GuardedBy("this")
  private boolean isScheduled;

  @GuardedBy("this")
  private long discoveredNanos;

  /** Probes only while {@code isOnDuty}; not all of a hundred learners need to. */
  public SplitBrainGuard(
      MemberContext context, KnownPeers peers, HeaderProbe probe, BooleanSupplier isOnDuty) {
    RaftStoreConfig config = context.config();
    this.members = context.members();
    this.timing = context.timing();
    this.calls = context.calls();
    this.configured = config.peers().isEmpty() ? config.contacts() : config.peers();
    this.peers = peers;
    this.probe = probe;
    this.isOnDuty = isOnDuty;
    discoveredNanos = timing.ticker().nanos() - DISCOVERED_INTERVAL.toNanos();
  }

  /** Whether an instance with a different cluster ID is running. */
  public boolean isAlarming() {
    return !conflicts.isEmpty();
  }

  /** To be called periodically. Probes on its own timer only while there are targets. */
  public synchronized void onRound() {
    if (isScheduled) {
      return;
    }
    if (!peers.own().clusterId().isCertain() || !isOnDuty.getAsBoolean()) {
      conflicts.clear();
      return;
    }
    Map<String, MemberId> targets = targets();
    if (!targets.isEmpty()) {
      timing.ticker().schedule(HeaderProbe.INTERVAL, () -> timing.retries().soon(this::onTimer));
      isScheduled = true;
      targets.forEach(this::probe);
    }
  }

  private synchronized void onTimer() {
    isScheduled = false;
    onRound();
  }

  @GuardedBy("this")
  private Map<String, MemberId> targets() {
    Map<String, MemberId> targets = new HashMap<>();
    long now = timing.ticker().nanos();
    if (members.addresses().hasDiscovered()
        && now - discoveredNanos >= DISCOVERED_INTERVAL.toNanos()) {
      discoveredNanos = now;
      members.addresses().discovered().forEach(address -> targets.put(address, HeaderProbe.ANY));
    }
    conflicts.forEach(address -> targets.put(address, HeaderProbe.ANY));
    configured.forEach(
        (id, address) -> {
          if (!address.isEmpty()
              && !members.contains(id)
              && !members.table().removed().contains(id)) {
            targets.put(address, id);
          }
        });
    targets.remove(members.selfAddress());
    return targets;
  }

  private void probe(String address, MemberId target) {
    if (probing.add(address)) {
      Retries.begin(
          () -> probe.exchange(address, target),
          (header, error) -> onProbed(address, target, error == null ? header : Optional.empty()));
    }
  }

  private void onProbed(String address, MemberId target, Optional<MessageHeader> header) {
    probing.remove(address);
    if (header.isPresent() && peers.own().isOtherClusterThan(header.get())) {
      conflicts.add(address);
      peers.logMismatch(address, header.get());
      return;
    }
    conflicts.remove(address);
    if (header.isPresent() && !target.equals(HeaderProbe.ANY)) {
      // An initial member may know only the other initial members, and none that can admit it.
      Map.Entry<MemberId, String> own = Map.entry(members.self(), members.selfAddress());
      CompletableFuture<?> unused =
          calls.call(
              PeerCalls.Target.at(target, address), PeerCall.MOVED, own, HeaderProbe.INTERVAL);
    }
  }
}
