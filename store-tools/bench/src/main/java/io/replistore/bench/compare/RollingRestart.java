package io.replistore.bench.compare;

import io.replistore.bench.compare.Deployment.Kind;
import io.replistore.bench.compare.Instance.Command;
import io.replistore.bench.compare.PacedPuts.Call;
import io.replistore.bench.engine.ScratchDirectory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Replaces the processes of three servers with TLS, the leader last, while callers put: a client
 * behind one address, a client with the list of endpoints, and the embedded member that was
 * replaced first. Each client keeps a JVM of its own.
 */
final class RollingRestart implements AutoCloseable {
  private static final int SIZE = 3;
  private static final int ATTEMPTS = 3;

  /** The pause before the first stop, and before and after that of the leader. */
  private static final long PAUSE_MILLIS = 1_000;

  private final ScratchDirectory scratch = new ScratchDirectory();
  private final Place place = Place.in(scratch.path()).withTls();
  private final Kind kind;
  private final long perSecond;
  private final Restartable servers;
  private final ChildProcess balancedClient;
  private final ChildProcess listClient;
  private final Balancer balancer;

  /** One for each server; they show which one the client with the list uses. */
  private final List<Balancer> endpoints = new ArrayList<>();

  private record Period(long begin, long end) {
    double longestOf(List<Call> calls) {
      return calls.stream()
          .filter(call -> call.end() >= begin && call.begin() <= end)
          .mapToDouble(Call::millis)
          .max()
          .orElseThrow();
    }
  }

  RollingRestart(Kind kind, long perSecond) throws Exception {
    this.kind = kind;
    this.perSecond = perSecond;
    servers =
        switch (kind) {
          case EMBEDDED, CACHED, BASELINE -> new GatewayMembers(kind, place);
          case CLIENT -> EtcdServers.replistore(place, SIZE);
          case ZOOKEEPER -> new ZooKeeperServers(place);
          case ETCD -> EtcdServers.etcd(place, SIZE);
        };
    balancedClient = Instance.start(kind);
    listClient = Instance.start(kind);
    balancer = new Balancer(servers.clientPort(0));
    for (int i = 0; i < SIZE; i++) {
      servers.awaitReady(i);
      endpoints.add(new Balancer(servers.clientPort(i)));
    }
  }

  /** Restarts all servers, and returns the value of each row. */
  Map<String, Double> measure() throws Exception {
    for (int i = 0; i < ATTEMPTS; i++) {
      Optional<Map<String, Double>> rows = attempt();
      if (rows.isPresent()) {
        return rows.get();
      }
    }
    throw new IllegalStateException(kind + ": " + ATTEMPTS + " turns in a row were discarded");
  }

  private Optional<Map<String, Double>> attempt() throws Exception {
    int leader = servers.leader();
    connectClients(leader);
    long begin = System.nanoTime();
    int first = (leader + 1) % SIZE;
    restart(first);
    ChildProcess member = servers instanceof GatewayMembers all ? all.instance(first) : null;
    if (member != null) {
      startPuts(member);
    }
    restart((leader + 2) % SIZE);
    boolean isValid = leadsAndServesClient(leader);
    Period stop = stopLeader(leader);
    start(leader);
    Period whole = new Period(begin, System.nanoTime());

    List<Call> embedded = member == null ? List.of() : stopPuts(member);
    List<Call> balanced = stopPuts(balancedClient);
    List<Call> listed = stopPuts(listClient);
    Command.CLOSE.query(balancedClient, "");
    Command.CLOSE.query(listClient, "");
    System.out.printf(
        "  took %.1f s; the %s restarted server leads%n",
        (whole.end - begin) / 1e9,
        List.of("first", "second", "last").get(Math.floorMod(servers.leader() - first, SIZE)));

    Map<String, Double> rows = new LinkedHashMap<>();
    if (member != null) {
      rows.put("leader stops, longest call on a member, ms", stop.longestOf(embedded));
    }
    rows.put("leader stops, longest call behind one address, ms", stop.longestOf(balanced));
    rows.put("leader stops, longest call with a list, ms", stop.longestOf(listed));
    rows.put(
        "whole restart, longest client call, ms",
        Math.max(whole.longestOf(balanced), whole.longestOf(listed)));
    Stream<Call> calls = Stream.of(embedded, balanced, listed).flatMap(List::stream);
    rows.put("failed calls", (double) calls.filter(Call::failed).count());
    if (!isValid) {
      System.out.println("  discarded, because leadership or the client had moved: " + rows);
      return Optional.empty();
    }
    return Optional.of(rows);
  }

  private void connectClients(int leader) throws Exception {
    balancer.routeTo(List.of(servers.clientPort(leader)));
    connect(balancedClient, List.of(balancer));
    routeTo(i -> true);
    connect(listClient, endpoints);
    Thread.sleep(PAUSE_MILLIS);
  }

  private void connect(ChildProcess client, List<Balancer> through) throws IOException {
    String scheme = kind == Kind.ZOOKEEPER ? "" : place.scheme();
    String addresses =
        through.stream().map(one -> scheme + one.address()).collect(Collectors.joining(","));
    Kind library = kind.isEmbedded() ? Kind.CLIENT : kind;
    Command.OPEN.query(client, new Instance.Location(library, place, 0, addresses));
    startPuts(client);
  }

  private void startPuts(ChildProcess caller) throws IOException {
    Command.LOAD.query(caller, place);
    Command.START_PUTS.query(caller, perSecond);
  }

  private static List<Call> stopPuts(ChildProcess caller) throws IOException {
    Command.STOP_PUTS.query(caller, "");
    return PacedPuts.callsOf(caller);
  }

  /** Observes the traffic for one pause. */
  private boolean leadsAndServesClient(int index) throws Exception {
    balancer.resetTraffic();
    endpoints.forEach(Balancer::resetTraffic);
    Thread.sleep(PAUSE_MILLIS);
    long balanced = Balancer.percentTo(servers.clientPort(index), List.of(balancer));
    long listed = Balancer.percentTo(servers.clientPort(index), endpoints);
    System.out.printf(
        "  traffic to the leader: %d %% behind one address, %d %% with a list%n", balanced, listed);
    return balanced > 50 && servers.leader() == index;
  }

  private Period stopLeader(int index) throws Exception {
    long begin = System.nanoTime();
    stop(index);
    Thread.sleep(PAUSE_MILLIS);
    return new Period(begin, System.nanoTime());
  }

  private void restart(int index) throws Exception {
    stop(index);
    start(index);
  }

  private void stop(int index) throws Exception {
    routeTo(i -> i != index);
    servers.stop(index);
  }

  private void start(int index) throws Exception {
    servers.start(index);
    servers.awaitReady(index);
    routeTo(i -> true);
  }

  private void routeTo(IntPredicate isReady) {
    balancer.routeTo(
        IntStream.range(0, SIZE).filter(isReady).mapToObj(servers::clientPort).toList());
  }

  @Override
  public void close() throws Exception {
    balancedClient.kill();
    listClient.kill();
    balancer.close();
    for (Balancer endpoint : endpoints) {
      endpoint.close();
    }
    servers.processes().forEach(ProcessHandle::destroyForcibly);
    servers.close();
    scratch.close();
  }
}
