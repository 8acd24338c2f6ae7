package io.replistore.examples.orders.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.LoopbackPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** One instance of the service, which is started and stopped as Kubernetes does it with a pod. */
final class Instance {
  /** Lets the requests arrive that were routed here before it left the load balancer. */
  private static final Duration PRE_STOP = Duration.ofSeconds(1);

  private static final Duration GRACE_PERIOD = Duration.ofSeconds(30);
  private static final int TERMINATED = 143;

  final String name;
  final int port = LoopbackPorts.free();

  /** 0 for a client. */
  final int gatewayPort;

  private final Path log;
  private final Path gcLog;
  private final Path outageFile;
  private final Map<Process, Long> cpuMillis = new ConcurrentHashMap<>();
  private final List<String> command;
  private volatile Process process;
  private volatile boolean isInService;

  Instance(String name, Path logs, int gatewayPort, List<String> command) {
    this.name = name;
    this.log = logs.resolve(name + ".log");
    this.gatewayPort = gatewayPort;
    this.command = new ArrayList<>(command);
    this.gcLog = logs.resolve(name + ".gc");
    this.command.add(1, "-Xlog:gc:file=" + gcLog + "::filecount=0");
    this.outageFile = logs.resolve(name + ".outage");
    this.command.add("--orders.outage-file=" + outageFile);
    this.command.addAll(
        List.of(
            "--replistore.member=" + name, "--server.address=127.0.0.1", "--server.port=" + port));
  }

  String url(String path) {
    return "http://127.0.0.1:" + port + path;
  }

  String gatewayUrl(String path) {
    return "https://127.0.0.1:" + gatewayPort + path;
  }

  boolean isInService() {
    return isInService;
  }

  long pid() {
    return process.pid();
  }

  boolean isMember() {
    return gatewayPort != 0;
  }

  /** The CPU time of all processes that this instance has had. */
  long cpuMillis() {
    recordCpu();
    return cpuMillis.values().stream().mapToLong(Long::longValue).sum();
  }

  /** The CPU time of a process cannot be read after its exit. */
  private void recordCpu() {
    Process current = process;
    if (current != null && current.isAlive()) {
      current
          .info()
          .totalCpuDuration()
          .ifPresent(cpu -> cpuMillis.merge(current, cpu.toMillis(), Math::max));
    }
  }

  /** Forces a full collection. Empty if the process has exited meanwhile. */
  Optional<FullCollection> collectGarbage() throws IOException {
    return jcmd("GC.run", log.resolveSibling("jcmd.txt"))
        ? FullCollection.lastIn(Files.readString(gcLog))
        : Optional.empty();
  }

  /** Empty if the process has exited meanwhile. */
  Optional<CHeap> cHeap() throws IOException {
    Path info = log.resolveSibling("vm-info.txt");
    Files.deleteIfExists(info);
    return jcmd("VM.info", info) ? CHeap.in(Files.readString(info)) : Optional.empty();
  }

  private boolean jcmd(String command, Path output) {
    List<String> jcmd =
        List.of(Programs.ofJdk("jcmd"), "-J-XX:TieredStopAtLevel=1", Long.toString(pid()), command);
    return Programs.start(output, jcmd).onExit().join().exitValue() == 0;
  }

  void start() {
    process = Programs.start(log, command);
  }

  void awaitReady() {
    Timeline.eventually(
        name + " is ready",
        () -> {
          assertThat(process.isAlive()).as("%s is running; see %s", name, log).isTrue();
          return Http.PLAIN.send("GET", url("/actuator/health/readiness"), "").status() == 200;
        });
    isInService = true;
  }

  void stop() {
    isInService = false;
    Timeline.sleep(PRE_STOP);
    process.destroy();
    await(name + " exits")
        .atMost(GRACE_PERIOD)
        .until(() -> {
          recordCpu();
          return !process.isAlive();
        });
    assertThat(process.exitValue()).as("exit code of %s", name).isEqualTo(TERMINATED);
  }

  void kill() {
    recordCpu();
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
    isInService = false;
  }

  void pause(Duration duration) {
    signal("STOP");
    isInService = false;
    Timeline.sleep(duration);
    signal("CONT");
    awaitReady();
  }

  /** The payment handler of a sick instance fails for every order. */
  void setSick(boolean isSick) {
    try {
      if (isSick) {
        Files.createFile(outageFile);
      } else {
        Files.delete(outageFile);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The lines of all its processes so far; none if it has never started. */
  List<String> logLines() throws IOException {
    return Files.exists(log) ? Files.readAllLines(log) : List.of();
  }

  private void signal(String signal) {
    Programs.run(log, List.of("sh", "-c", "kill -" + signal + " " + pid()));
  }

  void judgeLog(Timeline timeline, Verdict verdict) throws IOException {
    try (Stream<String> lines = Files.lines(log)) {
      lines
          .filter(line -> line.matches("\\d{4}-\\S+ +ERROR .*"))
          .filter(
              line -> !timeline.isInFault(OffsetDateTime.parse(line.split(" ", 2)[0]).toInstant()))
          .forEach(line -> verdict.fail("an error was logged without a fault", name + " " + line));
    }
  }
}
