package io.replistore.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.bench.engine.ScratchDirectory;
import java.io.IOException;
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
import java.util.stream.Collectors;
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
      Member member, int threads, double wakeUps, double cpuPercent, double rssMiB, String disk) {}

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
   * Returns the table in Markdown. The clusters start one after another, and then idle together.
   *
   * @param settleMillis the wait before the measurement, in which unused threads exit
   * @param millis the length of the measurement
   */
  static String measure(long settleMillis, long millis) throws Exception {
    try (FootprintTable table = new FootprintTable()) {
      List<Cluster> clusters = new ArrayList<>(List.of(table.replistore()));
      if (Target.ETCD.available()) {
        clusters.add(table.etcd());
      }
      clusters.add(table.zooKeeper());
      clusters.add(table.emptyJvm());
      Thread.sleep(settleMillis);
      return markdown(idle(clusters, millis));
    }
  }

  private Cluster replistore() throws IOException {
    Place place = place("replistore");
    List<ChildProcess> children = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      children.add(java(Replistore.class, Replistore.arguments(place, i, false)));
    }
    for (ChildProcess child : children) {
      child.send(Replistore.PUT);
    }
    for (ChildProcess child : children) {
      child.receive();
    }
    return new Cluster(
        "Replistore",
        members(children.stream().map(ChildProcess::handle).toList(), place),
        () -> Integer.parseInt(children.getFirst().query(Replistore.LEADER)));
  }

  private Cluster etcd() throws Exception {
    Place place = place("etcd");
    EtcdServers servers = EtcdServers.etcd(place, 3);
    started.push(servers);
    EtcdClient.putOnce(servers.endpoints());
    return new Cluster(
        "etcd",
        members(servers.processes(), place),
        () -> servers.endpoints().indexOf(EtcdClient.leader(servers)));
  }

  private Cluster zooKeeper() throws Exception {
    Place place = place("zookeeper");
    ZooKeeperServers servers =
        new ZooKeeperServers(place, args -> command(ZooKeeperServers.class, args));
    started.push(servers);
    ZooKeeperClient.putOnce(servers);
    return new Cluster("ZooKeeper", members(servers.processes(), place), servers::leader);
  }

  private Cluster emptyJvm() throws IOException {
    ChildProcess child = java(Empty.class, List.of());
    child.receive();
    Member member = new Member(child.handle(), cpuMillis(child.handle()), null);
    return new Cluster("empty JVM", List.of(member), () -> 0);
  }

  private Place place(String name) {
    return Place.in(scratch.path().resolve(name));
  }

  private ChildProcess java(Class<?> main, List<String> args) throws IOException {
    ChildProcess child = ChildProcess.interactive(command(main, args));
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
    for (Member member : all) {
      footprints.put(member, footprint(member, Objects.requireNonNull(before.get(member))));
    }
    Map<String, Footprint> leaders = new LinkedHashMap<>();
    for (Cluster cluster : clusters) {
      Member leader = cluster.members().get(cluster.leader().call());
      leaders.put(cluster.title(), Objects.requireNonNull(footprints.get(leader)));
    }
    return leaders;
  }

  private static Footprint footprint(Member member, Activity before) throws IOException {
    Activity now = Activity.of(member.process());
    return new Footprint(
        member,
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

  private static String markdown(Map<String, Footprint> columns) {
    Map<String, Function<Footprint, String>> rows = new LinkedHashMap<>();
    rows.put("threads", f -> number("%,.0f", f.threads()));
    rows.put("idle wake-ups per second", f -> number("%,.0f", f.wakeUps()));
    rows.put("idle CPU, % of a core", f -> number("%.2f", f.cpuPercent()));
    rows.put("resident memory, MiB", f -> number("%,.0f", f.rssMiB()));
    rows.put("CPU time to the first put, ms", f -> Long.toString(f.member().startCpuMillis()));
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
