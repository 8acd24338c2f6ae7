package io.replistore.examples.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/**
 * Runs the pods of the manifests as processes on this machine. Each start gives a pod another
 * address on loopback; a hosts file is their DNS, and directories are their volumes.
 */
final class SmallKubernetes implements AutoCloseable {
  /** Runs the container of a pod. */
  interface Containers {
    /**
     * Prepares a process with this environment.
     *
     * @param volume mounted as /data
     * @param etc contains the hosts file, which changes
     */
    ProcessBuilder prepare(
        Map<String, String> environment, Path volume, Path certificates, Path etc)
        throws IOException;
  }

  /** Shorter than in production, so that dead pods are removed within the test. */
  static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final Duration READY_MAX = Duration.ofMinutes(4);
  private static final String SERVICE = "orders-store.default.svc";

  private final Path root;
  private final Containers containers;
  private final Manifest voters = Manifest.read("orders.yaml", "StatefulSet");
  private final Manifest readers = Manifest.read("readers.yaml", "StatefulSet");
  private final Map<String, RunningPod> pods = new ConcurrentSkipListMap<>();
  private final int storePort = LoopbackPorts.free();
  private final int httpPort = LoopbackPorts.free();

  /** Differs for each run, because several may run concurrently. */
  private final String network = "127." + new Random().nextInt(1, 255) + ".";

  private int started;

  SmallKubernetes(Path root, Containers containers)
      throws IOException, InterruptedException, GeneralSecurityException {
    this.root = root;
    this.containers = containers;
    Files.createDirectory(root.resolve("etc"));
    Certificates.write(Files.createDirectory(root.resolve("certificates")));
  }

  /** Starts stopped pods of the StatefulSet with their previous volumes. */
  void startVoters(String... names) throws IOException {
    launchVoters(names);
    awaitReady(names);
  }

  /** Like {@link #startVoters}, but does not wait for readiness. */
  void launchVoters(String... names) throws IOException {
    for (String name : names) {
      if (!pods.containsKey(name)) {
        start(name, voters);
      }
    }
  }

  /** Starts readers, which have no volumes and so begin with an empty directory. */
  void startReaders(String... names) throws IOException {
    for (String name : names) {
      if (Files.exists(volume(name))) {
        loseVolume(name);
      }
      start(name, readers);
    }
    awaitReady(names);
  }

  void awaitReady(String... names) {
    for (String name : names) {
      await(name + " is ready")
          .atMost(READY_MAX)
          .pollInterval(Duration.ofMillis(200))
          .until(() -> pods.get(name).isReady());
      assertThat(pods.get(name).isLive()).as("%s is live", name).isTrue();
    }
  }

  private void start(String name, Manifest manifest) throws IOException {
    started++;
    String ip = network + started / 250 + "." + (1 + started % 250);
    Map<String, String> environment = new TreeMap<>(manifest.environment(name, ip));
    environment.put("REPLISTORE_AUTOPILOT_GRACE_PERIOD", TIMEOUT.toString());
    environment.replaceAll((variable, value) -> value.replace(":7400", ":" + storePort));
    environment.put("HTTP_PORT", Integer.toString(httpPort));
    environment.merge("JDK_JAVA_OPTIONS", options(manifest), (given, more) -> given + " " + more);
    Path volume = Files.createDirectories(volume(name));
    Process process =
        containers
            .prepare(environment, volume, root.resolve("certificates"), root.resolve("etc"))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log(name).toFile()))
            .start();
    pods.put(name, new RunningPod(name, ip, httpPort, process, manifest));
    writeHosts();
  }

  /** The JVM sees no more memory than the pod has, and looks up moved pods at once. */
  private static String options(Manifest manifest) {
    String memory = manifest.container().text("resources", "limits", "memory").replace("Mi", "m");
    return String.join(
        " ",
        "-XX:MaxRAM=" + memory,
        "-XX:TieredStopAtLevel=1",
        // The JDK encrypts the PEM key for a key store that is only in memory.
        "-Dkeystore.pkcs12.keyPbeIterationCount=1",
        // Otherwise each response with a body waits 40 ms for a delayed ACK.
        "-Dsun.net.httpserver.nodelay=true",
        // Unlike DNS, the JDK's hosts file is case-sensitive, so members cannot bypass its cache.
        "-Dsun.net.inetaddr.ttl=1");
  }

  /** Only the records that Kubernetes specifies: one for each pod of a StatefulSet. */
  private void writeHosts() throws IOException {
    List<String> lines = new ArrayList<>();
    for (RunningPod pod : pods.values()) {
      lines.add(pod.ip() + " " + pod.name() + "." + SERVICE);
    }
    Path next = Files.write(root.resolve("etc/next"), lines);
    Path hosts = root.resolve("etc/hosts");
    Files.move(next, hosts, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  /** Stops pods gracefully, and removes their DNS records. */
  void stop(String... names) throws IOException, InterruptedException {
    for (String name : names) {
      pods.remove(name).stop();
      writeHosts();
    }
  }

  /** Restarts voters in reverse order, as a rolling update does. */
  void update(String... names) throws IOException, InterruptedException {
    for (int i = names.length - 1; i >= 0; i--) {
      stop(names[i]);
      startVoters(names[i]);
    }
  }

  /** Returns the volume's new location, for {@link #restoreVolume}. */
  Path loseVolume(String name) throws IOException {
    return Files.move(volume(name), root.resolve("lost-" + name + "-" + started));
  }

  /** Gives the pod back a volume that was considered lost. */
  void restoreVolume(String name, Path lost) throws IOException {
    loseVolume(name);
    Files.move(lost, volume(name));
  }

  private Path volume(String name) {
    return root.resolve("volume-" + name);
  }

  List<RunningPod> pods() {
    return List.copyOf(pods.values());
  }

  RunningPod pod(String name) {
    return pods.get(name);
  }

  private Path log(String name) {
    return root.resolve(name + ".log");
  }

  /** The response of each pod to the readiness probe, for a failure message. */
  List<String> readiness() {
    return pods().stream().map(pod -> pod.name() + ": " + pod.readiness()).toList();
  }

  /** The output of the pods, for a failure message. */
  String logs() throws IOException {
    try (Stream<Path> files = Files.list(root)) {
      List<Path> logs = files.filter(file -> file.toString().endsWith(".log")).sorted().toList();
      List<String> texts = new ArrayList<>();
      for (Path log : logs) {
        texts.add("== " + log.getFileName() + "\n" + Files.readString(log));
      }
      return String.join("\n", texts);
    }
  }

  @Override
  public void close() throws InterruptedException {
    for (RunningPod pod : pods.values()) {
      pod.kill();
    }
  }
}
