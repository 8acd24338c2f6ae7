package io.replistore.raft.upgrade;

import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.Releases;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.RaftMember;
import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.transport.inprocess.InProcessNetwork;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The members of {@link ReleasedData}. A {@code TestCluster} could only start them all at once. */
public final class ReleasedCluster implements AutoCloseable {
  static final List<String> NAMES = List.of("a", "b", "c");

  public final InProcessNetwork network = new InProcessNetwork(0);
  private final Path root;
  private final String cluster;
  private final Map<String, RaftMember> open = new TreeMap<>();

  public ReleasedCluster(Path root) throws IOException {
    this.root = root;
    cluster = Files.readString(root.resolve("CLUSTER")).split(" ", 2)[0];
  }

  public static void unpack(String version, Path directory) throws IOException {
    try (InputStream file = Releases.record(version + ".zip").openStream();
        ZipInputStream zip = new ZipInputStream(file)) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path path = directory.resolve(entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(path);
        } else {
          Files.createDirectories(path.getParent());
          Files.copy(zip, path);
        }
      }
    }
  }

  public String name() {
    return cluster;
  }

  public String address(String member) {
    return member + "." + cluster + ":1";
  }

  public void start(String member) {
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName(cluster)
            .self(member, address(member))
            .peers(NAMES.stream().map(name -> name + "=" + address(name)).toArray(String[]::new))
            .dataDirectory(root.resolve(member))
            .requestTimeout(Duration.ofMinutes(1))
            .catchUpTimeout(Duration.ZERO)
            .allowPlaintextOutsideLoopback()
            .build();
    open.put(member, RaftMember.open(config, MemberEnvironment.onDisk(network, new PauseGate())));
  }

  public ReplicatedStore get(String member) {
    return open.get(member).store();
  }

  /** Returns as soon as a member leads, which is when it proposes the migration. */
  public String awaitLeader() {
    return await()
        .pollInterval(Duration.ofMillis(2))
        .until(() -> open.keySet().stream().filter(this::isLeading).findAny(), l -> l.isPresent())
        .orElseThrow();
  }

  private boolean isLeading(String member) {
    return get(member).cluster().leader().filter(id -> id.name().equals(member)).isPresent();
  }

  void kill(String member) {
    network.freeze(address(member));
    open.remove(member).kill();
    network.thaw(address(member));
  }

  @Override
  public void close() {
    network.heal();
    open.values().forEach(member -> member.store().close());
  }
}
