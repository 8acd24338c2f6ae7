package io.replistore.client.internal.route;

import io.replistore.api.error.NoLeaderException;
import io.replistore.api.internal.Log;
import io.replistore.client.internal.transport.Address;
import io.replistore.client.internal.transport.Connection;
import io.replistore.client.internal.transport.Target;
import io.replistore.client.internal.transport.Transport;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.gateway.shaded.etcd.HeaderPb.ResponseHeader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the one endpoint that gets all traffic. It stays until it fails, or until it is suspect
 * and another one responds. Only used on the loop.
 */
public final class Router implements Endpoint.Observer {
  private static final Log log = Slf4jLog.of(Router.class);
  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);
  private static final Duration STANDBY_PROBE_INTERVAL = Duration.ofSeconds(10);
  private static final Duration RESOLVE_INTERVAL = Duration.ofSeconds(30);

  private final Transport transport;
  private final Login login;
  private final Position position;
  private final List<Target> targets;

  /** The result for each target that has had one; empty if its name has never resolved. */
  private final Map<Target, List<Address>> resolved = new LinkedHashMap<>();

  private final Map<Address, Endpoint> endpoints = new LinkedHashMap<>();
  private final ClusterVote vote = new ClusterVote(endpoints.values());
  private final Set<Target> warned = new HashSet<>();
  private final List<Runnable> listeners = new ArrayList<>();

  /** The endpoint that was chosen last, even if it has failed since. */
  private @Nullable Endpoint chosen;

  private boolean isClosed;
  private long failedNanos;
  private boolean wasSearching = true;
  private boolean wasSlow;
  private @Nullable Long firstResponseNanos;

  public Router(List<Target> targets, Transport transport, Login login, Position position) {
    this.transport = transport;
    this.login = login;
    this.position = position;
    this.targets = new ArrayList<>(targets.stream().distinct().toList());
    Collections.shuffle(this.targets, ThreadLocalRandom.current());
    failedNanos = transport.loop().nanos();
  }

  /** Calls {@code listener} whenever an endpoint may have changed. */
  public void addListener(Runnable listener) {
    listeners.add(listener);
  }

  public void start() {
    targets.forEach(this::resolve);
  }

  /** The endpoint for requests; null if none is usable. */
  public @Nullable Endpoint current() {
    return chosen != null && chosen.state() == Endpoint.State.SERVING ? chosen : null;
  }

  /** Its connection; null if none is usable. */
  public @Nullable Connection connection() {
    Endpoint current = current();
    return current == null ? null : current.connection();
  }

  /** The endpoint for a read that needs no leader; null if none is known to be of this cluster. */
  @Nullable Endpoint reachable() {
    Endpoint current = current();
    return current != null
        ? current
        : endpoints.values().stream()
            .filter(one -> one.state() == Endpoint.State.NO_QUORUM && one.connection() != null)
            .filter(one -> position.cluster().mayBe(one.cluster()))
            .findFirst()
            .orElse(null);
  }

  /** The endpoint for a retry that needs its ID. During an upgrade, that may be a standby. */
  @Nullable Endpoint deduplicating() {
    Endpoint current = current();
    return current == null || current.ticket() != null
        ? current
        : endpoints.values().stream()
            .filter(one ->
                one.state() == Endpoint.State.SERVING
                    && !one.isSuspect()
                    && one.connection() != null)
            .filter(one -> one.cluster().equals(position.cluster()))
            .findFirst()
            .orElse(current);
  }

  public List<Endpoint> endpoints() {
    return List.copyOf(endpoints.values());
  }

  /** Why no endpoint is usable, with the most telling failure as its cause. */
  public NoLeaderException outage() {
    List<Endpoint> failed =
        endpoints.values().stream()
            .filter(one -> one.failure() != null)
            .sorted(Comparator.comparing(Endpoint::state))
            .toList();
    List<String> reasons = new ArrayList<>();
    failed.forEach(one -> reasons.add(one.address() + ": " + one.problem()));
    targets.stream()
        .filter(this::isUnresolvable)
        .forEach(target -> reasons.add(target + ": the name cannot be resolved"));
    String reason =
        reasons.isEmpty() ? "no endpoint has responded yet" : String.join("; ", reasons);
    Throwable cause = failed.isEmpty() ? null : failed.getFirst().failure();
    return failed.stream().anyMatch(one -> one.state() == Endpoint.State.NO_QUORUM)
        ? new NoLeaderException(reason, cause)
        : NoLeaderException.notConnected(reason, cause);
  }

  private boolean isUnresolvable(Target target) {
    return List.of().equals(resolved.get(target));
  }

  private void resolve(Target target) {
    var _ =
        transport
            .resolve(target)
            .exceptionally(failure -> List.of())
            .thenAccept(found -> onResolved(target, found));
  }

  /** A former address may be silent, so its probes are too slow to trigger the lookups. */
  private void resolveWhenDue(Target target, long resolvedNanos) {
    transport
        .loop()
        .schedule(
            PROBE_INTERVAL,
            () -> {
              boolean isDue =
                  isSearching()
                      || isUnresolvable(target)
                      || failedNanos - resolvedNanos > 0
                      || transport.loop().nanos() - resolvedNanos >= RESOLVE_INTERVAL.toNanos();
              if (isDue) {
                resolve(target);
              } else {
                resolveWhenDue(target, resolvedNanos);
              }
            });
  }

  private void onResolved(Target target, List<Address> found) {
    if (isClosed) {
      return;
    }
    resolveWhenDue(target, transport.loop().nanos());
    resolved.put(target, found);
    Set<Address> addresses =
        resolved.values().stream().flatMap(List::stream).collect(Collectors.toSet());
    // A name may drop an address that still works, as that of a pod which is not ready.
    for (Endpoint endpoint : endpoints()) {
      if (!addresses.contains(endpoint.address())
          && !endpoint.equals(current())
          && !endpoint.hasCalls()) {
        endpoints.remove(endpoint.address());
        endpoint.close();
      }
    }
    // The first to respond gets the traffic, so the order spreads clients over the endpoints.
    List<Address> shuffled = new ArrayList<>(addresses);
    Collections.shuffle(shuffled, ThreadLocalRandom.current());
    for (Address address : shuffled) {
      if (!endpoints.containsKey(address)) {
        Endpoint endpoint = new Endpoint(address, transport, login, position, this);
        endpoints.put(address, endpoint);
        endpoint.probe();
      }
    }
    notifyListeners();
  }

  @Override
  public boolean isSearching() {
    Endpoint current = current();
    return current == null || current.isSuspect();
  }

  /** No reason to keep searching, because all members may have the same kind of disk. */
  private boolean isSlow() {
    Endpoint current = current();
    return current != null && current.isSlow();
  }

  @Override
  public boolean onProbed(
      Endpoint endpoint, ResponseHeader header, Position.Floor floor, boolean isLinearizable) {
    ClusterIdentity cluster = endpoint.cluster();
    if (!vote.admits(position.cluster(), cluster)) {
      endpoint.fail(
          Endpoint.State.REJECTED,
          new IllegalStateException("it belongs to another cluster, with the ID " + cluster));
      return false;
    }
    if (position.clusterId() == 0 && !mayAdoptFirst(cluster)) {
      return false;
    }
    boolean isBetter =
        endpoint.isLastResort()
            ? current() == null
            : isSearching() || (isSlow() && !endpoint.isSlow());
    if (isBetter || !position.cluster().mayBe(cluster)) {
      choose(endpoint);
    }
    if (!endpoint.equals(chosen)) {
      // This reveals an etcd member that responds to probes, but has stopped applying.
      position.observe(header, floor, false);
      return false;
    }
    position.setNamespace(endpoint.namespace());
    position.observeProbe(cluster, header, floor, isLinearizable);
    // etcd responds to the probe from its own data, which may be stale or restored.
    return header.getRevision() < floor.revision();
  }

  /** Whether the endpoints that have yet to respond cannot outvote it, or have had their time. */
  private boolean mayAdoptFirst(ClusterIdentity cluster) {
    long now = transport.loop().nanos();
    if (firstResponseNanos == null) {
      firstResponseNanos = now;
    }
    long undecided =
        (long) targets.size()
            - resolved.size()
            + endpoints.values().stream()
                .filter(one -> one.failure() == null && !one.cluster().isKnown())
                .count();

    return vote.leadOf(cluster) > undecided || now - firstResponseNanos > PROBE_INTERVAL.toNanos();
  }

  @Override
  public boolean mayLogInAt(Endpoint endpoint) {
    return isSearching() || endpoint.equals(chosen);
  }

  private void choose(Endpoint next) {
    Endpoint old = chosen;
    if (next.equals(old)) {
      if (endpoints.values().stream()
          .noneMatch(other -> !other.equals(old) && other.state() == Endpoint.State.SERVING)) {
        next.onChosen(); // There is no better one to look for.
      }
      return;
    }
    chosen = next;
    next.onChosen();
    if (old == null) {
      log.info("connected endpoint={}", next.address());
    } else {
      log.info(
          "moved to another endpoint endpoint={} previous={} reason={}",
          next.address(),
          old.address(),
          old.problem());
      old.drain(true);
    }
  }

  @Override
  public void onChanged(Endpoint endpoint) {
    assert transport.loop().isCurrent();
    boolean isSearching = isSearching();
    if (endpoint.equals(current())) {
      endpoint.probeIn(isSearching ? endpoint.nextBackoff() : PROBE_INTERVAL);
    } else {
      endpoint.probeIn(
          isSearching ? endpoint.nextBackoff() : Backoff.jittered(STANDBY_PROBE_INTERVAL));
    }
    if ((isSearching && !wasSearching) || (isSlow() && !wasSlow)) {
      endpoints.values().stream()
          .filter(other -> !other.equals(endpoint))
          .forEach(other -> other.probeIn(Duration.ZERO));
    }
    if (isSearching || endpoint.failure() != null) {
      failedNanos = transport.loop().nanos();
    }
    if (!isSearching && endpoint.failure() != null) {
      warnIfNeverUsable(endpoint);
    }
    wasSearching = isSearching;
    wasSlow = isSlow();
    notifyListeners();
  }

  /** A typo in one endpoint would otherwise show only when the others fail. */
  private void warnIfNeverUsable(Endpoint failed) {
    Target target = failed.address().target();
    boolean wasUsable =
        endpoints.values().stream()
            .anyMatch(one ->
                one.address().target().equals(target) && position.cluster().mayBe(one.cluster()));
    if (!wasUsable && warned.add(target)) {
      log.warn(
          "an endpoint has not been usable since the start endpoint={} reason={}",
          target,
          failed.problem());
    }
  }

  private void notifyListeners() {
    listeners.forEach(Runnable::run);
  }

  public void close() {
    isClosed = true;
    endpoints.values().forEach(Endpoint::close);
  }
}
