package io.replistore.simulator.campaign;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.client.internal.Client;
import io.replistore.client.internal.transport.Target;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.remote.SimulatedGateway;
import io.replistore.simulator.remote.SimulatedTransport;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The processes that use the cluster through gateways, and those gateways. */
public final class Clients {
  /** How a client finds the gateways. */
  public enum Routing {
    /** One name, with an address for each member. */
    HEADLESS_SERVICE,
    /** One address, at which each connection reaches any member. */
    LOAD_BALANCER
  }

  private static final Target SERVICE = new Target("store.test", 2379);
  private static final InetAddress BALANCER = address(0);

  private final Simulation simulation;
  private final Dice dice;
  private final Plan plan;
  private final SimulatedCluster cluster;
  private final Map<SimulatedProcess, ReplicatedStore> stores = new HashMap<>();
  private final List<SimulatedProcess> processes = new ArrayList<>();
  private final Map<String, InetAddress> addresses = new HashMap<>();
  private final Map<ReplicatedStore, SimulatedGateway> gateways = new IdentityHashMap<>();

  Clients(Simulation simulation, Plan plan, SimulatedCluster cluster) {
    this.simulation = simulation;
    this.plan = plan;
    this.cluster = cluster;
    dice = new Dice(simulation);
  }

  /** Starts the clients of the plan. {@code application} runs at each start of one. */
  public void start(BiConsumer<SimulatedProcess, ReplicatedStore> application) {
    for (Routing routing : plan.clients()) {
      processes.add(
          simulation.process(
              "client-" + processes.size(),
              process -> {
                ReplicatedStore store = open(process.name(), routing);
                stores.put(process, store);
                application.accept(process, store);
              }));
    }
  }

  private ReplicatedStore open(String name, Routing routing) {
    return Client.open(
        new Client.Settings(
            MemberId.of(name),
            List.of(SERVICE),
            Optional.empty(),
            Optional.empty(),
            plan.tuning().ofClient()),
        blocking ->
            new SimulatedTransport(
                name,
                target -> routing == Routing.LOAD_BALANCER ? List.of(BALANCER) : servers(),
                ip -> ip.equals(BALANCER) ? dice.pick(servers()) : ip));
  }

  private List<InetAddress> servers() {
    return cluster.members().stream().map(member -> addressOf(member.name())).toList();
  }

  private InetAddress addressOf(String member) {
    return addresses.computeIfAbsent(member, first -> address(addresses.size() + 1));
  }

  private static InetAddress address(int number) {
    try {
      return InetAddress.getByAddress(new byte[] {10, 1, 0, (byte) number});
    } catch (UnknownHostException e) {
      throw new AssertionError(e);
    }
  }

  /** Runs in the process of a member. */
  public void openGateway(ReplicatedStore member) {
    if (!plan.clients().isEmpty()) {
      gateways.put(member, new SimulatedGateway(member, addressOf(member.cluster().self().name())));
    }
  }

  /** Runs in the process of a member. */
  public void closeGateway(ReplicatedStore member) {
    Optional.ofNullable(gateways.remove(member)).ifPresent(SimulatedGateway::close);
  }

  public boolean hasGateway(ReplicatedStore store) {
    return gateways.containsKey(store);
  }

  public List<SimulatedProcess> processes() {
    return List.copyOf(processes);
  }

  /** Every process that runs the application: the members, and then the clients. */
  public List<SimulatedProcess> instances() {
    return Stream.<SimulatedProcess>concat(cluster.members().stream(), processes.stream()).toList();
  }

  public SimulatedProcess instanceOf(ReplicatedStore store) {
    String name = store.cluster().self().name();
    return instances().stream()
        .filter(instance -> instance.name().equals(name))
        .findAny()
        .orElseThrow();
  }

  /** The store of a member or a client. Waits while the process is starting. */
  public ReplicatedStore storeOf(SimulatedProcess instance) {
    if (instance instanceof SimulatedMember member) {
      return member.store();
    }
    while (!stores.containsKey(instance)) {
      simulation.sleep(Duration.ofMillis(5));
    }
    return stores.get(instance);
  }

  /** Kills a member or a client, and starts it again a little later. */
  public void crash(SimulatedProcess instance) {
    instance.kill();
    stores.remove(instance);
    dice.sleepUpTo(2_000);
    instance.restart();
  }
}
