package io.replistore.client.internal.route;

import io.replistore.api.error.NoLeaderException;
import io.replistore.client.internal.transport.Address;
import io.replistore.client.internal.transport.Connection;
import io.replistore.client.internal.transport.Target;
import io.replistore.client.internal.transport.Transport;
import io.replistore.core.time.Backoff;
import io.replistore.gateway.shaded.etcd.HeaderPb.ResponseHeader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the one endpoint that gets all traffic. It stays until it fails, or until it is suspect
 * and another one responds. Only used on the loop.
 */
public final class Router implements Endpoint.Observer {
  private static final Logger log = LoggerFactory.getLogger(Router.class);
  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);
  private static final Duration STANDBY_PROBE_INTERVAL = Duration.ofSeconds(10);

  /** How long the calls in flight may take after the traffic has moved. */
  private static final Duration DRAIN = Duration.ofMillis(400);

  private final Transport transport;
  private final Login login;
  private final Position position;
  private final Resolver resolver;
  private final Map<Address, Endpoint> endpoints = new LinkedHashMap<>();
  private final List<Runnable> listeners = new ArrayList<>();

  /** The endpoint that was chosen last, even if it has failed since. */
  private @Nullable Endpoint chosen;

  private boolean wasSearching = true;

  public Router(List<Target> targets, Transport transport, Login login, Position position) {
    this.transport = transport;
    this.login = login;
    this.position = position;
    this.resolver = new Resolver(targets, transport, this::onResolved);
  }

  /** Calls {@code listener} whenever an endpoint may have changed. */
  public void addListener(Runnable listener) {
    listeners.add(listener);
  }

  public void start() {
    resolver.start();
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
            .filter(one -> one.lastHeader().getClusterId() == position.clusterId())
            .findFirst()
            .orElse(null);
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
    failed.forEach(
        one ->
            reasons.add(one.address() + ": " + Objects.requireNonNull(one.failure()).getMessage()));
    reasons.addAll(resolver.failures());
    return new NoLeaderException(
        reasons.isEmpty() ? "no endpoint has responded yet" : String.join("; ", reasons),
        failed.isEmpty() ? null : failed.get(0).failure());
  }

  private void onResolved(Set<Address> addresses) {
    // A name may drop an address that still works, as that of a pod which is not ready.
    for (Endpoint endpoint : endpoints()) {
      if (!addresses.contains(endpoint.address()) && !endpoint.equals(current())) {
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

  private boolean isSearching() {
    Endpoint current = current();
    return current == null || current.isSuspect();
  }

  @Override
  public boolean onProbed(
      Endpoint endpoint, ResponseHeader header, Position.Floor floor, boolean isLinearizable) {
    long cluster = header.getClusterId();
    if (position.clusterId() != 0 && cluster != position.clusterId() && !isMajority(cluster)) {
      endpoint.fail(
          Endpoint.State.REJECTED,
          new IllegalStateException(
              "it belongs to another cluster, with the ID " + Long.toHexString(cluster)));
      return false;
    }
    if (isSearching() || cluster != position.clusterId()) {
      choose(endpoint);
    }
    if (!endpoint.equals(chosen)) {
      return false;
    }
    position.observeProbe(header, floor, isLinearizable);
    // etcd responds to the probe from its own data, which may be stale or restored.
    return header.getRevision() < floor.revision();
  }

  /** One wrong address among several must not take this client to another cluster. */
  private boolean isMajority(long cluster) {
    List<Long> known =
        endpoints.values().stream()
            .map(one -> one.lastHeader().getClusterId())
            .filter(id -> id != 0)
            .toList();
    return 2L * Collections.frequency(known, cluster) > known.size();
  }

  private void choose(Endpoint next) {
    Endpoint old = chosen;
    if (next.equals(old)) {
      return;
    }
    chosen = next;
    next.onChosen();
    log.info(
        "using an endpoint endpoint={} previous={}",
        next.address(),
        old == null ? "none" : old.address());
    if (old != null) {
      transport
          .loop()
          .schedule(
              DRAIN,
              () -> {
                if (!old.equals(chosen)) {
                  old.disconnect();
                }
              });
    }
  }

  @Override
  public void onChanged(Endpoint endpoint) {
    boolean isSearching = isSearching();
    if (endpoint.equals(current())) {
      endpoint.probeIn(isSearching ? endpoint.nextBackoff() : PROBE_INTERVAL);
    } else {
      endpoint.probeIn(
          isSearching ? endpoint.nextBackoff() : Backoff.jittered(STANDBY_PROBE_INTERVAL));
    }
    if (isSearching && !wasSearching) {
      endpoints.values().stream()
          .filter(other -> !other.equals(endpoint))
          .forEach(other -> other.probeIn(Duration.ZERO));
    }
    if (isSearching) {
      resolver.refresh();
    }
    wasSearching = isSearching;
    notifyListeners();
  }

  private void notifyListeners() {
    listeners.forEach(Runnable::run);
  }

  public void close() {
    resolver.close();
    endpoints.values().forEach(Endpoint::close);
  }
}
