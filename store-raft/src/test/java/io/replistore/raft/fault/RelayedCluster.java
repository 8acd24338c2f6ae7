package io.replistore.raft.fault;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.OwnThread;
import io.replistore.core.Relays;
import io.replistore.history.Operation.Incarnation;
import io.replistore.history.traffic.Endpoint;
import io.replistore.history.traffic.StoreEndpoint;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/**
 * Three members opened as in production, on disk and on TCP, behind {@link Relays}. Each has its
 * own network thread, so they take the inline append path, which a {@code TestCluster} never does.
 */
final class RelayedCluster implements FaultCluster {
  private static final List<String> NAMES = List.of("member-a", "member-b", "member-c");
  private static final String LOOPBACK = "127.0.0.1";

  private record Running(ReplicatedStore store, StoreEndpoint endpoint) {}

  private final Path root;
  private final FaultRun run;
  private final UnaryOperator<RaftStoreConfig.Builder> options;
  private final List<Integer> relayPorts = LoopbackPorts.free(NAMES.size());
  private final List<Integer> bindPorts = LoopbackPorts.free(NAMES.size());
  private final Relays relays = new Relays(NAMES);
  private final Map<String, Running> running = new ConcurrentHashMap<>();
  private int incarnations;

  RelayedCluster(Path root, FaultRun run, UnaryOperator<RaftStoreConfig.Builder> options) {
    this.root = root;
    this.run = run;
    this.options = options;
    try {
      for (int i = 0; i < NAMES.size(); i++) {
        relays.listen(NAMES.get(i), relayPorts.get(i), bindPorts.get(i));
      }
      heal();
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  @Override
  public List<Fault> faults() {
    return List.of(
        new Fault("isolate the leader", random -> isolate(leader(random))),
        new Fault("stall the leader's inbound links", random -> dropInbound(leader(random))),
        new Fault("stall the leader's outbound links", random -> dropOutbound(leader(random))),
        new Fault("isolate the leader during a transfer", this::isolateDuringTransfer),
        new Fault("reset all connections", random -> relays.reset()),
        new Fault("restart the leader", random -> stop(leader(random))));
  }

  private void isolate(String member) {
    dropInbound(member);
    dropOutbound(member);
  }

  private void dropInbound(String member) {
    NAMES.forEach(other -> relays.stall(other, member));
  }

  private void dropOutbound(String member) {
    NAMES.forEach(other -> relays.stall(member, other));
  }

  private void isolateDuringTransfer(Random random) {
    String leader = leader(random);
    MemberId target = MemberId.of(NAMES.get((NAMES.indexOf(leader) + 1) % NAMES.size()));
    ReplicatedStore store = running.get(leader).store();
    // The transfer may fail; only the history matters.
    var _ = OwnThread.run(() -> store.cluster().transferLeadership(target));
    LockSupport.parkNanos(random.nextLong(TimeUnit.MILLISECONDS.toNanos(8)));
    isolate(leader);
  }

  private String leader(Random random) {
    String any = NAMES.get(random.nextInt(NAMES.size()));
    return NAMES.stream()
        .filter(name -> running.get(name).store().status().isLeader())
        .findFirst()
        .orElse(any);
  }

  private void start(String name) {
    RaftStoreConfig.Builder config =
        RaftStoreConfig.builder()
            .clusterName("relayed")
            .self(name, address(name))
            .peers(NAMES.stream().map(peer -> peer + "=" + address(peer)).toArray(String[]::new))
            .bindHost(LOOPBACK)
            .bindPort(bindPorts.get(NAMES.indexOf(name)))
            .dataDirectory(root.resolve(name))
            .snapshotEntries(60)
            .electionTimeout(Duration.ofMillis(300))
            .limits(StoreLimits.builder().leaseTtlMin(Duration.ofMillis(400)).build());
    ReplicatedStore store = RaftStore.open(options.apply(config).build());
    StoreEndpoint endpoint = new StoreEndpoint(new Incarnation(name, ++incarnations), store);
    running.put(name, new Running(store, endpoint));
    run.wholeWatches().opened(endpoint);
  }

  private String address(String name) {
    return LOOPBACK + ":" + relayPorts.get(NAMES.indexOf(name));
  }

  private void stop(String name) {
    Running member = running.remove(name);
    member.store().close();
    run.recorder().lost(member.endpoint());
  }

  @Override
  public List<String> names() {
    return NAMES;
  }

  @Override
  public Optional<Endpoint> find(String name) {
    return Optional.ofNullable(running.get(name)).map(Running::endpoint);
  }

  @Override
  public void heal() {
    relays.heal();
    NAMES.stream().filter(name -> !running.containsKey(name)).forEach(this::start);
  }

  @Override
  public void restartAll() {
    NAMES.forEach(this::stop);
    heal();
  }

  @Override
  public void close() {
    running.values().forEach(member -> member.store().close());
    relays.close();
  }
}
