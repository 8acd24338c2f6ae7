package example;

import io.replistore.api.ReplicatedStore;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;

/** Of three members, one is restarted, one catches up from a snapshot, and the leader stops. */
final class Scenario {
  private static final long OFTEN = 50;
  private static final long NEVER = 1_000_000;

  private Scenario() {}

  static void run(Path root) throws Exception {
    try (Members members = new Members(root, Duration.ofMillis(500))) {
      members.start("a", OFTEN);
      members.start("b", OFTEN);
      // Takes no snapshots itself, so any snapshot that it has later was received.
      members.start("c", NEVER);
      write(members.get("b"), "first-", 60);
      members.requireOnAll("first-", 60);
      System.out.println("consumer: three members agree");

      members.stop("b");
      members.start("b", OFTEN);
      members.requireOnAll("first-", 60);
      System.out.println("consumer: a member is back");

      members.stop("c");
      for (int i = 0; i < 6; i++) {
        write(members.get("a"), "round" + i + "-", 60);
      }
      members.requireLogsTruncated();
      members.start("c", NEVER);
      for (int i = 0; i < 6; i++) {
        members.requireOnAll("round" + i + "-", 60);
      }
      File[] snapshots = members.directory("c").resolve("snapshot").toFile().listFiles();
      Check.that(snapshots != null && snapshots.length > 0, "c was sent a snapshot");
      System.out.println("consumer: a member caught up by snapshot " + snapshots[0].getName());

      String leader = members.leader();
      members.stop(leader);
      members.leader();
      write(members.get(leader.equals("a") ? "b" : "a"), "last-", 10);
      members.start(leader, leader.equals("c") ? NEVER : OFTEN);
      members.requireOnAll("last-", 10);
      System.out.println("consumer: the leader went, and is back");
    }
  }

  /** Writes sequentially, because concurrent writes share a log entry. */
  private static void write(ReplicatedStore store, String prefix, int count) {
    for (int i = 0; i < count; i++) {
      store.kv().put(prefix + i, "v" + i);
    }
  }
}
