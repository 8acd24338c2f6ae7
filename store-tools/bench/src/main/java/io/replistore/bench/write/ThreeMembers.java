package io.replistore.bench.write;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.bench.compare.Ports;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.RaftMember;
import io.replistore.raft.internal.io.MemberEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A cluster in this JVM, over loopback TCP and on disk; closing it deletes its data. */
final class ThreeMembers implements AutoCloseable {
  private static final int COUNT = 3;

  private final Path directory = Files.createTempDirectory("replistore-bench-");
  private final String[] peers = new String[COUNT];
  private final List<ReplicatedStore> stores = new ArrayList<>();

  ThreeMembers() throws IOException {
    List<Integer> ports = Ports.reserve(COUNT);
    for (int i = 0; i < COUNT; i++) {
      peers[i] = name(i) + "=127.0.0.1:" + ports.get(i);
    }
    for (int i = 0; i < COUNT; i++) {
      stores.add(
          RaftStore.open(
              RaftStoreConfig.builder()
                  .clusterName("bench")
                  .self(name(i), "127.0.0.1:" + ports.get(i))
                  .peers(peers)
                  .dataDirectory(directory.resolve(name(i)))
                  .build()));
    }
    // Waits for a leader.
    stores.getFirst().kv().put("ready", "yes", o -> o.timeout(Duration.ofMinutes(1)));
  }

  private static String name(int member) {
    return "m" + member;
  }

  /** Adds a fourth member without a vote, which the caller must kill. */
  RaftMember addLearner(String name) throws IOException {
    String address = "127.0.0.1:" + Ports.reserve(1).getFirst();
    leader().cluster().membership().addLearner(new MemberId(name), address);
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("bench")
            .self(name, address)
            .join(peers)
            .dataDirectory(directory.resolve(name))
            .build();
    RaftMember learner = RaftMember.open(config, MemberEnvironment.real(config));
    learner.store().cluster().awaitReady(Duration.ofMinutes(1));
    return learner;
  }

  /** The members in turn, for any {@code number}. */
  ReplicatedStore store(int number) {
    return stores.get(number % COUNT);
  }

  ReplicatedStore leader() {
    return stores.stream().filter(s -> s.status().isLeader()).findFirst().orElseThrow();
  }

  ReplicatedStore follower() {
    return stores.stream().filter(s -> !s.status().isLeader()).findFirst().orElseThrow();
  }

  @Override
  public void close() throws IOException {
    stores.forEach(ReplicatedStore::close);
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
