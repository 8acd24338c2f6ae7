package io.replistore.bench.compare;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.replistore.bench.compare.ChildProcess.Image;
import io.replistore.bench.compare.Instance.Command;
import io.replistore.bench.engine.ScratchDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Three {@link Instance}s of an application, and the three servers that they need, if any. */
final class Deployment implements AutoCloseable {
  /** The system property that names a directory with the jars of an earlier release. */
  static final String BASELINE = "bench.baseline";

  /** A rate that one blocking caller reaches in every system, also with network delay. */
  private static final int WRITER_PUTS_PER_SECOND = 250;

  private static final int SIZE = 3;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** What the application uses. */
  enum Kind {
    EMBEDDED("Replistore"),
    CACHED("Replistore, AOT cache"),
    BASELINE("baseline"),
    CLIENT("RemoteStore"),
    ZOOKEEPER("ZooKeeper"),
    ETCD("etcd");

    final String title;

    Kind(String title) {
      this.title = title;
    }

    /** Changes a Java command so that it runs this release, with its AOT cache if it has one. */
    List<String> withClassPath(List<String> command) {
      if (this == BASELINE) {
        command.set(command.indexOf("-cp") + 1, baselineClassPath());
      }
      return this == CACHED ? Image.withAotCache(command, Replistore.Training.class) : command;
    }

    boolean isEmbedded() {
      return this == EMBEDDED || this == CACHED || this == BASELINE;
    }

    boolean isAvailable() {
      return switch (this) {
        case BASELINE -> !System.getProperty(Deployment.BASELINE, "").isEmpty();
        case ETCD -> Target.ETCD.available();
        default -> true;
      };
    }
  }

  /** The throughput of a run, and the cost of an operation in all processes together. */
  record Sample(double perSecond, double cpuMicros, double contextSwitches) {}

  private final ScratchDirectory scratch = new ScratchDirectory();
  private final DelayedLink link;
  private final List<ChildProcess> instances = new ArrayList<>();
  private final Kind kind;
  private final boolean hasTls;
  private Scenario scenario;
  private Servers servers =
      new Servers(List.of("", "", ""), List.of(), () -> Instance.leader(instances), () -> {});
  private @Nullable Place openedAt;
  private long loadMillis;

  private record Servers(
      List<String> addresses,
      List<ProcessHandle> processes,
      Callable<Integer> leader,
      AutoCloseable owner) {}

  /** Starts all processes, and loads the data. */
  Deployment(Kind kind, Scenario scenario, DelayedLink link, boolean hasTls) throws Exception {
    this.hasTls = hasTls;
    this.kind = kind;
    this.scenario = scenario;
    this.link = link;
    for (int i = 0; i < SIZE; i++) {
      instances.add(Instance.start(kind));
    }
    openStore();
  }

  /** Replaces the store if necessary. The JVMs stay warm, except those of {@code store-server}. */
  void changeTo(Scenario next) throws Exception {
    boolean isReplaced = scenario.needsOwnStore() || next.needsOwnStore();
    scenario = next;
    if (isReplaced) {
      runOnAll(Command.CLOSE, i -> "");
      openStore();
    }
  }

  private void openStore() throws Exception {
    Place plain = Place.in(Files.createTempDirectory(scratch.path(), "store"));
    Place direct = hasTls ? plain.withTls() : plain;
    Place place = scenario == Scenario.DELAYED_DEPLOYMENT ? direct.behind(link) : direct;
    servers = serversAt(place);
    openAt(place);
  }

  /** Replaces all JVMs of the application. Embedded members keep their data. */
  void restart() throws Exception {
    runOnAll(Command.CLOSE, i -> "");
    for (int i = 0; i < SIZE; i++) {
      instances.get(i).kill();
      instances.set(i, Instance.start(kind));
    }
    openAt(Objects.requireNonNull(openedAt));
  }

  private void openAt(Place place) throws Exception {
    openedAt = place;
    runOnAll(Command.OPEN, i -> new Instance.Location(kind, place, i, servers.addresses.get(i)));
    for (ChildProcess instance : instances) {
      Command.LOAD.query(instance, place); // one at a time, so only the first writes
    }
  }

  private Servers serversAt(Place place) throws Exception {
    if (servers.owner instanceof ZooKeeperServers zooKeeper) {
      zooKeeper.moveTo(place);
      return of(zooKeeper);
    }
    stopServers();
    return switch (kind) {
      case EMBEDDED, CACHED, BASELINE -> servers;
      case CLIENT -> of(EtcdServers.replistore(place, SIZE));
      case ETCD -> of(EtcdServers.etcd(place, SIZE));
      case ZOOKEEPER -> of(new ZooKeeperServers(place));
    };
  }

  private void runOnAll(Command command, IntFunction<Object> argument) throws IOException {
    for (int i = 0; i < SIZE; i++) {
      command.send(instances.get(i), argument.apply(i));
    }
    for (ChildProcess instance : instances) {
      instance.receive();
    }
  }

  private static Servers of(EtcdServers etcd) {
    return new Servers(etcd.endpoints(), etcd.processes(), etcd::leader, etcd);
  }

  private static Servers of(ZooKeeperServers zooKeeper) {
    return new Servers(zooKeeper.addresses(), zooKeeper.processes(), zooKeeper::leader, zooKeeper);
  }

  /** The jars of the baseline come first, so they hide today's classes. */
  private static String baselineClassPath() {
    return Path.of(System.getProperty(BASELINE))
        + File.separator
        + "*"
        + File.pathSeparator
        + Image.CLASS_PATH;
  }

  /** The instance that embeds a follower or is connected to one. */
  ChildProcess follower() throws Exception {
    return instances.get((servers.leader.call() + 1) % SIZE);
  }

  /** The instance that is neither at the leader nor the {@link #follower}. */
  ChildProcess otherFollower() throws Exception {
    return instances.get((servers.leader.call() + 2) % SIZE);
  }

  /** How long {@link #measure} has kept these JVMs busy. */
  long loadMillis() {
    return loadMillis;
  }

  /** Runs the callers of {@code row}; empty if that is unsupported. */
  Optional<Sample> measure(Scenario.Row row, long millis) throws Exception {
    if (!row.isBesideWriter()) {
      return measureCallers(row, millis);
    }
    ChildProcess writer = otherFollower();
    Command.START_PUTS.query(writer, WRITER_PUTS_PER_SECOND);
    try {
      return measureCallers(row, millis);
    } finally {
      Command.STOP_PUTS.query(writer, "");
    }
  }

  private Optional<Sample> measureCallers(Scenario.Row row, long millis) throws Exception {
    loadMillis += millis;
    Run run = new Run(row.workload(), row.callers(), Instance.SHAPE);
    List<ChildProcess> callers = row.isEverywhere() ? instances : List.of(follower());
    List<Activity> before = activities();
    for (int i = 0; i < callers.size(); i++) {
      boolean hasWriter = i == 0 && scenario == Scenario.AGED_DEPLOYMENT;
      Command command = hasWriter ? Command.MEASURE_BESIDE_WRITER : Command.MEASURE;
      command.send(callers.get(i), new Order(run, 0, millis));
    }
    double perSecond = 0;
    double operations = 0;
    for (ChildProcess instance : callers) {
      String response = instance.receive();
      if (!response.isEmpty()) {
        Measurement measured = JSON.readValue(response, Measurement.class);
        perSecond += measured.perSecond();
        operations += measured.operations();
        if (measured.failures() > 0) {
          System.err.println(run + ": " + measured.failures() + " failures were retried");
        }
      }
    }
    List<Activity> after = activities();
    double cpuNanos = Activity.growth(before, after, Activity.Counters::cpuNanos);
    double sleeps = Activity.growth(before, after, Activity.Counters::sleeps);
    return operations == 0
        ? Optional.empty()
        : Optional.of(new Sample(perSecond, cpuNanos / 1e3 / operations, sleeps / operations));
  }

  List<Activity> activities() throws IOException {
    List<Activity> all = new ArrayList<>();
    for (ChildProcess instance : instances) {
      all.add(Activity.of(instance.handle()));
    }
    for (ProcessHandle server : servers.processes) {
      all.add(Activity.of(server));
    }
    return all;
  }

  @Override
  public void close() throws Exception {
    for (ChildProcess instance : instances) {
      instance.kill();
    }
    stopServers();
    scratch.close();
  }

  private void stopServers() throws Exception {
    servers.processes.forEach(ProcessHandle::destroyForcibly);
    servers.owner.close();
  }
}
