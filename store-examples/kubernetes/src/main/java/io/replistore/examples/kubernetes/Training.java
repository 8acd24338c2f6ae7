package io.replistore.examples.kubernetes;

import io.replistore.api.ReplicatedStore;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The training run for the image's AOT cache: a temporary cluster that writes and restarts. */
final class Training {
  private static final String[] PEERS = {
    "a=127.0.0.1:17401", "b=127.0.0.1:17402", "c=127.0.0.1:17403"
  };

  private Training() {}

  /** Leaves its data in the temporary directory. */
  public static void main(String[] args) throws IOException {
    Path data = Files.createTempDirectory("training");
    for (int start = 0; start < 2; start++) {
      List<ReplicatedStore> members = Stream.of(PEERS).map(peer -> open(peer, data)).toList();
      for (ReplicatedStore member : members) {
        member.kv().put("/key", "value");
        member.kv().get("/key");
        member.coordination().lock("lock").lock(Duration.ofMinutes(1)).close();
      }
      members.forEach(ReplicatedStore::close);
    }
  }

  private static ReplicatedStore open(String peer, Path data) {
    String[] self = peer.split("=", 2);
    return RaftStore.open(
        RaftStoreConfig.builder()
            .clusterName("training")
            .self(self[0], self[1])
            .peers(PEERS)
            .dataDirectory(data.resolve(self[0]))
            .requestTimeout(Duration.ofMinutes(1))
            .build());
  }
}
