package io.replistore.bench.growth;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.TimingListener;
import io.replistore.bench.compare.Ports;
import io.replistore.bench.engine.ScratchDirectory;
import io.replistore.core.InMemoryStore;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** The stores for one of the two sizes, in this JVM. */
final class Deployment implements AutoCloseable {
  /** Longer than the run, so that nothing expires, times out or is renewed in the background. */
  static final Duration LONG = Duration.ofHours(1);

  static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final ScratchDirectory directory = new ScratchDirectory();
  private final List<ReplicatedStore> members = new ArrayList<>();
  private final LongAdder requests = new LongAdder();

  private final EtcdGateway gateway;
  private final @Nullable Keys keys;

  /** Opens a cluster of {@code count} members, or a store in memory for 0. */
  Deployment(int count, int keyCount) {
    List<String> peers =
        Ports.reserve(count).stream().map(port -> "m" + port + "=127.0.0.1:" + port).toList();
    open(peers);
    keys = keyCount == 0 ? null : Keys.load(members.getFirst(), keyCount);
    if (keys != null && count > 0) {
      // Otherwise the smaller size would be read from RocksDB's memtable, and the larger from
      // files.
      members.forEach(ReplicatedStore::close);
      members.clear();
      open(peers);
    }
    members.forEach(this::countRequests);
    gateway =
        EtcdGateway.open(members.getFirst(), GatewayConfig.builder().listen("127.0.0.1:0").build());
  }

  private void open(List<String> peers) {
    for (String peer : peers) {
      String[] self = peer.split("=", 2);
      RaftStoreConfig.Builder config = RaftStoreConfig.builder().clusterName("growth");
      config.peers(peers.toArray(String[]::new)).self(self[0], self[1]);
      config.dataDirectory(directory.path().resolve(self[0])).corruptionCheckInterval(LONG);
      members.add(RaftStore.open(config.sessionTtl(LONG).requestTimeout(TIMEOUT).build()));
    }
    if (peers.isEmpty()) {
      members.add(InMemoryStore.create(o -> o.sessionTtl(LONG)));
    }
    members.forEach(member -> member.cluster().awaitReady(TIMEOUT));
  }

  /** The only member, or one that follows at present. */
  ReplicatedStore store() {
    return members.stream()
        .filter(m -> !m.status().isLeader())
        .findFirst()
        .orElse(members.getFirst());
  }

  String url() {
    return gateway.clientUrls().getFirst();
  }

  Keys keys() {
    return Objects.requireNonNull(keys);
  }

  void countRequests(ReplicatedStore of) {
    of.monitoring()
        .addTimingListener(
            new TimingListener() {
              @Override
              public void onRequest(Operation operation, @Nullable Throwable failure, long nanos) {
                requests.increment();
              }
            });
  }

  long requests() {
    return requests.sum();
  }

  @Override
  public void close() {
    gateway.close();
    members.forEach(ReplicatedStore::close);
    directory.close();
  }
}
