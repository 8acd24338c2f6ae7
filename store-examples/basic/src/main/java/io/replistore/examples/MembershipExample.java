package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Membership;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.nio.file.Path;
import java.time.Duration;

/** A second member joins a cluster of one, and the first one leaves. */
public final class MembershipExample {
  private MembershipExample() {}

  /** Stores the data below the given directory, and prints the members after each change. */
  public static void main(String[] args) {
    Path root = Path.of(args[0]);
    try (ReplicatedStore store = openNodeA(root.resolve("a"))) {
      store.kv().put("/config/rate", "100");
      print("at first", store);

      Membership membership = store.cluster().membership();
      membership.addLearner(MemberId.of("node-b"), "127.0.0.1:7411");
      try (ReplicatedStore joining = openNodeB(root.resolve("b"))) {
        membership.add(MemberId.of("node-b"), "127.0.0.1:7411", Duration.ofMinutes(5));
        print("added", joining);
        membership.remove(MemberId.of("node-a"));
        print("removed", joining);
        System.out.println("rate: " + joining.kv().get("/config/rate").utf8());
      }
    }
  }

  private static ReplicatedStore openNodeA(Path directory) {
    return RaftStore.open(
        RaftStoreConfig.builder()
            .clusterName("orders")
            .self("node-a", "127.0.0.1:7410")
            .dataDirectory(directory)
            .build());
  }

  private static ReplicatedStore openNodeB(Path directory) {
    return RaftStore.open(
        RaftStoreConfig.builder()
            .clusterName("orders")
            .self("node-b", "127.0.0.1:7411")
            .join("node-a=127.0.0.1:7410") // instead of peers
            .dataDirectory(directory)
            .build());
  }

  private static void print(String when, ReplicatedStore store) {
    System.out.println(
        when + ": " + store.cluster().membership().list().stream().map(Member::id).toList());
  }
}
