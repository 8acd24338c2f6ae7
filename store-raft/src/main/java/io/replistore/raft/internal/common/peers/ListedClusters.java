package io.replistore.raft.internal.common.peers;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.internal.HealthReasons;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.LogThrottle;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.common.wire.MessageHeader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The clusters that a member may join: those that it has seen at an address from its own {@code
 * peers}, {@code join} or discovery. A call proves nothing, because another cluster with the same
 * names may have had a member at this address, and still try to reach it.
 *
 * <p>Any other cluster does not learn this member's incarnation, so its leader, of whatever
 * release, neither admits this member nor gives up its own member of that name. Any thread.
 */
public final class ListedClusters {
  private static final Log log = Slf4jLog.of(ListedClusters.class);

  /** A member's own cluster often calls before the first probe has returned. */
  private static final Duration REPORT_AFTER = Duration.ofSeconds(2);

  private final Members members;
  private final boolean discovers;
  private final Supplier<MessageHeader> own;
  private final Function<String, CompletableFuture<Optional<MessageHeader>>> headerAt;
  private final Ticker ticker;
  private final LogThrottle warnings;
  private final Set<Long> seen = ConcurrentHashMap.newKeySet();
  private volatile @Nullable Caller rejected;

  private record Caller(String peer, long clusterId, long firstNanos, long lastNanos) {}

  /**
   * Starts without any cluster.
   *
   * @param discovers whether discovery is configured
   * @param headerAt asks the instance at an address; the result is empty if its release is rejected
   */
  public ListedClusters(
      Members members,
      boolean discovers,
      Supplier<MessageHeader> own,
      Function<String, CompletableFuture<Optional<MessageHeader>>> headerAt,
      Ticker ticker) {
    this.members = members;
    this.discovers = discovers;
    this.own = own;
    this.headerAt = headerAt;
    this.ticker = ticker;
    warnings = new LogThrottle(ticker::nanos, Duration.ofMinutes(1));
  }

  /** Whether this member may follow {@code clusterId}, unless its own data rules that out. */
  public boolean accepts(long clusterId) {
    MessageHeader self = own.get();
    return !isChoosing(self)
        || (clusterId != 0 && clusterId == self.clusterId().id())
        || seen.contains(clusterId);
  }

  /** A caller without data belongs to no cluster yet. */
  public boolean accepts(MessageHeader caller) {
    return !caller.hasEntries() || accepts(caller.clusterId().id());
  }

  /**
   * Data from before cluster IDs gets its ID from the leader. A member that lists only itself has
   * nobody to ask, and the members that have joined it can only call.
   */
  private boolean isChoosing(MessageHeader self) {
    ClusterId id = self.clusterId();
    return !id.isCertain()
        && (!self.hasEntries() || ClusterId.isOfNewCluster(id.id()))
        && ((discovers && !members.addresses().hasDiscovered()) || !members.listsOnlyItself());
  }

  /** This member's header in a response to {@code caller}. */
  public MessageHeader headerFor(MessageHeader caller) {
    return accepts(caller) ? own.get() : own.get().undecided();
  }

  /** Wanted while this member waits to be admitted. */
  public List<HeaderProbe> probes() {
    MessageHeader self = own.get();
    return isChoosing(self) && self.incarnation() > Incarnation.FIRST
        ? members.listedAddresses().stream()
            .map(at -> new HeaderProbe(at, HeaderProbe.ANY, HeaderProbe.INTERVAL, this::onSeen))
            .toList()
        : List.of();
  }

  /**
   * Asks the listed addresses at once. Each initial member draws its ID just before the first
   * election, which would otherwise have to wait for the next probe.
   *
   * @return whether this member {@link #accepts} the ID; never fails
   */
  public CompletableFuture<Boolean> lookFor(long clusterId) {
    CompletableFuture<Boolean> found = new CompletableFuture<>();
    CompletableFuture<?>[] responses =
        members.listedAddresses().stream()
            .map(headerAt)
            .map(response ->
                response.thenAccept(header -> {
                  header.ifPresent(this::onSeen);
                  if (accepts(clusterId)) {
                    found.complete(true);
                  }
                }))
            .toArray(CompletableFuture<?>[]::new);
    var _ =
        CompletableFuture.allOf(responses)
            .whenComplete((all, error) -> found.complete(accepts(clusterId)));
    return found;
  }

  private void onSeen(MessageHeader header) {
    if (header.hasEntries() || header.clusterId().id() != 0) {
      seen.add(header.clusterId().id());
    }
  }

  /** Called when a member of a cluster that is not accepted has announced its address. */
  public void onRejected(MemberId id, String address, long clusterId) {
    long now = ticker.nanos();
    Caller last = rejected;
    long first = last != null && last.clusterId == clusterId ? last.firstNanos : now;
    rejected = new Caller(MessageText.line(id + "=" + address, 400), clusterId, first, now);
    reason()
        .filter(any -> warnings.isDue())
        .ifPresent(reason ->
            log.warn(
                "not joining a cluster that is at none of the configured addresses store={} member={} reason={}",
                members.cluster(),
                members.self(),
                reason));
  }

  /** Why this member does not join the cluster that has called it; empty if there is none. */
  public Optional<String> reason() {
    return Optional.ofNullable(rejected)
        .filter(last -> last.lastNanos - last.firstNanos >= REPORT_AFTER.toNanos())
        .filter(last -> members.awaitsAdmission() && !accepts(last.clusterId))
        .map(last ->
            HealthReasons.NO_OWN_DATA
                + ", and the cluster that has called it ("
                + ClusterId.text(last.clusterId)
                + ") does not respond at any of its configured addresses "
                + members.listedAddresses()
                + ". If that is this member's cluster, add "
                + last.peer
                + " to its join or peers; otherwise correct the address that the other cluster has for "
                + members.self()
                + ". Then restart this member");
  }
}
