package io.replistore.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.bench.compare.ChildProcess.Image;
import io.replistore.bench.compare.Deployment.Kind;
import io.replistore.bench.engine.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the leader of three members costs until its first put and while idle. Needs Linux. */
final class FootprintTable implements AutoCloseable {
  static final String NAME = "FOOTPRINT";

  /** With these, the JVM's own threads and its garbage hardly depend on the machine. */
  private static final List<String> JVM_OPTIONS =
      List.of(
          "-Xmx192m",
          "-Xms24m",
          "-Xmn8m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:CICompilerCount=1",
          "--enable-native-access=ALL-UNNAMED");

  /** A process that has served its first put; an empty JVM has no directory. */
  private record Member(ProcessHandle process, long startCpuMillis, @Nullable Path directory) {}

  /** {@code leader} returns an index into {@code members}. */
  private record Cluster(String title, List<Member> members, Callable<Integer> leader) {}

  private record Footprint(
      String title, int threads, double wakeUps, double cpuPercent, double rssMiB, String disk) {}

  private final ScratchDirectory scratch = new ScratchDirectory();
  private final Deque<AutoCloseable> started = new ArrayDeque<>();

  private FootprintTable() {}

  /** An empty JVM: reports that it runs, and exits when stdin closes. */
  static final class Empty {
    private Empty() {}

    public static void main(String[] args) throws IOException {
      System.out.println();
      while (System.in.read() >= 0) {}
    }
  }

  /**
   * Returns the table in Markdown. The clusters start one after another, and those of the last
   * round then idle together.
   *
   * @param starts the number of rounds
   * @param settleMillis the wait before the measurement, in which unused threads exit
   * @param millis the length of the measurement
   */
  static String measure(long starts, long settleMillis, long millis) throws Exception {
    Map<String, List<Long>> startCpu = new HashMap<>();
    for (int round = 1; ; round++) {
      try (FootprintTable table = new FootprintTable()) {
        List<Cluster> clusters = new ArrayList<>();
        for (Callable<Cluster> system : table.systems()) {
          Cluster cluster = system.call();
          Member leader = cluster.members().get(cluster.leader().call());
          startCpu
              .computeIfAbsent(cluster.title(), _ -> new ArrayList<>())
              .add(leader.startCpuMillis());
          clusters.add(cluster);
        }
        if (round >= starts) {
          Thread.sleep(settleMillis);
          return markdown(idle(clusters, millis), startCpu);
        }
      }
    }
  }

  private List<Callable<Cluster>> systems() {
    List<Callable<Cluster>> systems = new ArrayList<>();
    Stream.of(Kind.EMBEDDED, Kind.CACHED, Kind.BASELINE)
        .filter(Kind::isAvailable)
        .forEach(kind -> systems.add(() -> replistore(kind)));
    if (Target.ETCD.available()) {
      systems.add(this::etcd);
    }
    systems.add(() -> zooKeeper("ZooKeeper", UnaryOperator.identity()));
    systems.add(() ->
        zooKeeper(
            "ZooKeeper, AOT cache",
            command -> Image.withAotCache(command, ZooKeeperServers.Training.class)));
    systems.add(this::emptyJvm);
    return systems;
  }

  private Cluster replistore(Kind kind) throws IOException {
    Place place = place();
    List<ChildProcess> children = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      children.add(
          start(
              kind.withClassPath(
                  command(Replistore.class, Replistore.arguments(place, i, false)))));
    }
    for (ChildProcess child : children) {
      child.send(Replistore.PUT);
    }
    for (ChildProcess child : children) {
      child.receive();
    }
    return new Cluster(
        kind.title,
        members(children.stream().map(ChildProcess::handle).toList(), place),
        () -> Integer.parseInt(children.getFirst().query(Replistore.LEADER)));
  }

  private Cluster etcd() throws Exception {
    Place place = place();
    EtcdServers servers = EtcdServers.etcd(place, 3);
    started.push(servers);
    EtcdClient.putOnce(servers.endpoints());
    return new Cluster(
        "etcd",
        members(servers.processes(), place),
        () -> servers.endpoints().indexOf(EtcdClient.leader(servers)));
  }

  private Cluster zooKeeper(String title, UnaryOperator<List<String>> change) throws Exception {
    Place place = place();
    ZooKeeperServers servers =
        new ZooKeeperServers(place, args -> change.apply(command(ZooKeeperServers.class, args)));
    started.push(servers);
    ZooKeeperClient.putOnce(servers);
    return new Cluster(title, members(servers.processes(), place), servers::leader);
  }

  private Cluster emptyJvm() throws IOException {
    ChildProcess child = start(command(Empty.class, List.of()));
    child.receive();
    Member member = new Member(child.handle(), cpuMillis(child.handle()), null);
    return new Cluster("empty JVM", List.of(member), () -> 0);
  }

  private Place place() throws IOException {
    return Place.in(Files.createTempDirectory(scratch.path(), "cluster"));
  }

  private ChildProcess start(List<String> command) throws IOException {
    ChildProcess child = ChildProcess.interactive(command);
    started.push(child);
    return child;
  }

  private static List<String> command(Class<?> main, List<String> args) {
    return ChildProcess.javaCommandWithOnly(JVM_OPTIONS, main, args);
  }

  private static List<Member> members(List<ProcessHandle> processes, Place place) {
    List<Member> members = new ArrayList<>();
    for (ProcessHandle process : processes) {
      Path directory = place.directory().resolve("m" + members.size());
      members.add(new Member(process, cpuMillis(process), directory));
    }
    return members;
  }

  private static long cpuMillis(ProcessHandle process) {
    return process.info().totalCpuDuration().orElseThrow().toMillis();
  }

  private static Map<String, Footprint> idle(List<Cluster> clusters, long millis) throws Exception {
    // Every member is sampled, because a request for the leader would be activity.
    List<Member> all = clusters.stream().flatMap(cluster -> cluster.members().stream()).toList();
    Map<Member, Activity> before = new HashMap<>();
    for (Member member : all) {
      before.put(member, Activity.of(member.process()));
    }
    Thread.sleep(millis);
    Map<Member, Footprint> footprints = new HashMap<>();
    for (Cluster cluster : clusters) {
      for (Member member : cluster.members()) {
        Activity earlier = Objects.requireNonNull(before.get(member));
        footprints.put(member, footprint(cluster.title(), member, earlier));
      }
    }
    Map<String, Footprint> leaders = new LinkedHashMap<>();
    for (Cluster cluster : clusters) {
      Member leader = cluster.members().get(cluster.leader().call());
      leaders.put(cluster.title(), Objects.requireNonNull(footprints.get(leader)));
    }
    return leaders;
  }

  private static Footprint footprint(String title, Member member, Activity before)
      throws IOException {
    Activity now = Activity.of(member.process());
    return new Footprint(
        title,
        now.threads().size(),
        now.perSecondSince(before, Activity.Counters::sleeps),
        now.perSecondSince(before, Activity.Counters::cpuNanos) / 1e7,
        SystemMetrics.residentBytes(List.of(member.process())) / 1048576.0,
        member.directory() == null ? "" : number("%,.1f", allocatedMiB(member.directory())));
  }

  /** File sizes would omit preallocated blocks, and include the holes of sparse files. */
  private static double allocatedMiB(Path directory) throws IOException {
    Process du = new ProcessBuilder("du", "-sk", directory.toString()).start();
    String output = new String(du.getInputStream().readAllBytes(), UTF_8);
    return Long.parseLong(output.split("\\s", 2)[0]) / 1024.0;
  }

  private static String markdown(Map<String, Footprint> columns, Map<String, List<Long>> startCpu) {
    Map<String, Function<Footprint, String>> rows = new LinkedHashMap<>();
    rows.put("threads", f -> number("%,.0f", f.threads()));
    rows.put("idle wake-ups per second", f -> number("%,.0f", f.wakeUps()));
    rows.put("idle CPU, % of a core", f -> number("%.2f", f.cpuPercent()));
    rows.put("resident memory, MiB", f -> number("%,.0f", f.rssMiB()));
    rows.put(
        "CPU time to the first put, ms: median (range)",
        f -> spread(Objects.requireNonNull(startCpu.get(f.title()))));
    rows.put("disk of an empty member, MiB", Footprint::disk);
    StringBuilder table =
        new StringBuilder("| the leader of three | " + String.join(" | ", columns.keySet()))
            .append(" |\n|---|")
            .append("--:|".repeat(columns.size()))
            .append('\n');
    rows.forEach((title, cell) ->
        table.append(
            columns.values().stream()
                .map(cell)
                .collect(Collectors.joining(" | ", "| " + title + " | ", " |\n"))));
    return table.toString();
  }

  private static String spread(List<Long> values) {
    return Medians.spread("%,.0f", values.stream().mapToDouble(Long::doubleValue).toArray());
  }

  private static String number(String format, double value) {
    return String.format(Locale.ROOT, format, value);
  }

  @Override
  public void close() throws Exception {
    for (AutoCloseable process : started) {
      process.close();
    }
    scratch.close();
  }
}
