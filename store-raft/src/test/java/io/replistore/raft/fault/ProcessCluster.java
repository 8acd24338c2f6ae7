package io.replistore.raft.fault;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.replistore.api.error.StoreException;
import io.replistore.core.LoopDisk;
import io.replistore.core.LoopbackPorts;
import io.replistore.history.Operation.Incarnation;
import io.replistore.history.traffic.Endpoint;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Three members in separate processes, over loopback. They can be killed, or start with a released
 * version and switch between that and this version.
 */
final class ProcessCluster implements FaultCluster {
  private static final int SIZE = 3;
  private static final String LOOPBACK = "127.0.0.1";
  private static final String THIS_VERSION = System.getProperty("java.class.path");

  private final ObjectMapper json = new ObjectMapper();
  private final Path root;
  private final Optional<FaultRun> run;
  private final Map<String, LoopDisk> disks;
  private final String released;
  private final Set<String> onRelease = new HashSet<>();
  private final Set<String> keptDown = new HashSet<>();
  private final Map<String, Integer> ports = new TreeMap<>();
  private final Map<String, ProcessEndpoint> open = new ConcurrentHashMap<>();
  private int incarnations;

  ProcessCluster(Path root, FaultRun run) {
    this(root, run, Map.of());
  }

  /**
   * @param disks the members' disks; if there are any, faults are power failures
   */
  ProcessCluster(Path root, FaultRun run, Map<String, LoopDisk> disks) {
    this(root, Optional.of(run), disks, "", Set.of());
  }

  /**
   * Members that run with the class path {@code released} until they are upgraded.
   *
   * @param run records their history, unless it is empty
   */
  static ProcessCluster ofRelease(Path root, Optional<FaultRun> run, String released) {
    return new ProcessCluster(root, run, Map.of(), released, Set.of());
  }

  /** As above, without a history. The members {@code down} are {@linkplain #keepDown kept down}. */
  static ProcessCluster ofRelease(Path root, String released, Set<String> down) {
    return new ProcessCluster(root, Optional.empty(), Map.of(), released, down);
  }

  private ProcessCluster(
      Path root,
      Optional<FaultRun> run,
      Map<String, LoopDisk> disks,
      String released,
      Set<String> down) {
    keptDown.addAll(down);
    this.root = root;
    this.run = run;
    this.disks = disks;
    this.released = released;
    List<Integer> free = LoopbackPorts.free(SIZE);
    for (int i = 0; i < SIZE; i++) {
      String name = String.valueOf((char) ('a' + i));
      ports.put(name, free.get(i));
      if (!released.isEmpty()) {
        onRelease.add(name);
      }
    }
    try {
      heal();
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  Path dataDirectory(String name) {
    return (disks.containsKey(name) ? disks.get(name).root() : root.resolve(name)).resolve("data");
  }

  private MemberProcess launch(String name) {
    ObjectNode config = peer(name).put("data", dataDirectory(name).toString());
    if (!released.isEmpty()) {
      // The application does not retry, so its requests must outlast the stalls of a busy machine.
      config.put("request_ms", 60_000).put("election_ms", 2_000);
      config.put("snapshot_every", 100).put("upgraded", !onRelease.contains(name));
    }
    ArrayNode peers = config.putArray("peers");
    ports.keySet().forEach(peer -> peers.add(peer(peer)));
    String classPath = onRelease.contains(name) ? released : THIS_VERSION;
    return new MemberProcess(classPath, config, root.resolve(name), root.resolve(name + ".log"));
  }

  private ObjectNode peer(String name) {
    return json.createObjectNode()
        .put("name", name)
        .put("ip", LOOPBACK)
        .put("port", ports.get(name));
  }

  @Override
  public List<String> names() {
    return List.copyOf(ports.keySet());
  }

  @Override
  public Optional<Endpoint> find(String name) {
    return Optional.ofNullable(open.get(name));
  }

  /** Starts all stopped members concurrently. */
  @Override
  public void heal() {
    Map<String, MemberProcess> starting = new TreeMap<>();
    names().stream()
        .filter(name -> !open.containsKey(name) && !keptDown.contains(name))
        .forEach(name -> starting.put(name, launch(name)));
    starting.forEach((name, process) -> {
      ProcessEndpoint endpoint =
          new ProcessEndpoint(new Incarnation(name, ++incarnations), process);
      open.put(name, endpoint);
      process.awaitReady();
      run.ifPresent(recording -> recording.wholeWatches().opened(endpoint));
    });
  }

  /** Kills a member, which {@link #heal} does not start until {@link #startAll}. */
  void keepDown(String name) {
    keptDown.add(name);
    kill(name);
  }

  void startAll() {
    keptDown.clear();
    heal();
  }

  void kill(String name) {
    ProcessEndpoint endpoint = open.remove(name);
    if (endpoint != null) {
      LoopDisk disk = disks.get(name);
      if (disk != null) {
        disk.losePower();
      }
      endpoint.kill();
      run.ifPresent(recording -> recording.recorder().lost(endpoint));
      if (disk != null) {
        disk.restorePower();
      }
    }
  }

  private String any(Random random) {
    return names().get(random.nextInt(SIZE));
  }

  private String leader(Random random) {
    for (Map.Entry<String, ProcessEndpoint> each : open.entrySet()) {
      try {
        if (each.getValue().isLeader()) {
          return each.getKey();
        }
      } catch (StoreException e) {
        // A member that does not respond is not the leader.
      }
    }
    return any(random);
  }

  ProcessEndpoint member(String name) {
    return open.get(name);
  }

  /** Kills a member, which restarts with this version if it ran the release, and vice versa. */
  void switchRelease(String name) {
    member(name).checkRunning();
    if (!onRelease.remove(name)) {
      onRelease.add(name);
    }
    kill(name);
  }

  /** Transfers leadership to a member. */
  void lead(String name) {
    await(name + " as the leader")
        .ignoreExceptionsInstanceOf(StoreException.class)
        .untilAsserted(member(name)::lead);
  }

  @Override
  public List<Fault> faults() {
    return List.of(
        new Fault("kill all", random -> names().forEach(this::kill)),
        new Fault("kill the leader", random -> kill(leader(random))),
        new Fault("kill one", random -> kill(any(random))),
        new Fault(
            "kill two",
            random -> {
              kill(leader(random));
              kill(any(random));
            }));
  }

  @Override
  public void restartAll() {
    names().forEach(this::kill);
    heal();
  }

  @Override
  public void close() {
    open.values().forEach(ProcessEndpoint::kill);
  }
}
