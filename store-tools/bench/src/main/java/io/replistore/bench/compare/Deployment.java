package io.replistore.bench.compare;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.replistore.bench.engine.ScratchDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Three {@link Instance}s of an application, and the three servers that they need, if any. */
final class Deployment implements AutoCloseable {
  /** The system property that names a directory with the jars of an earlier release. */
  static final String BASELINE = "bench.baseline";

  private static final int SIZE = 3;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** What the application uses. */
  enum Kind {
    EMBEDDED("Replistore"),
    BASELINE("baseline"),
    CLIENT("RemoteStore"),
    ZOOKEEPER("ZooKeeper"),
    ETCD("etcd");

    final String title;

    Kind(String title) {
      this.title = title;
    }

    /** Changes a Java command so that it runs this release. */
    List<String> withClassPath(List<String> command) {
      if (this == BASELINE) {
        command.set(command.indexOf("-cp") + 1, baselineClassPath());
      }
      return command;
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
  private final Servers servers;

  private record Servers(
      List<String> addresses,
      List<ProcessHandle> processes,
      Callable<Integer> leader,
      AutoCloseable owner) {}

  /** Starts all processes, and loads the data. {@code roundTrip} is added to every connection. */
  Deployment(Kind kind, Duration roundTrip) throws Exception {
    link = new DelayedLink(roundTrip);
    Place direct = Place.in(scratch.path());
    Place place = roundTrip.isZero() ? direct : direct.behind(link);
    servers =
        switch (kind) {
          case EMBEDDED, BASELINE ->
              new Servers(List.of("", "", ""), List.of(), this::leadingInstance, () -> {});
          case CLIENT -> of(EtcdServers.replistore(place, SIZE));
          case ETCD -> of(EtcdServers.etcd(place, SIZE));
          case ZOOKEEPER -> of(new ZooKeeperServers(place));
        };
    for (int i = 0; i < SIZE; i++) {
      List<String> args =
          List.of(
              kind.name(),
              JSON.writeValueAsString(place),
              Integer.toString(i),
              servers.addresses.get(i));
      List<String> command = ChildProcess.javaCommand(List.of(), Instance.class, args);
      instances.add(ChildProcess.interactive(kind.withClassPath(command)));
    }
    for (ChildProcess instance : instances) {
      instance.query(Instance.LEADS);
    }
  }

  private static Servers of(EtcdServers etcd) {
    List<String> endpoints = etcd.endpoints();
    return new Servers(
        endpoints, etcd.processes(), () -> endpoints.indexOf(EtcdClient.leader(endpoints)), etcd);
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
        + System.getProperty("java.class.path");
  }

  private int leadingInstance() throws IOException {
    for (int i = 0; i < SIZE; i++) {
      if (Boolean.parseBoolean(instances.get(i).query(Instance.LEADS))) {
        return i;
      }
    }
    throw new IllegalStateException("the cluster has no leader");
  }

  /** The instance that embeds a follower or is connected to one. */
  List<ChildProcess> follower() throws Exception {
    return List.of(instances.get((servers.leader.call() + 1) % SIZE));
  }

  List<ChildProcess> all() {
    return List.copyOf(instances);
  }

  /** Runs the callers of {@code run} in each of {@code callers}; empty if that is unsupported. */
  Optional<Sample> measure(List<ChildProcess> callers, Run run, long millis) throws IOException {
    List<Activity> before = activities();
    for (ChildProcess instance : callers) {
      instance.send(JSON.writeValueAsString(new Order(run, 0, millis)));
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
    double cpuNanos = 0;
    double sleeps = 0;
    for (int i = 0; i < after.size(); i++) {
      cpuNanos += after.get(i).since(before.get(i), Activity.Counters::cpuNanos);
      sleeps += after.get(i).since(before.get(i), Activity.Counters::sleeps);
    }
    return operations == 0
        ? Optional.empty()
        : Optional.of(new Sample(perSecond, cpuNanos / 1e3 / operations, sleeps / operations));
  }

  private List<Activity> activities() throws IOException {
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
    servers.processes.forEach(ProcessHandle::destroyForcibly);
    servers.owner.close();
    link.close();
    scratch.close();
  }
}
