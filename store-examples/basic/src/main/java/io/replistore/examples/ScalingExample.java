package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.Member;
import io.replistore.raft.Discovery;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** Instances come and go, and three of them vote: all open their store with the same lines. */
public final class ScalingExample {
  private static final Discovery SEEDS =
      Discovery.of("127.0.0.1:7420", "127.0.0.1:7421", "127.0.0.1:7422", "127.0.0.1:7423");

  private ScalingExample() {}

  /** Keeps what they have in the directory given, and prints who votes. */
  public static void main(String[] args) {
    Path root = Path.of(args[0]);
    List<ReplicatedStore> instances = new ArrayList<>();
    try {
      for (int number = 0; number < 4; number++) {
        instances.add(open(root, number));
      }
      ReplicatedStore last = instances.get(3);
      last.cluster().awaitReady(Duration.ofMinutes(1));
      print("four instances", await(last, now -> now.members().size() == 4));

      instances.remove(1).close();
      print(
          "one is gone",
          await(last, now -> now.members().size() == 3 && now.failureTolerance() == 1));
    } finally {
      instances.forEach(ReplicatedStore::close);
    }
  }

  private static ReplicatedStore open(Path root, int number) {
    return RaftStore.open(
        RaftStoreConfig.builder()
            .clusterName("orders")
            .self("orders-" + number, "127.0.0.1:742" + number)
            .discover(SEEDS) // or Discovery.dns(...)
            .voters(3) // 1, 3, 5 or 7
            .autopilotGracePeriod(Duration.ofSeconds(5)) // the default is 15 minutes
            .dataDirectory(root.resolve("orders-" + number))
            .build());
  }

  private static AutopilotStatus await(ReplicatedStore store, Predicate<AutopilotStatus> wanted) {
    AutopilotStatus now = store.cluster().membership().autopilotStatus();
    while (!wanted.test(now)) {
      LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
      now = store.cluster().membership().autopilotStatus();
    }
    return now;
  }

  private static void print(String when, AutopilotStatus now) {
    List<Member> voters = now.members().stream().filter(Member::voter).toList();
    System.out.println(when + ": " + voters.stream().map(Member::id).toList() + " vote");
  }
}
