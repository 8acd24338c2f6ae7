package io.replistore.simulator.campaign;

import io.replistore.core.BackupFolder;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.simulator.ClusterOptions;
import io.replistore.simulator.Internals;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.fault.SmallVolumes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The processes and their configuration, as an operator maintains them. A process reads its
 * configuration when it starts, and options are never removed.
 */
public final class Deployment {
  public static final String CLUSTER_NAME = "mixed";

  public final Plan plan;
  public final SimulatedCluster cluster;
  public final BackupFolder backups;
  public final Clients clients;
  private final Simulation simulation;

  /** Includes retired members, which stay in the lists of the others. */
  private final Map<String, String> addresses = new HashMap<>();

  private final Map<SimulatedMember, Consumer<RaftStoreConfig>> commands = new HashMap<>();
  private List<String> founders = List.of();
  private final List<String> addedPeers = new ArrayList<>();
  private @Nullable String recoveryPoint;
  private @Nullable Duration rollbackWindow;
  private BiConsumer<String, RaftStoreConfig.Builder> options = (name, config) -> {};
  private Consumer<String> onOpening = name -> {};
  private boolean isBootstrapped;
  private int usedAddresses;

  public Deployment(Simulation simulation, Plan plan, ClusterOptions.Application application) {
    this.simulation = simulation;
    this.plan = plan;
    backups = new BackupFolder(simulation.process("backups", process -> {}).disk().directory());
    cluster = Internals.emptyCluster(simulation, application);
    clients = new Clients(simulation, plan, cluster);
  }

  /** Adds a process that is down. It joins the cluster unless it becomes a founder. */
  public SimulatedMember add() {
    return add(nameOf(addresses.size()));
  }

  public SimulatedMember add(String name) {
    addresses.put(name, newAddress());
    SimulatedMember added =
        Internals.add(cluster, name, config -> prepare(name, configure(name, config)));
    if (plan.hasSmallVolumes()) {
      Internals.resizeDisk(added, SmallVolumes.sufficientSize(new Dice(simulation)), 0);
    }
    return added;
  }

  private static String nameOf(int number) {
    return String.valueOf((char) ('a' + number % 26)).repeat(1 + number / 26);
  }

  public String newAddress() {
    usedAddresses++;
    return plan.isLoopback()
        ? "127.0.0.1:" + (7000 + usedAddresses)
        : "10.0.0." + usedAddresses + ":7400";
  }

  public String addressOf(SimulatedMember member) {
    return addresses.get(member.name());
  }

  /** Takes effect at the next start of {@code member}. */
  public void move(SimulatedMember member) {
    addresses.put(member.name(), newAddress());
    simulation.note(member + " moves to " + addressOf(member));
  }

  public void setFounders(List<SimulatedMember> members) {
    founders = members.stream().map(SimulatedMember::name).toList();
    addedPeers.clear();
  }

  /** Takes effect at the next start of each founder. */
  public void addToPeers(SimulatedMember member) {
    simulation.note("operator: adds " + member + " to peers");
    addedPeers.add(member.name());
  }

  public boolean isFounder(SimulatedMember member) {
    return founders.contains(member.name());
  }

  public int founderCount() {
    return founders.size();
  }

  /** As an operator who wants an empty cluster. */
  public void deleteBackups() {
    try {
      for (String file : backups.list()) {
        backups.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** While false, {@code neverBootstraps} is not set. */
  public void setBootstrapped(boolean isDone) {
    isBootstrapped = isDone;
  }

  /** Overrides the options of the plan, by the name of the member. */
  public void setOptions(BiConsumer<String, RaftStoreConfig.Builder> byName) {
    options = byName;
  }

  public void finalizeUpgradeAfter(Duration window) {
    simulation.note("operator: sets finalizeUpgradeAfter=" + window);
    rollbackWindow = window;
  }

  public void forceNewCluster(String point) {
    simulation.note("operator: sets forceNewCluster=" + point);
    recoveryPoint = point;
  }

  /**
   * Whether empty members never bootstrap a second cluster while {@code survivor} is unreachable.
   */
  public boolean waitsFor(SimulatedMember survivor) {
    return isFounder(survivor) || (plan.neverBootstraps() && !plan.restores());
  }

  /**
   * Runs {@code command} in the process before its store is opened, until it has completed once.
   */
  public void beforeOpen(SimulatedMember member, Consumer<RaftStoreConfig> command) {
    commands.put(member, command);
  }

  /** {@code listener} gets the name of each member that is about to open, in its process. */
  void onOpening(Consumer<String> listener) {
    onOpening = listener;
  }

  private RaftStoreConfig.Builder prepare(String name, RaftStoreConfig.Builder config) {
    onOpening.accept(name); // First, because a member no longer leads during an operator's command.
    for (SimulatedMember member : List.copyOf(commands.keySet())) {
      if (member.name().equals(name)) {
        commands.get(member).accept(config.build());
        commands.remove(member);
      }
    }
    return config;
  }

  private RaftStoreConfig.Builder configure(String name, RaftStoreConfig.Builder config) {
    return configure(name, addresses.get(name), config);
  }

  /** The configuration of member {@code name} if it ran at {@code address}. */
  public RaftStoreConfig.Builder configure(
      String name, String address, RaftStoreConfig.Builder config) {
    config.clusterName(CLUSTER_NAME).self(name, address).allowPlaintextOutsideLoopback();
    plan.tuning().applyTo(config);
    Function<String, String> entry =
        one -> one + "=" + (one.equals(name) ? address : addresses.get(one));
    if (plan.discovers()) {
      config.initialMembers(founders.toArray(String[]::new)).discover(this::discover);
    } else if (founders.contains(name)) {
      config.peers(peersOf(name).map(entry).toArray(String[]::new));
    } else {
      config.join(names().filter(other -> !other.equals(name)).map(entry).toArray(String[]::new));
    }
    plan.gracePeriod()
        .ifPresent(gracePeriod ->
            config
                .voters(plan.voters())
                .autopilotGracePeriod(gracePeriod)
                .zone("zone-" + name.charAt(0) % 3));
    if (founders.contains(name) && plan.neverBootstraps() && isBootstrapped) {
      config.neverBootstraps();
    }
    if (founders.contains(name) && plan.restores()) {
      config.restoreFrom(backups);
    }
    if (rollbackWindow != null) {
      config.finalizeUpgradeAfter(rollbackWindow);
    }
    options.accept(name, config);
    return recoveryPoint == null ? config : config.forceNewCluster(recoveryPoint);
  }

  /** An empty founder joins only through its {@code peers}, so they must include a member. */
  private Stream<String> peersOf(String founder) {
    boolean isLast =
        founders.size() > 1 && names().filter(founders::contains).allMatch(founder::equals);
    // An operator who edits the list also drops the retired members.
    return isLast || !addedPeers.isEmpty()
        ? names().filter(one -> isLast || founders.contains(one) || addedPeers.contains(one))
        : founders.stream();
  }

  private Stream<String> names() {
    return cluster.members().stream().map(SimulatedMember::name);
  }

  private List<String> discover() {
    return names().map(addresses::get).toList();
  }
}
